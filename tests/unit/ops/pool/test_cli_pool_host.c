/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What one host sets up and tears down for named pools, with a kind that only takes notes; and the mount unit of NFS.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_pool_host.h"
#include "agent/ops/pool/cli_pool_unit.h"

#include <string.h>
#include <utime.h>

#define A "nas kind=nfs source=a:/x path=/srv/nas id=1"
#define A_AGAIN "nas kind=nfs source=a:/x path=/srv/nas id=2"
#define B "nas kind=nfs source=b:/x path=/srv/nas id=3"

static GString *calls;
static gboolean broken; /* every step fails */

static gboolean note(char sign, const HaPoolSpec *pool, GError **error)
{
    g_string_append_printf(calls, "%c%c", sign, *pool->source);
    if (broken)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "busy\nstill; wait");
    return !broken;
}

static gboolean set_up(const HaPoolSpec *pool, GError **error)
{
    return note('+', pool, error);
}

static gboolean tear_down(const HaPoolSpec *pool, GError **error)
{
    return note('-', pool, error);
}

static const CliPoolKind *noting_kind(const HaPoolSpec *pool, GError **error)
{
    static const CliPoolKind kind = {.set_up = set_up, .tear_down = tear_down};
    return &kind;
}

typedef enum { END, TRY, UNDO, REMOVE, SYNC, EXPIRE } Act;

typedef struct {
    Act act;
    gboolean broken;
    const char *line;
    const char *calls; /* "!" at the end: it reports a failure */
} Step;

static gboolean take_step(const CliPoolHost *host, const Step *step)
{
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse_line(step->line, TRUE, NULL);
    g_autoptr(GString) problems = g_string_new(NULL);
    g_autofree char *trial = g_build_filename(host->records, "nas.trial", NULL);
    switch (step->act) {
    case TRY:
        return cli_pool_host_try(host, pool, NULL);
    case UNDO:
        return cli_pool_host_undo(host, pool, NULL);
    case REMOVE:
        return cli_pool_host_remove(host, pool, NULL);
    case SYNC:
        cli_pool_host_sync(host, step->line, problems);
        assert_true(problems->len == 0 || g_pattern_match_simple("nas busy?still; wait\n", problems->str));
        return problems->len == 0;
    case EXPIRE:
        return utime(trial, &(struct utimbuf){1, 1}) == 0;
    case END:
        break;
    }
    g_assert_not_reached();
}

static void a_host_follows_the_cluster(void **state)
{
    static const struct {
        const char *story;
        Step steps[7];
    } rows[] = {
        {"added and removed",
            {{TRY, 0, A, "+a"}, {SYNC, 0, "", ""}, {SYNC, 0, A, "+a"}, {REMOVE, 0, A, "-a"}, {SYNC, 0, "", ""}}},
        {"rolled back", {{TRY, 1, A, "+a!"}, {UNDO, 0, A, "-a"}, {SYNC, 0, "", ""}}},
        {"the rollback fails", {{TRY, 0, A, "+a"}, {UNDO, 1, A, "-a!"}, {SYNC, 0, "", "-a"}, {SYNC, 0, "", ""}}},
        {"the command is killed", {{TRY, 0, A, "+a"}, {EXPIRE, 0, "", ""}, {SYNC, 0, "", "-a"}, {SYNC, 0, "", ""}}},
        {"and typed again", {{TRY, 0, A, "+a"}, {TRY, 0, B, "-a+b"}, {UNDO, 0, A, ""}, {SYNC, 0, B, "+b"}}},
        {"a second admin loses",
            {{SYNC, 0, A, "+a"}, {TRY, 0, A_AGAIN, "+a"}, {UNDO, 0, A_AGAIN, ""}, {TRY, 0, B, "!"}}},
        {"accepted during the rollback", {{TRY, 0, A, "+a"}, {SYNC, 0, A, "+a"}, {UNDO, 0, A, ""}}},
        {"off during the removal", {{SYNC, 0, A, "+a"}, {SYNC, 1, "", "-a!"}, {SYNC, 0, "", "-a"}, {SYNC, 0, "", ""}}},
        {"off while it is replaced", {{SYNC, 0, A, "+a"}, {SYNC, 1, B, "-a!"}, {SYNC, 0, B, "-a+b"}}},
        {"the server is down", {{SYNC, 1, A, "+a!"}, {SYNC, 0, A, "+a"}}},
        {"a damaged property", {{SYNC, 0, A, "+a"}, {SYNC, 0, "nas invalid\n", ""}, {SYNC, 0, "", "-a"}}},
    };
    calls = g_string_new(NULL);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *records = g_dir_make_tmp("hactl-pools-XXXXXX", NULL);
        const CliPoolHost host = {records, noting_kind};
        for (const Step *step = rows[i].steps; step->act != END; step++) {
            g_string_truncate(calls, 0);
            broken = step->broken;
            if (!take_step(&host, step))
                g_string_append_c(calls, '!');
            if (!g_str_equal(calls->str, step->calls))
                fail_msg("%s, step %d: %s", rows[i].story, (int)(step - rows[i].steps) + 1, calls->str);
        }
        io_run_free(io_run((const char *const[]){"rm", "-r", records, NULL}, NULL, IO_RUN_QUICK_MS));
    }
    g_string_free(calls, TRUE);
}

