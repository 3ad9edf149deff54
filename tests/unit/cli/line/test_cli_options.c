/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/line/cli_guess.h"
#include "agent/commands/cli_verbs.h"
#include "agent/commands/cmd.h"

#include <string.h>

#define DRAIN cmd_verb_drain.options
#define EVENTS cmd_verb_events.options
#define MIGRATE cmd_verb_migrate.options
#define WORDS(...) ((char *const[]){__VA_ARGS__ NULL})

static void options_and_arguments_mix(void **state)
{
    g_auto(CliOptions) options = {0};
    assert_true(cli_options_parse(DRAIN,
        WORDS((char *)"node3", (char *)"--dry-run", (char *)"--deadline", (char *)"5m", (char *)"--wait=no",
            (char *)"--", (char *)"--odd", ),
        &options, NULL));
    assert_true(options.dry_run);
    assert_false(options.wait);
    assert_false(options.json);
    assert_int_equal(options.deadline_s, 300);
    assert_int_equal(options.n_args, 2);
    assert_string_equal(options.args[0], "node3");
    assert_string_equal(options.args[1], "--odd");
    assert_null(options.args[2]);
}

/* --restart is for all, --restart=VM,VM for some; who answers it with yes or no is told that it takes none. */
static void a_permission_may_name_vms(void **state)
{
    g_auto(CliOptions) all = {0}, some = {0}, wrong = {0}, after = {0};
    assert_true(cli_options_parse(DRAIN, WORDS((char *)"--restart", (char *)"node3", ), &all, NULL));
    assert_true(all.restart);
    assert_null(all.restarts);
    assert_string_equal(all.args[0], "node3");
    assert_true(cli_options_parse(DRAIN, WORDS((char *)"--restart=db1,db2", (char *)"node3", (char *)"--restart=web 1", ), &some, NULL));
    assert_false(some.restart);
    assert_string_equal(some.restarts[0], "db1,db2");
    assert_string_equal(some.restarts[1], "web 1");
    assert_null(some.restarts[2]);
    assert_int_equal(some.n_args, 1);
    assert_false(cli_options_parse(DRAIN, WORDS((char *)"--restart=", ), &wrong, NULL));
    assert_true(cli_options_parse(DRAIN, WORDS((char *)"--", (char *)"--restart=x", ), &after, NULL));
    assert_string_equal(after.args[0], "--restart=x");
}

static void defaults(void **state)
{
    g_auto(CliOptions) options = {0};
    assert_true(cli_options_parse(DRAIN, WORDS(), &options, NULL));
    assert_true(options.wait);
    assert_int_equal(options.lines, 40);
    assert_int_equal(options.timeout_s, 0);
    assert_int_equal(options.n_args, 0);
}

static void values_reach_their_members(void **state)
{
    g_auto(CliOptions) events = {0}, set = {0}, fence = {0};
    assert_true(cli_options_parse(EVENTS, WORDS((char *)"-n", (char *)"7", (char *)"--since=@1000", ), &events, NULL));
    assert_int_equal(events.lines, 7);
    assert_true(events.lines_given);
    assert_int_equal(events.since_s, 1000);
    assert_true(cli_options_parse(cmd_verb_vm_set.options, WORDS((char *)"--memory=2G", (char *)"--vcpu=0", ), &set, NULL));
    assert_int_equal(set.mem_mib, 2048);
    assert_int_equal(set.vcpus, 0);
    assert_true(cli_options_parse(cmd_verb_fence_add.options, WORDS((char *)"--host=a", (char *)"--host=b", ), &fence, NULL));
    assert_string_equal(fence.hosts[1], "b");
}

