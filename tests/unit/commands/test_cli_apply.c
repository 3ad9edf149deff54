/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl apply, diff, export as a program, against a hactld that compares with a real core. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/core/util/ha_field_typed.h"
#include "agent/wire/wire_definition.h"
#include "agent/wire/wire_manifest.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"
#include "tests/unit/support/core_fixture.h"

#include <glib/gstdio.h>
#include <json-glib/json-glib.h>
#include <pty.h>
#include <string.h>
#include <unistd.h>

#define XML "<domain><name>new</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid></domain>\n"

/* The hactld that the test plays: a cluster of two nodes, with vm1 running and vm2 stopped. */
typedef struct {
    HaView *view;
    guint n_stored, n_kept; /* definitions: to look at, for everybody */
    guint n_requests;
    HaAnswer answer;
    gboolean adds_vm4;       /* a stopped VM, after the first plan */
    const CliFixture *shown; /* nullable: the answer to a call for the view */
} Played;

static void played_init(Played *played)
{
    *played = (Played){.view = fixture_new(2)};
    fixture_add(played->view, "vm1", "node1", 512);
    fixture_add(played->view, "vm2", NULL, 512)->wanted_running = FALSE;
    g_ptr_array_add(played->view->config->groups, ha_group_new("default"));
}

static void played_clear(Played *played)
{
    ha_view_free(played->view);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Played, played_clear)

static void send_frame(int fd, GBytes *frame)
{
    gsize len = 0;
    const void *data = g_bytes_get_data(frame, &len);
    cli_server_send(fd, data, len);
    g_bytes_unref(frame);
}

static void play_plan(Played *played, int fd, const HaRequest *request)
{
    HaApplyFlags flags = {.prune = request->prune, .stop = request->stop};
    g_autoptr(HaApply) apply = ha_apply_plan(played->view, request->manifest, flags);
    g_autoptr(GPtrArray) missing = g_ptr_array_new();
    for (guint i = 0; i < request->manifest->vms->len; i++) {
        const HaManifestVm *vm = request->manifest->vms->pdata[i];
        if (vm->hash && !ha_view_needs(played->view, vm->hash))
            g_ptr_array_add(missing, vm->hash);
    }
    send_frame(fd, wire_apply_build(apply, missing));
    if (played->adds_vm4)
        fixture_add(played->view, "vm4", NULL, 512)->wanted_running = FALSE;
    played->adds_vm4 = FALSE;
}

static void play_store(Played *played, int fd, const WireCall *call)
{
    for (guint i = 0; i < call->definitions->len; i++) {
        HaNeeds *needs = ha_needs_new();
        needs->hash = g_strdup(((const WireDefinition *)call->definitions->pdata[i])->hash);
        needs->name = g_strdup("new");
        ha_view_put_needs(played->view, needs);
    }
    *(call->keep ? &played->n_kept : &played->n_stored) += call->definitions->len;
    cli_server_send_answer(fd, HA_ANSWER_OK, "kept");
}

static void play(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Played *played = data;
    g_autoptr(GBytes) xml = g_bytes_new_static(XML, sizeof XML - 1);
    g_autofree char *hash = g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, xml);
    g_autoptr(HaManifest) exported = ha_apply_export(played->view->config);
    if (call->kind == HACTL__CALL_KIND__CALL_PLAN)
        play_plan(played, fd, call->request);
    else if (call->kind == HACTL__CALL_KIND__CALL_VIEW && played->shown)
        cli_server_send_view(fd, played->shown, TRUE);
    else if (call->kind == HACTL__CALL_KIND__CALL_STORE)
        play_store(played, fd, call);
    else if (call->kind == HACTL__CALL_KIND__CALL_EXPORT)
        send_frame(fd, wire_manifest_build(exported));
    else if (call->kind == HACTL__CALL_KIND__CALL_DEFINITION)
        send_frame(fd, wire_definition_build(hash, xml));
    else
        cli_server_send_answer(fd, played->answer, "nothing was written");
    played->n_requests += call->kind == HACTL__CALL_KIND__CALL_REQUEST;
}

static char *file_in(CliServer *server, const char *name, const char *text)
{
    char *path = g_build_filename(cli_server_dir(server), name, NULL);
    assert_true(!text || g_file_set_contents(path, text, -1, NULL));
    return path;
}

static const char manifest_of_two[] = "version: 1\n"
                                      "groups: {db: {tier: 1}}\n"
                                      "vms:\n"
                                      "  vm1: {group: db}\n"
                                      "  new: {group: db, definition: \"<domain><name>new</name></domain>\"}\n";

