/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl as a program: the verbs that hand a VM's definition to the cluster, judge it, or change it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

static void definitions_are_read(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autofree char *path = g_build_filename(cli_server_dir(server), "vm.xml", NULL);

    g_auto(Run) missing = HACTL(server, "vm", "add", "--xml", path);
    run_assert_error(&missing, CLI_EXIT_FAILED, "No such file");
    assert_true(g_file_set_contents(path, "", 0, NULL));
    g_auto(Run) empty = HACTL(server, "vm", "add", "--xml", path);
    run_assert_error(&empty, CLI_EXIT_REFUSED, "empty");
    g_autofree char *big = g_strnfill(HA_DEFINITION_BYTES_MAX + 1, 'x');
    assert_true(g_file_set_contents(path, big, -1, NULL));
    g_auto(Run) oversized = HACTL(server, "vm", "add", "--xml", path);
    run_assert_error(&oversized, CLI_EXIT_REFUSED, "larger than 256 KiB");
    assert_true(g_file_set_contents(path, "<domain>\0\377</domain>", 19, NULL));
    g_auto(Run) binary = HACTL(server, "vm", "add", "--xml", path);
    run_assert_error(&binary, CLI_EXIT_REFUSED, "not valid UTF-8");
    g_auto(Run) directory = HACTL(server, "vm", "add", "--xml", cli_server_dir(server));
    run_assert_error(&directory, CLI_EXIT_FAILED, "directory");
    g_auto(Run) neither = HACTL(server, "vm", "add");
    run_assert_error(&neither, CLI_EXIT_USAGE, "--xml");
    g_auto(Run) both = HACTL(server, "vm", "add", "--xml", path, "--from-libvirt", "vm1");
    run_assert_error(&both, CLI_EXIT_USAGE, "two definitions given");
    assert_int_equal(film.n_requests, 0);

    assert_true(g_file_set_contents(
        path, "<domain type='kvm'><metadata><name>no</name></metadata><name>vm2</name></domain>", -1, NULL));
    g_auto(Run) good = HACTL(server, "vm", "add", "--xml", path);
    assert_int_equal(good.exit, CLI_EXIT_DONE);
    assert_string_equal(good.out, "vm2 was added and is running on node1\n");
    assert_int_equal(film.request->kind, HA_REQUEST_VM_ADD);
    assert_true(film.request->running);
}

/* Without hactld: there is no socket. */
static void a_definition_is_checked(void **state)
{
    static const char *const text =
        "<domain type='kvm'><name>a</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid><memory>98304</memory>"
        "<os><type machine='pc-q35-7.2'>hvm</type></os><on_poweroff>%s</on_poweroff></domain>";
    static const struct {
        const char *action, *head;
        CliExit exit;
    } rows[] = {{"destroy", "a: accepted; live migration is possible\n", CLI_EXIT_DONE},
        {"restart", "a: accepted with 1 warning; live migration is possible\n", CLI_EXIT_WARNINGS}};
    g_autofree char *path = g_build_filename(g_get_tmp_dir(), "hactl-check-XXXXXX", NULL);
    int fd = g_mkstemp(path);
    assert_true(fd >= 0);
    close(fd);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(GStrv) halves = g_strsplit(text, "%s", 2);
        g_autofree char *xml = g_strjoinv(rows[i].action, halves);
        assert_true(g_file_set_contents(path, xml, -1, NULL));
        const char *const words[] = {"vm", "add", "--check", path, NULL};
        g_auto(Run) run = run_hactl("/nonexistent/hactld.sock", words);
        assert_int_equal(run.exit, rows[i].exit);
        assert_true(g_str_has_prefix(run.out, rows[i].head));
        const char *const json_words[] = {"vm", "add", "--check", path, "--json", NULL};
        g_auto(Run) json = run_hactl("/nonexistent/hactld.sock", json_words);
        assert_int_equal(json.exit, rows[i].exit);
        g_autofree char *wrong = cli_schema_check("vm-check.json", json.out);
        if (wrong)
            fail_msg("vm-check.json: %s", wrong);
    }
    assert_true(g_file_set_contents(path, "<domain/>", -1, NULL));
    const char *const refused_words[] = {"vm", "add", "--check", path, NULL};
    g_auto(Run) refused = run_hactl("/nonexistent/hactld.sock", refused_words);
    assert_int_equal(refused.exit, CLI_EXIT_REFUSED);
    assert_non_null(strstr(refused.out, "refused"));
    const char *const both_words[] = {"vm", "add", "--check", path, "--xml", path, NULL};
    g_auto(Run) both = run_hactl("/nonexistent/hactld.sock", both_words);
    run_assert_error(&both, CLI_EXIT_USAGE, "--check cannot be combined with --xml");
    g_unlink(path);
}

