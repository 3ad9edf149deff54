/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The catalogue of problems agrees with the checks, and the commands of all remedies can be typed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/show/cli_problem_help.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ha_fence.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/wire/wire_result.h"
#include "tests/unit/support/cli_command.h"
#include "tests/unit/support/cli_fixture.h"

#include <glob.h>

#define ROW(name) extern const HaGround ha_ground_##name;
#include "agent/core/ground/ha_ground_rows.h"
#undef ROW

static const HaGround *const rows[] = {
#define ROW(name) &ha_ground_##name,
#include "agent/core/ground/ha_ground_rows.h"
#undef ROW
};

/* Returns: (transfer full) char*: the first group of each match of @pattern. */
static GPtrArray *matches(const char *pattern, const char *text)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    GPtrArray *found = g_ptr_array_new_with_free_func(g_free);
    for (g_regex_match(regex, text, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL))
        g_ptr_array_add(found, g_match_info_fetch(match, 1));
    return found;
}

static char *replaced(const char *text, const char *pattern, const char *by)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_DOTALL, 0, NULL);
    return g_regex_replace_literal(regex, text, -1, 0, by, 0, NULL);
}

/* Returns: (transfer full) the code of these files, without comments and with adjacent literals joined. */
static char *sources(const char *files)
{
    g_autofree char *pattern = g_build_filename(HA_SOURCE_DIR, "agent", files, NULL);
    g_autoptr(GString) all = g_string_new(NULL);
    glob_t paths;
    assert_int_equal(glob(pattern, GLOB_BRACE, NULL, &paths), 0);
    for (gsize i = 0; i < paths.gl_pathc; i++) {
        g_autofree char *text = NULL;
        assert_true(g_file_get_contents(paths.gl_pathv[i], &text, NULL, NULL));
        g_string_append(all, text);
    }
    globfree(&paths);
    g_autofree char *code = replaced(all->str, "(?<=\\s)/\\*.*?\\*/", "");
    return replaced(code, "\"\\n +\"", "");
}

/* An id is followed by its severity, both in a call and in a table of checks. */
static GPtrArray *ids_in(const char *files)
{
    g_autofree char *code = sources(files);
    return matches("\"([a-z-]+)\",\\s+(?:[\\w>-]+ \\? )?HA_FINDING_", code);
}

static gboolean has(GPtrArray *ids, const char *id)
{
    return g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL);
}

static void the_catalogue_has_the_ids_of_the_checks(void **state)
{
    g_autoptr(GPtrArray) status =
        ids_in("{cli/{show/cli_problem,show/cli_hardware,show/cli_jobs,cli_begin},core/rules/ha_move_problems}.c"),
                         check = ids_in("check/*.c");
    g_autoptr(GPtrArray) vm_add = ids_in("definition/io_definition_judge.c"), periodic = g_ptr_array_new();
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_false(has(periodic, rows[i]->id));
        assert_true(rows[i]->judge || rows[i]->judge_host || rows[i]->judge_fact);
        g_ptr_array_add(periodic, (char *)rows[i]->id);
    }
    const GPtrArray *const lists[] = {status, check, vm_add, periodic};
    for (guint i = 0; i < G_N_ELEMENTS(lists); i++)
        for (guint j = 0; j < lists[i]->len; j++)
            if (!ha_problem_find(lists[i]->pdata[j], NULL))
                fail_msg("ha_problem*.c has no entry for %s", (char *)lists[i]->pdata[j]);

    g_autofree const char **ids = cli_problem_help_ids();
    for (const char **id = ids; *id; id++) {
        const HaProblem *problem = ha_problem_find(*id, NULL);
        guint shown = (has(status, *id) ? HA_SHOWN_STATUS : 0) | (has(vm_add, *id) ? HA_SHOWN_VM_ADD : 0) |
                      (has(check, *id) || has(periodic, *id) ? HA_SHOWN_CHECK : 0);
        guint optional = has(periodic, *id) ? problem->shown & HA_SHOWN_STATUS : 0; /* unless it has only notes */
        if (!shown || problem->shown != (shown | optional) || has(periodic, *id) != (problem->every_s > 0))
            fail_msg("%s is not reported where ha_problem*.c says", *id);
        assert_false(g_strv_contains(id + 1, *id));
        assert_true(*problem->title && g_str_has_suffix(problem->explanation, "."));
    }
}

/* This also reaches the remedies that no test provokes. */
static void every_marked_command_parses(void **state)
{
    g_autofree char *code = sources("{check,cli,cli/show,core,core/ground,definition}/*.c");
    g_autoptr(GPtrArray) commands = matches("`(hactl [^`]*)`", code);
    assert_true(commands->len > 60);
    for (guint i = 0; i < commands->len; i++) {
        g_autofree char *command = replaced(commands->pdata[i], "%s|\\{\\}", "name");
        assert_command_parses(command);
    }
}