static void applied_in_one_request(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", manifest_of_two);
    g_auto(Run) run = HACTL(server, "apply", "-f", path);
    assert_string_equal(run.err, "");
    assert_string_equal(run.out, "+ groups.db: tier from 3 to 1\n"
                                 "+ vms.new: to group db, will be started\n"
                                 "~ vms.vm1: group default -> db\n"
                                 "  vms.vm2: not in the manifest\n"
                                 "  groups.default: in use\n"
                                 "3 changes written; run 'hactl status' to see the VMs start\n");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(played.n_kept, 1);
    assert_int_equal(played.n_requests, 1);
    g_unlink(path);
}

static void a_dry_run_and_a_diff_write_nothing(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", manifest_of_two);
    g_auto(Run) dry = HACTL(server, "apply", "-f", path, "--dry-run");
    assert_int_equal(dry.exit, CLI_EXIT_DONE);
    assert_non_null(strstr(dry.out, "3 changes; nothing was written\n"));
    g_auto(Run) diff = HACTL(server, "diff", "--file", path, "--json");
    assert_int_equal(diff.exit, CLI_EXIT_DIFFERENT);
    g_autofree char *wrong = cli_schema_check("apply.json", diff.out);
    assert_null(wrong);
    assert_int_equal(played.n_requests, 0);
    assert_int_equal(played.n_kept, 0);
    assert_int_equal(played.n_stored, 1);
    g_unlink(path);
}

static void an_export_is_the_same(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_auto(Run) run = HACTL(server, "export");
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_true(g_str_has_prefix(run.out, "version: 1\ngroups:\n  default: {}\nvms:\n  vm1:\n    group: default\n"));
    g_autofree char *path = file_in(server, "c.yaml", run.out);
    g_auto(Run) diff = HACTL(server, "diff", "-f", path);
    assert_string_equal(diff.out, "");
    assert_int_equal(diff.exit, CLI_EXIT_DONE);
    g_auto(Run) again = HACTL(server, "apply", "-f", path);
    assert_string_equal(again.out, "nothing to change\n");
    assert_int_equal(played.n_requests, 0);
    g_unlink(path);
}

static void definitions_are_root_s_alone(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *dir = file_in(server, "xml", NULL);
    g_auto(Run) run = HACTL(server, "export", "--definitions", dir);
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    for (guint i = 1; i <= 2; i++) {
        GStatBuf status;
        g_autofree char *path = g_strdup_printf("%s/vm%u.xml", dir, i);
        assert_int_equal(g_stat(path, &status), 0);
        assert_int_equal(status.st_mode & 07777, 0600);
        assert_non_null(strstr(run.out, path));
        g_unlink(path);
    }
    g_rmdir(dir);
}

/* Each problem on a line of its own, then the error. */
static void problems_of_the_file(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", "version: 1\ngroup: {}\nvms: {vm1: {runing: yes}}\n");
    g_auto(Run) run = HACTL(server, "apply", "-f", path);
    g_autofree char *expected = g_strdup_printf("%s:2:1: the manifest: unknown key \"group\"; did you mean groups?\n"
                                                "%s:3:13: VM vm1: unknown key \"runing\"; did you mean running?\n"
                                                "hactl: apply: %s has 2 problems; nothing was changed\n",
        path, path, path);
    assert_string_equal(run.err, expected);
    assert_int_equal(run.exit, CLI_EXIT_REFUSED);
    assert_int_equal(played.n_requests, 0);
    g_unlink(path);
}

/* What only hactld can see has its place in the file too. */
static void refusals_of_the_cluster(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", "version: 1\nvms:\n  vm1: {running: no}\n  vm9: {}\n");
    g_auto(Run) run = HACTL(server, "apply", "-f", path);
    g_autofree char *first = g_strdup_printf("%s:3:3: vms.vm1: is running, but the manifest lists it as stopped; ", path);
    g_autofree char *second = g_strdup_printf("\n%s:4:3: vms.vm9: is new and has no definition; ", path);
    assert_true(g_str_has_prefix(run.err, first));
    assert_non_null(strstr(run.err, second));
    assert_non_null(strstr(run.err, "\nhactl: apply: 2 problems prevent applying the manifest; nothing was changed\n"));
    assert_int_equal(run.exit, CLI_EXIT_REFUSED);
    assert_int_equal(played.n_requests, 0);
    g_unlink(path);
}