static void a_domain_of_libvirt_is_taken_over(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film.wanted = "<domain type='kvm'><name>vm2</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>"
                  "<memory>98304</memory><on_poweroff>restart</on_poweroff></domain>";
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = HACTL(server, "vm", "add", "--from-libvirt", "vm2", "--wait=no");
    assert_true(g_str_has_prefix(run.err, "hactl: warning: vm add vm2: <on_poweroff> is restart"));
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(film.request->kind, HA_REQUEST_VM_ADD);
    assert_string_equal(film.request->vm, "vm2"); /* and no XML: hactld asks its libvirt */
}

static void a_vm_is_resized(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film_change_vm1(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, FILM_WANTED, -1);
    g_auto(Run) run = HACTL(server, "vm", "set", "vm1", "--memory", "512M", "--vcpu=4");
    assert_string_equal(run.err, "");
    assert_string_equal(run.out, "the definition of vm1 was changed, which takes effect at the next start; if the VM "
                                 "is running, run 'hactl vm restart vm1' to apply it now\n");
    assert_int_equal(film.request->kind, HA_REQUEST_VM_DEFINE);
    assert_string_equal(film.request->vm, "vm1");
    assert_string_equal(film.request->expected, hash); /* it was made from that one */
    g_autofree char *sent = g_strndup(g_bytes_get_data(film.xml, NULL), g_bytes_get_size(film.xml));
    assert_string_equal(
        sent, "<domain>\n  <name>vm1</name>\n  <memory unit='MiB'>512</memory>\n  <vcpu>4</vcpu>\n</domain>\n");
    guint before = film.n_requests;
    g_auto(Run) nothing = HACTL(server, "vm", "set", "vm1");
    run_assert_error(&nothing, CLI_EXIT_USAGE, "--memory");
    g_auto(Run) no_unit = HACTL(server, "vm", "set", "vm1", "--memory", "512");
    run_assert_error(&no_unit, CLI_EXIT_USAGE, "512M");
    g_auto(Run) many = HACTL(server, "vm", "set", "vm1", "--vcpu", "9000");
    run_assert_error(&many, CLI_EXIT_USAGE, "out of range");
    assert_int_equal(film.n_requests, before);
}

/* What only its author can resize. */
static void an_intricate_vm_is_not_resized(void **state)
{
    static const struct {
        const char *part, *option, *named;
    } rows[] = {
        {"<cpu><numa><cell/></numa></cpu>", "--memory=2G", "<numa>"},
        {"<maxMemory slots='4'>1</maxMemory>", "--memory=2G", "<maxMemory>"},
        {"<cpu><topology sockets='1' cores='2' threads='2'/></cpu>", "--vcpu=2", "<topology>"},
        {"<vcpus><vcpu id='0'/></vcpus>", "--vcpu=2", "<vcpus>"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Film) film;
        film_init(&film);
        g_autofree char *xml = g_strdup_printf("<domain><name>vm1</name><memory>1</memory>%s</domain>", rows[i].part);
        film.wanted = xml;
        g_autoptr(CliServer) server = cli_server_new(film_play, &film);
        g_auto(Run) run = HACTL(server, "vm", "set", "vm1", rows[i].option);
        run_assert_error(&run, CLI_EXIT_REFUSED, rows[i].named);
        assert_int_equal(film.n_requests, 0);
    }
}