static void the_unit_is_named_as_systemd_wants(void **state)
{
    static const char *const rows[][2] = {
        {"/srv/hactl/nas", "srv-hactl-nas.mount"},
        {"/srv/my-vms_1.0", "srv-my\\x2dvms_1.0.mount"},
        {"/.a/.b", "\\x2ea-.b.mount"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *name = cli_pool_unit_name(&(HaPoolSpec){.path = (char *)rows[i][0]});
        assert_string_equal(name, rows[i][1]);
    }
}

static void the_unit_is_hard_and_ordered(void **state)
{
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse_line(A " options=vers=4.2", TRUE, NULL);
    g_autofree char *text = cli_pool_unit_text(pool);
    assert_non_null(strstr(text, "\nWhat=a:/x\nWhere=/srv/nas\nType=nfs\nOptions=vers=4.2,hard\n"));
    assert_true(
        g_regex_match_simple("^Before=.*pacemaker.service hactl-handover.service$", text, G_REGEX_MULTILINE, 0));
    assert_true(cli_pool_unit_is_own(pool, text));
    assert_false(cli_pool_unit_is_own(&(HaPoolSpec){.name = (char *)"na"}, text));
    assert_false(cli_pool_unit_is_own(pool, "[Mount]\n"));
}

static void a_failed_mount_has_a_cause_and_a_remedy(void **state)
{
    static const char *const rows[][3] = {
        {"timeout", NULL, "*did not respond within 30 s; *port 2049"},
        {"exit-code", "mount.nfs: access denied by server while mounting a:/x\n",
            "*: access denied by *; check the path*"},
        {"exit-code", "mount.nfs: mounting a:/x failed, reason given by server: No such file or directory\n",
            "*; check the path*"},
        {"exit-code", "mount.nfs: Failed to resolve server a: Name or service not known\n",
            "*; correct the server's name*"},
        {"exit-code", "mount.nfs: one; two\nmore\n", "*: one, two; run 'journalctl -u srv-nas.mount'*"},
        {NULL, NULL, "cannot mount a:/x; run *"},
    };
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse_line(A, TRUE, NULL);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = cli_pool_unit_failure(pool, rows[i][0], rows[i][1]);
        if (!g_pattern_match_simple(rows[i][2], text))
            fail_msg("%s", text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_follows_the_cluster),
        cmocka_unit_test(the_unit_is_named_as_systemd_wants),
        cmocka_unit_test(the_unit_is_hard_and_ordered),
        cmocka_unit_test(a_failed_mount_has_a_cause_and_a_remedy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