static void the_leader_has_the_last_word(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    played.answer = HA_ANSWER_REFUSED;
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", "version: 1\ngroups: {db: {tier: 1}}\n");
    g_auto(Run) run = HACTL(server, "apply", "-f", path);
    run_assert_error(&run, CLI_EXIT_REFUSED, "nothing was written");
    g_auto(Run) usage = HACTL(server, "apply");
    run_assert_error(&usage, CLI_EXIT_USAGE, "-f FILE");
    g_unlink(path);
}

/* Returns: a run whose standard input is a terminal on which @typed has been entered. */
static Run prune_on_terminal(CliServer *server, const char *path, const char *typed, const char *option)
{
    int master = -1, terminal = -1;
    assert_int_equal(openpty(&master, &terminal, NULL, NULL, NULL), 0);
    assert_int_equal(write(master, typed, strlen(typed)), strlen(typed));
    g_autoptr(GSubprocessLauncher) launcher =
        g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE);
    g_subprocess_launcher_setenv(launcher, "HACTL_SOCKET", cli_server_path(server), TRUE);
    g_subprocess_launcher_take_stdin_fd(launcher, terminal);
    g_autoptr(GSubprocess) child =
        g_subprocess_launcher_spawn(launcher, NULL, HACTL_PROGRAM, "apply", "--prune", "-f", path, option, NULL);
    assert_non_null(child);
    Run run = run_finish(child);
    close(master);
    return run;
}

static void prune_asks_on_a_terminal(void **state)
{
    static const struct {
        const char *vms, *typed, *option, *said;
        gboolean stopped_meanwhile;
        int exit;
        guint n_requests;
    } rows[] = {
        {"vm1: {}, vm3: {}", "vm2\n", NULL, "removes 1 VM from the cluster: vm2", FALSE, CLI_EXIT_DONE, 1},
        {"vm1: {}, vm3: {}", "y\n", NULL, "use --yes", FALSE, CLI_EXIT_REFUSED, 0},
        {"vm1: {}", "2\n", NULL, "vm2, vm3", FALSE, CLI_EXIT_DONE, 1},
        {"vm1: {}", "vm2\n", NULL, "number of VMs", FALSE, CLI_EXIT_REFUSED, 0},
        {"vm1: {}", "\n", "--yes", "", FALSE, CLI_EXIT_DONE, 1},
        {"vm1: {}", "\n", "--dry-run", "", FALSE, CLI_EXIT_DONE, 0},
        {"vm1: {}, vm3: {}", "vm2\n", NULL, "vm4 would now be removed too", TRUE, CLI_EXIT_REFUSED, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Played) played;
        played_init(&played);
        fixture_add(played.view, "vm3", NULL, 512)->wanted_running = FALSE;
        played.adds_vm4 = rows[i].stopped_meanwhile;
        g_autoptr(CliServer) server = cli_server_new(play, &played);
        g_autofree char *yaml = g_strdup_printf("version: 1\nvms: {%s}\n", rows[i].vms);
        g_autofree char *path = file_in(server, "c.yaml", yaml);
        g_auto(Run) run = prune_on_terminal(server, path, rows[i].typed, rows[i].option);
        if (run.exit != rows[i].exit || played.n_requests != rows[i].n_requests || !strstr(run.err, rows[i].said))
            fail_msg("row %" G_GSIZE_FORMAT ": %d, %s", i, run.exit, run.err);
        g_unlink(path);
    }
}

static void a_script_prunes_without_a_question(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", "version: 1\nvms: {vm1: {}}\n");
    g_auto(Run) run = HACTL(server, "apply", "--prune", "-f", path);
    assert_int_equal(run.exit, CLI_EXIT_DONE);
    assert_int_equal(played.n_requests, 1);
    g_unlink(path);
}

static void an_older_leader_gets_no_manifest_without_vms(void **state)
{
    g_auto(Played) played;
    played_init(&played);
    g_ptr_array_add(played.view->config->groups, ha_group_new("idle"));
    g_auto(Film) film;
    film_init(&film);
    played.shown = film.cluster;
    g_autoptr(CliServer) server = cli_server_new(play, &played);
    g_autofree char *path = file_in(server, "c.yaml", "version: 1\n");
    g_auto(Run) run = HACTL(server, "apply", "--prune", "-f", path);
    run_assert_error(&run, CLI_EXIT_REFUSED, "would remove all stopped VMs");
    assert_int_equal(played.n_requests, 0);
    g_unlink(path);
}