static void bad_input_is_refused(void **state)
{
    const struct {
        const CliOption *set;
        const char *words[3];
        const char *named; /* in the message */
    } rows[] = {
        {DRAIN, {"--frob"}, "--frob"},
        {EVENTS, {"--dry-run"}, "--dry-run"}, /* known, not this verb's */
        {DRAIN, {"--deadline"}, "deadline"},
        {DRAIN, {"--deadline=soon"}, "soon"},
        {DRAIN, {"--deadline", "-5"}, "-5"},
        {DRAIN, {"--timeout=0"}, "--timeout"},
        {DRAIN, {"--wait=perhaps"}, "perhaps"},
        {DRAIN, {"--json=yes"}, "--json"},
        {DRAIN, {"--restart=no"}, "--restart"},
        {EVENTS, {"-n", "0"}, "-n 0"},
        {EVENTS, {"-n", "20001"}, "20001"},
        {EVENTS, {"--since", "soon"}, "soon"},
        {EVENTS, {"--since=1h", "--until=2h"}, "--since"},
        {EVENTS, {"-n", "many"}, "many"},
        {EVENTS, {"-n", "99999999999"}, "99999999999"},
        {MIGRATE, {"--to=bad name"}, "bad name"},
        {MIGRATE, {"--to="}, "--to"},
        {MIGRATE, {"--to=../etc"}, "../etc"},
        {cmd_verb_vm_add.options, {"--from-libvirt=a/b"}, "a/b"},
        {DRAIN, {"-x"}, "-x"},
        {NULL, {"--help=no"}, "--help"},
        {cmd_verb_capacity.options, {"--lose=4"}, "--lose 4"},
        {cmd_verb_vm_set.options, {"--vcpu=-1"}, "--vcpu -1"},
        {cmd_verb_vm_set.options, {"--memory=much"}, "--memory: "},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        CliOptions options = {.lines = -77};
        g_autoptr(GError) error = NULL;
        char *words[] = {(char *)rows[i].words[0], (char *)rows[i].words[1], NULL};
        assert_false(cli_options_parse(rows[i].set, words, &options, &error));
        assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_USAGE));
        assert_non_null(strstr(error->message, rows[i].named));
        assert_int_equal(options.lines, -77); /* untouched */
    }
}

static void every_verb_explains_itself(void **state)
{
    const CliVerb *const *verbs = cli_verbs();
    assert_true(g_strv_length((char **)verbs) > 10);
    for (guint i = 0; verbs[i]; i++) {
        assert_non_null(verbs[i]->run);
        if (g_str_has_prefix(verbs[i]->name, "__"))
            continue;
        assert_non_null(verbs[i]->summary);
        assert_non_null(strstr(verbs[i]->examples, "hactl "));
        assert_non_null(strstr(verbs[i]->examples, verbs[i]->name));
        g_autoptr(GString) help = g_string_new(NULL);
        cli_verb_help(verbs[i], help);
        assert_non_null(strstr(help->str, "--help"));
        assert_false(g_str_has_suffix(verbs[i]->summary, "?") || g_str_has_suffix(verbs[i]->summary, "."));
    }
}

static void verbs_are_found(void **state)
{
    guint words = 0;
    const CliVerb *verb = cli_verb_find(cli_verbs(), WORDS((char *)"vm", (char *)"list", (char *)"x", ), &words, NULL);
    assert_string_equal(verb->name, "vm list");
    assert_int_equal(words, 2);
    verb = cli_verb_find(cli_verbs(), WORDS((char *)"drain", (char *)"list", ), &words, NULL);
    assert_string_equal(verb->name, "drain");
    assert_int_equal(words, 1);
}

/* A VM may bear any of these names. */
static void a_vm_called_list_can_be_moved(void **state)
{
    static const struct {
        const char *words[5], *verb;
    } rows[] = {
        {{"migrate", "list"}, "migrate list"},
        {{"migrate", "list", "--json"}, "migrate list"},
        {{"migrate", "list", "--to", "node2"}, "migrate"},
        {{"migrate", "--to=node2", "list"}, "migrate"},
        {{"migrate", "show", "--to=node2"}, "migrate"},
        {{"migrate", "show", "web1"}, "migrate show"},
        {{"migrate", "stats", "--top"}, "migrate stats"},
        {{"migrate", "cancel", "cancel"}, "migrate cancel"},
        {{"migrate", "--", "history"}, "migrate"},
        {{"migrate", "history", "--", "--to"}, "migrate history"},
        {{"migrate", "web1"}, "migrate"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        guint words = 0;
        const CliVerb *verb = cli_verb_find(cli_verbs(), (char *const *)rows[i].words, &words, NULL);
        assert_non_null(verb);
        assert_string_equal(verb->name, rows[i].verb);
    }
}

static void the_nearest_verb_is_named(void **state)
{
    static const struct {
        const char *words[2];
        const char *named;
    } rows[] = {{{"stats"}, "hactl status"}, {{"dran"}, "hactl drain"}, {{"vm", "strat"}, "hactl vm start"},
        {{"node"}, "'hactl node list', 'hactl node show', 'hactl node load'"}, {{"vm", "frobnicate"}, "hactl vm add"},
        {{"frobnicate"}, "hactl help"}, {{""}, "hactl help"}, {{"lst"}, "list"}, /* and words of other tools */
        {{"vm", "move"}, "hactl migrate VM"}, {{"vm", "migrate"}, "hactl migrate VM"}, {{"move"}, "hactl migrate VM"},
        {{"ls"}, "hactl vm list"}, {{"list"}, "hactl vm list"}, {{"show"}, "hactl vm show VM"},
        {{"start", "web1"}, "hactl vm start VM"}, {{"stop", "web1"}, "hactl vm stop VM"},
        {{"node", "drain"}, "hactl drain NODE"}, {{"node", "standby"}, "hactl drain NODE"},
        {{"evacuate"}, "hactl drain NODE"}, {{"standby"}, "hactl drain NODE"}, {{"maintenance"}, "hactl drain NODE"},
        {{"log"}, "hactl events"}, {{"logs"}, "hactl events"}, {{"cluster", "status"}, "hactl status"},
        {{"console"}, "hactl vm console VM"}, {{"vm", "reboot"}, "virsh reboot VM"}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        guint words = 77;
        g_autoptr(GError) error = NULL;
        char *argv[] = {(char *)rows[i].words[0], (char *)rows[i].words[1], NULL};
        assert_null(cli_verb_find(cli_verbs(), argv, &words, &error));
        assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_USAGE));
        assert_non_null(strstr(error->message, rows[i].named));
        assert_int_equal(words, 77);
    }
}