static void explanations_name_real_commands(void **state)
{
    g_autofree char *code = sources("core/problem/ha_problem*.c");
    g_autoptr(GPtrArray) commands = matches("'hactl ([^']*)'", code);
    assert_true(commands->len > 40);
    for (guint i = 0; i < commands->len; i++) {
        g_auto(GStrv) argv = g_strsplit(commands->pdata[i], " ", -1);
        g_autofree char *command = g_strconcat("hactl ", commands->pdata[i], NULL);
        guint words = 0;
        assert_non_null(cli_verb_find(cli_verbs(), argv, &words, NULL));
        if (argv[words]) /* more than the command's name */
            assert_command_parses(command);
    }
}

static void names_are_never_taken_for_commands(void **state)
{
    g_autoptr(HaFinding) finding = ha_finding_add(NULL, "vm-paused", HA_FINDING_WARNING, "Bob's `id` {}",
        ha_remedy("see %s, then run `virsh resume {}`", "`hactl arm` {} 'hactl disarm'"), "paused");
    assert_string_equal(finding->title, "a VM is paused");
    assert_string_equal(
        finding->remedy, "see `hactl arm` {} 'hactl disarm', then run 'virsh resume 'Bob'\\''s `id` {}''");
    assert_int_equal(finding->commands->len, 1);
    assert_string_equal(finding->commands->pdata[0], "virsh resume 'Bob'\\''s `id` {}'");
}

static void the_commands_of_status_parse(void **state)
{
    static const char *const names[] = {"web1", "Bob's VM", "a$b if it's, (x)"};
    for (guint i = 0; i < G_N_ELEMENTS(names); i++)
        for (HaVmState vm_state = 0; vm_state < HA_VM_STATES; vm_state++)
            for (HaBlock block = 0; block < HA_BLOCKS; block++) {
                g_autoptr(CliFixture) fixture = cli_fixture_cluster();
                Hactl__ViewVm *vm = cli_fixture_vm(fixture, names[i], vm_state, "node1");
                vm->block = block;
                vm->copies = 2;
                vm->differs = vm->failure = (char *)"something";
                fixture->view.nodes[1]->state = HA_NODE_UNCLEAN;
                fixture->view.nodes[1]->fence_gap = block % HA_FENCE_GAPS;
                g_autoptr(GPtrArray) problems = cli_problem_list(&fixture->view);
                for (guint j = 0; j < problems->len; j++)
                    assert_finding_is_sound(problems->pdata[j]);
            }
}

static void a_vm_does_not_name_a_fence_device(void **state)
{
    g_autofree char *remedy = NULL, *text = ha_block_words(HA_BLOCK_NO_DEVICE, NULL, "web1", NULL, &remedy);
    assert_non_null(strstr(remedy, "hactl fence add NAME "));
}

static void hactld_passes_commands_on(void **state)
{
    g_autoptr(GPtrArray) sent = ha_findings_new(), received = ha_findings_new();
    ha_finding_add(sent, "mtu", HA_FINDING_WARNING, "node1", ha_remedy("run `ip link` on {}"), "too small");
    ha_finding_add(sent, "newer", HA_FINDING_NOTE, "node1", ha_remedy_received("then: hactl arm"), "?")->title = "new";
    g_autoptr(WireArena) arena = wire_arena_new();
    gsize n = sent->len;
    Hactl__Concern **concerns = wire_record_put_all(arena, &wire_concern, sent->pdata, n);
    for (gsize i = 0; i < n; i++)
        cli_view_concern(concerns[i], received);
    const HaFinding *marked = received->pdata[0], *plain = received->pdata[1];
    assert_string_equal(marked->commands->pdata[0], "ip link");
    assert_null(plain->commands);
    assert_string_equal(plain->title, "new");
}

static void a_text_is_split_into_what_and_remedy(void **state)
{
    g_autofree char *first = NULL, *last = NULL, *whole = NULL, *none = NULL;
    assert_string_equal(ha_remedy_split("a; b; c", HA_SPLIT_FIRST, &first), "b; c");
    assert_string_equal(first, "a");
    assert_string_equal(ha_remedy_split("a; b; c", HA_SPLIT_LAST, &last), "c");
    assert_string_equal(last, "a; b");
    assert_string_equal(ha_remedy_split("a;", HA_SPLIT_LAST, &whole), "");
    assert_string_equal(whole, "a;");
    assert_string_equal(ha_remedy_split(NULL, HA_SPLIT_FIRST, &none), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_catalogue_has_the_ids_of_the_checks),
        cmocka_unit_test(every_marked_command_parses),
        cmocka_unit_test(explanations_name_real_commands),
        cmocka_unit_test(names_are_never_taken_for_commands),
        cmocka_unit_test(the_commands_of_status_parse),
        cmocka_unit_test(a_vm_does_not_name_a_fence_device),
        cmocka_unit_test(hactld_passes_commands_on),
        cmocka_unit_test(a_text_is_split_into_what_and_remedy),
    };
    cli_remedy_init(cli_verbs());
    return cmocka_run_group_tests(tests, NULL, NULL);
}