/* Does the string @text match one of the patterns in @schema's anyOf? */
static gboolean schema_takes(JsonObject *definitions, JsonObject *schema, const char *text)
{
    if (json_object_has_member(schema, "$ref")) {
        const char *name = strrchr(json_object_get_string_member(schema, "$ref"), '/') + 1;
        return schema_takes(definitions, json_object_get_object_member(definitions, name), text);
    }
    if (json_object_has_member(schema, "pattern"))
        return g_regex_match_simple(json_object_get_string_member(schema, "pattern"), text, 0, 0);
    JsonArray *forms = json_object_has_member(schema, "anyOf") ? json_object_get_array_member(schema, "anyOf") : NULL;
    for (guint i = 0; forms && i < json_array_get_length(forms); i++)
        if (schema_takes(definitions, json_array_get_object_element(forms, i), text))
            return TRUE;
    return FALSE;
}

/* A schema cannot check the range of a number that has a unit. */
static void check_spellings(JsonObject *definitions, JsonObject *schema, const HaField *field)
{
    static const char *const samples[] = {"0", "1", "90", "1.5", "5m", "5 Min", "1h30m", "1h30", "0.5s", "5x", "2G",
        "1Gbit", "200 MiB/s", "Yes", "OFF", "true", "n", "maybe", "Apart", "HARD", "Stay_Off", "never", "None", ""};
    HaField unbounded = *field;
    unbounded.offset = unbounded.min = 0;
    unbounded.max = G_MAXUINT32;
    for (gsize i = 0; i < G_N_ELEMENTS(samples); i++) {
        guint64 member = 0;
        gboolean taken = ha_field_typed_set(&unbounded, &member, samples[i]);
        if (taken != schema_takes(definitions, schema, samples[i]))
            fail_msg("%s: \"%s\" is %s, but not by the schema", field->key, samples[i], taken ? "taken" : "refused");
    }
}

/* docs/schema/manifest.json knows exactly the keys, bounds, words and spellings that the reader takes. */
static void check_schema(JsonObject *definitions, JsonObject *properties, const HaField *fields)
{
    guint n = 0;
    for (const HaField *field = fields; field->key; field++, n++) {
        JsonObject *one = json_object_get_object_member(properties, field->key);
        assert_non_null(one);
        if (!ha_field_is_number(field))
            continue;
        check_spellings(definitions, one, field);
        JsonObject *plain = json_array_get_object_element(json_object_get_array_member(one, "anyOf"), 0);
        if (field->type == HA_FIELD_NUMBER) {
            assert_int_equal(json_object_get_int_member(plain, "minimum"), field->min);
            assert_int_equal(json_object_get_int_member(plain, "maximum"), field->max);
        }
        for (guint i = 0; i < field->end; i++)
            assert_string_equal(
                json_array_get_string_element(json_object_get_array_member(plain, "enum"), i), field->word(i));
    }
    assert_int_equal(json_object_get_size(properties), n);
}

static void the_schema_is_the_reader_s(void **state)
{
    g_autoptr(JsonParser) parser = json_parser_new();
    assert_true(json_parser_load_from_file(parser, HA_SOURCE_DIR "/docs/schema/manifest.json", NULL));
    JsonObject *root = json_node_get_object(json_parser_get_root(parser));
    JsonObject *sections = json_object_get_object_member(root, "properties");
    JsonObject *definitions = json_object_get_object_member(root, "$defs");
    const struct {
        const char *section;
        const HaField *fields;
    } rows[] = {{"migration_policies", ha_policy_fields}, {"groups", ha_group_fields}, {"health", ha_grading_fields}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        JsonObject *section = json_object_get_object_member(sections, rows[i].section);
        JsonObject *item = json_object_get_object_member(section, "additionalProperties");
        check_schema(definitions, json_object_get_object_member(item, "properties"), rows[i].fields);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(applied_in_one_request),
        cmocka_unit_test(a_dry_run_and_a_diff_write_nothing),
        cmocka_unit_test(an_export_is_the_same),
        cmocka_unit_test(definitions_are_root_s_alone),
        cmocka_unit_test(problems_of_the_file),
        cmocka_unit_test(refusals_of_the_cluster),
        cmocka_unit_test(the_leader_has_the_last_word),
        cmocka_unit_test(prune_asks_on_a_terminal),
        cmocka_unit_test(a_script_prunes_without_a_question),
        cmocka_unit_test(an_older_leader_gets_no_manifest_without_vms),
        cmocka_unit_test(the_schema_is_the_reader_s),
    };
    g_setenv("HACTL_LIBVIRT_URI", "test:///default", TRUE);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