/* Other tools' verbs: what does the same here, and never more harm. NULL: nothing is suggested. */
static void other_tools_verbs_are_answered(void **state)
{
    static const struct {
        const char *words[2], *answer;
    } rows[] = {
        {{"node", "delete"}, NULL},
        {{"node", "fence"}, NULL},
        {{"node", "clearstate"}, NULL},
        {{"node", "reboot"}, "hactl drain NODE"},
        {{"node", "stop"}, "hactl drain NODE"},
        {{"node", "online"}, "hactl undrain NODE"},
        {{"vm", "reboot"}, "virsh reboot VM"},
        {{"resource", "restart"}, "hactl vm restart VM"},
        {{"restart", "web1"}, "hactl vm restart VM"},
        {{"vm", "destroy"}, "hactl vm stop --force VM"},
        {{"destroy", "web1"}, "hactl vm stop --force VM"},
        {{"cleanup", "web1"}, "crm_resource --cleanup -r VM"},
        {{"resource", "cleanup"}, "crm_resource --cleanup -r VM"},
        {{"ban", "web1"}, "hactl migrate VM"},
        {{"resource", "move"}, "hactl migrate VM"},
        {{"resource", "clear"}, "crm_resource --clear -r VM"},
        {{"resource", "enable"}, "hactl vm start VM"},
        {{"resource", "disable"}, "hactl vm stop VM"},
        {{"resource", "maintenance"}, NULL},
        {{"resource", "unmanage"}, NULL},
        {{"resource", "status"}, "hactl vm list"},
        {{"vm", "status"}, "hactl vm list"},
        {{"vm", "top"}, "hactl status --watch"},
        {{"vm", "where"}, "hactl vm show VM"},
        {{"why", "web1"}, "hactl explain VM"},
        {{"node", "offline"}, "hactl drain NODE"},
        {{"restore", "prod.tar.gz"}, "hactl restore host FILE"},
        {{"sensors"}, "hactl health"},
        {{"upgrade"}, "hactl update"},
        {{"vm", "pause"}, "virsh suspend VM"},
        {{"vm", "save"}, NULL},
        {{"cluster", "destroy"}, NULL},
        {{"cluster", "stop"}, "hactl drain NODE"},
        {{"add", "vm:100"}, "hactl vm add --from-libvirt NAME"},
        {{"groupadd", "web"}, "hactl group create GROUP"},
        {{"relocate", "vm:100"}, "hactl migrate VM"},
        {{"mem-set", "web1"}, "hactl vm set VM --memory SIZE"},
        {{"dumpxml", "web1"}, "hactl export --definitions DIRECTORY"},
        {{"rm", "web1"}, "hactl vm remove VM"},
        {{"watch"}, "hactl status --watch"},
        {{"ack", "node1"}, "hactl alert ack NODE"},
        {{"constraint"}, "hactl group set GROUP"},
        {{"property"}, "hactl config list"},
        {{"describe", "web1"}, "hactl vm show VM"},
        {{"tasks"}, "hactl job list"},
        {{"attach-disk", "web1"}, "hactl vm disk add VM SIZE"},
        {{"disk", "resize"}, "hactl vm disk grow VM DISK SIZE"},
        {{"pool", "create"}, "hactl pool add NAME"},
        {{"vm", "snapshots"}, "hactl snapshot list VM"},
        {{"quit"}, NULL},
        {{"login"}, NULL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *argv[] = {(char *)rows[i].words[0], (char *)rows[i].words[1], NULL};
        g_autofree char *guess = cli_guess(cli_verbs(), argv);
        gboolean suggests = strstr(guess, "did you mean '") || strstr(guess, " for this: run '");
        if (suggests != (rows[i].answer != NULL) || (suggests && !strstr(guess, rows[i].answer)))
            fail_msg("%s", guess);
    }
}

/* The words in another order, and other words for hosts and VMs: with the name, where there is one. */
static void the_words_are_put_in_order(void **state)
{
    static const struct {
        const char *words[3], *answer;
    } rows[] = {
        {{"get", "vms"}, "did you mean 'hactl vm list'?"},
        {{"get", "nodes"}, "did you mean 'hactl node list'?"},
        {{"list", "groups"}, "did you mean 'hactl group list'?"},
        {{"get", "events"}, "did you mean 'hactl events'?"},
        {{"hosts"}, "did you mean 'hactl node list'?"},
        {{"host", "show", "node1"}, "did you mean 'hactl node show node1'?"},
        {{"describe", "vm", "web1"}, "did you mean 'hactl vm show web1'?"},
        {{"restart", "vm", "web1"}, "did you mean 'hactl vm restart web1'?"},
        {{"delete", "group", "web"}, "did you mean 'hactl group delete web'?"},
        {{"create", "group", "web"}, "did you mean 'hactl group create web'?"},
        {{"vm", "disk"}, "incomplete command; use one of 'hactl vm disk add', 'hactl vm disk grow'"},
        {{"vm", "nic", "remove"}, "no such command; use one of 'hactl vm nic add'"},
        {{"snapshot", "lst"}, "did you mean 'hactl snapshot list'?"},
        {{"frobnicate", "vm", "web1"}, "run 'hactl help' to list the commands"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *argv[] = {(char *)rows[i].words[0], (char *)rows[i].words[1], (char *)rows[i].words[2], NULL};
        g_autofree char *guess = cli_guess(cli_verbs(), argv);
        if (!g_str_has_suffix(guess, rows[i].answer))
            fail_msg("%s", guess);
    }
}

/* What takes something away is named for a slip of one letter, and for nothing that is further off. */
static void no_guess_takes_away(void **state)
{
    static const char *const typed[] = {"mover", "rename", "delegate"};
    for (guint i = 0; i < G_N_ELEMENTS(typed); i++) {
        char *argv[] = {(char *)"vm", (char *)typed[i], NULL};
        g_autofree char *guess = cli_guess(cli_verbs(), argv);
        assert_null(strstr(guess, "did you mean 'hactl vm remove"));
    }
    char *slip[] = {(char *)"vm", (char *)"remve", NULL};
    g_autofree char *guess = cli_guess(cli_verbs(), slip);
    assert_non_null(strstr(guess, "did you mean 'hactl vm remove'?"));
}

/* Each verb stands under one subject, its summary in the one column, in 80 columns. */
static void the_help_has_one_column(void **state)
{
    g_autoptr(GString) page = g_string_new(NULL);
    cli_help(cli_verbs(), page);
    const CliVerb *const *verbs = cli_verbs();
    for (guint i = 0; verbs[i]; i++) {
        g_autofree char *row =
            g_strdup_printf("\n  %-24s%.12s", verbs[i]->name, verbs[i]->summary ? verbs[i]->summary : "");
        const char *found = strstr(page->str, row);
        if (verbs[i]->summary && (!found || strstr(found + 1, row)))
            fail_msg("hactl help does not have \"%s\" once", row + 1);
    }
    g_auto(GStrv) lines = g_strsplit(page->str, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        assert_true(strlen(lines[i]) <= 80);
}

static void a_family_has_a_page(void **state)
{
    g_autoptr(GString) page = g_string_new(NULL);
    assert_true(cli_help_family(cli_verbs(), "fence", page));
    assert_non_null(strstr(page->str, "fence confirm NODE"));
    assert_non_null(strstr(page->str, "hactl help fence COMMAND"));
    assert_null(strstr(page->str, "vm list"));
    g_string_truncate(page, 0);
    assert_false(cli_help_family(cli_verbs(), "status", page)); /* a verb by itself */
    assert_false(cli_help_family(cli_verbs(), "frobnicate", page));
    assert_int_equal(page->len, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(options_and_arguments_mix),
        cmocka_unit_test(a_permission_may_name_vms),
        cmocka_unit_test(defaults),
        cmocka_unit_test(values_reach_their_members),
        cmocka_unit_test(bad_input_is_refused),
        cmocka_unit_test(every_verb_explains_itself),
        cmocka_unit_test(verbs_are_found),
        cmocka_unit_test(a_vm_called_list_can_be_moved),
        cmocka_unit_test(the_nearest_verb_is_named),
        cmocka_unit_test(other_tools_verbs_are_answered),
        cmocka_unit_test(the_words_are_put_in_order),
        cmocka_unit_test(no_guess_takes_away),
        cmocka_unit_test(the_help_has_one_column),
        cmocka_unit_test(a_family_has_a_page),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