static void what_waits_is_shown(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film_change_vm1(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) diff = HACTL(server, "vm", "diff", "vm1");
    assert_string_equal(diff.err, "");
    assert_true(g_str_has_prefix(diff.out, "--- vm1, running definition ("));
    assert_non_null(strstr(diff.out, "\n-  <memory unit='GiB'>1</memory>\n+  <memory unit='GiB'>2</memory>\n"));
    g_auto(Run) show = HACTL(server, "vm", "show", "vm1");
    assert_non_null(strstr(show.out, "a changed definition takes effect at the next start"));
    g_auto(Run) unnoted = HACTL(server, "vm", "diff", "vm2");
    assert_non_null(strstr(unnoted.out, "was started with is unknown"));
    g_auto(Run) ghost = HACTL(server, "vm", "diff", "ghost");
    run_assert_error(&ghost, CLI_EXIT_UNKNOWN, "no VM named ghost");
}

/* hactl vm edit vm1 with an editor that is a shell command; its file is the command's last argument. */
static Run edit(const CliServer *server, const char *command)
{
    g_autofree char *editor = g_strdup_printf("edit() { %s; }; edit", command);
    g_setenv("VISUAL", editor, TRUE);
    Run run = HACTL(server, "vm", "edit", "vm1");
    g_unsetenv("VISUAL");
    return run;
}

static void a_definition_is_edited(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film_change_vm1(&film);
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, FILM_WANTED, -1);
    g_auto(Run) same = edit(server, "true");
    assert_string_equal(same.out, "vm1 was not changed\n");
    assert_int_equal(film.n_requests, 0);
    g_auto(Run) changed = edit(server, "sed -i s/2/3/ \"$1\"");
    assert_string_equal(changed.out, "the definition of vm1 was changed, which takes effect at the next start; if the "
                                     "VM is running, run 'hactl vm restart vm1' to apply it now\n");
    assert_string_equal(film.request->expected, hash);
    assert_memory_equal(g_bytes_get_data(film.xml, NULL), "<domain>\n  <name>vm1</name>\n  <memory unit='GiB'>3", 49);
    g_auto(Run) broken = edit(server, "false");
    assert_int_equal(broken.exit, CLI_EXIT_FAILED);
    assert_non_null(strstr(broken.err, "VISUAL or EDITOR"));
}

/* Refused (by hactld, or since somebody was quicker): the text is not lost, and only root can read it. */
static void a_refused_edit_is_kept(void **state)
{
    g_auto(Film) film;
    film_init(&film);
    film_change_vm1(&film);
    film.answer = HA_ANSWER_REFUSED;
    film.answer_text = "somebody else was quicker; make your change anew";
    g_autoptr(CliServer) server = cli_server_new(film_play, &film);
    g_auto(Run) run = edit(server, "sed -i s/2/3/ \"$1\"");
    assert_int_equal(run.exit, CLI_EXIT_REFUSED);
    assert_non_null(strstr(run.err, "somebody else was quicker"));
    const char *kept = strstr(run.err, "are saved in ");
    assert_non_null(kept);
    g_autofree char *path = g_strndup(kept + 13, strcspn(kept + 13, " "));
    g_autofree char *text = NULL;
    GStatBuf st;
    assert_int_equal(g_stat(path, &st), 0);
    assert_int_equal(st.st_mode & 0777, 0600);
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    assert_non_null(strstr(text, "<memory unit='GiB'>3"));
    g_unlink(path);
}

int main(void)
{
    g_setenv("LC_ALL", "C", TRUE);
    g_setenv("HACTL_LIBVIRT_URI", "test:///default", TRUE);
    signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(definitions_are_read),
        cmocka_unit_test(a_definition_is_checked),
        cmocka_unit_test(a_domain_of_libvirt_is_taken_over),
        cmocka_unit_test(a_vm_is_resized),
        cmocka_unit_test(an_intricate_vm_is_not_resized),
        cmocka_unit_test(what_waits_is_shown),
        cmocka_unit_test(a_definition_is_edited),
        cmocka_unit_test(a_refused_edit_is_kept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
