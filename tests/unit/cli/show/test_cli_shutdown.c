/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactl shows of `hactl shutdown`, from a real core's view. */
#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/ops/setup/cli_archive.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/show/cli_shutdown.h"
#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/requests/ha_shutdown_request.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_frame.h"
#include "tests/unit/support/cli_schema.h"
#include "tests/unit/support/core_bench.h"

/* vm1 and vm2 still run, and are parked. @hosts: so many of the three have this version. */
static WireResult *view_of_shutdown(guint hosts)
{
    Bench bench = bench_leading();
    HaConfig *config = bench.world->config;
    for (guint i = 1; i <= hosts; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(fixture_report(bench.world, node)->facts, ha_fact_new(HA_SHUTDOWN_FACT, "", "one", 0));
        give_report(&bench, node);
    }
    for (guint i = 0; i < config->vms->len; i++) {
        HaConfigVm *vm = config->vms->pdata[i];
        vm->parked = g_strdup(HA_SHUTDOWN_PARKED);
        vm->wanted_running = FALSE;
    }
    ha_config_add_setting(config->properties, HA_SHUTDOWN_PROPERTY, "stopping since=1 until=301 host=node1:one");
    give_config(&bench);
    g_autoptr(GBytes) frame = wire_view_build(bench.core, NULL, 1, ha_core_view(bench.core)->now_ms, TRUE);
    bench_free(&bench);
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    g_autoptr(GError) error = NULL;
    WireResult *result = wire_result_decode(data + WIRE_FRAME_HEADER_BYTES, len - WIRE_FRAME_HEADER_BYTES, &error);
    g_assert_no_error(error);
    return result;
}

static void status_says_how_far_it_is_and_blames_no_vm(void **state G_GNUC_UNUSED)
{
    g_autoptr(WireResult) result = view_of_shutdown(3);
    g_autoptr(GPtrArray) problems = cli_problem_list(result->view);
    guint told = 0;
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        assert_false(g_str_has_prefix(problem->subject, "vm"));
        assert_string_not_equal(problem->id, "halted");
        if (strcmp(problem->id, "shutdown") != 0)
            continue;
        assert_string_equal(problem->text, "the cluster is shutting down, stopping tier 3 (step 1 of 1): vm1, vm2");
        assert_non_null(strstr(problem->remedy, "hactl shutdown --cancel"));
        told++;
    }
    assert_int_equal(told, 1);
}

static void the_plan_obeys_its_schema(void **state G_GNUC_UNUSED)
{
    g_autoptr(WireResult) result = view_of_shutdown(3);
    g_autoptr(CliShutdown) plan = cli_shutdown_new(result->view, 300);
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "state", "planned");
    cli_json_text(json, "message", "");
    cli_shutdown_json(json, plan);
    json_builder_end_object(json);
    g_autofree char *text = cli_json_take(json, FALSE);
    assert_null(cli_schema_check("shutdown.json", text));
    assert_non_null(strstr(text, "[{\"tier\":3,\"off_within_s\":225,\"vms\":[\"vm1\",\"vm2\"]}]"));
    assert_int_equal(plan->hosts->len, 3);
}

static void an_older_host_is_named_before_anything_is_asked(void **state G_GNUC_UNUSED)
{
    g_autoptr(WireResult) result = view_of_shutdown(2);
    g_autoptr(GError) error = NULL;
    assert_false(cli_shutdown_check(result->view, &error));
    assert_int_equal(cli_error_exit(error), CLI_EXIT_REFUSED);
    assert_true(g_str_has_prefix(error->message, "node3 runs an older version"));
}

static void a_host_that_joined_too_late_is_told(void **state G_GNUC_UNUSED)
{
    Hactl__View view = HACTL__VIEW__INIT;
    view.self = (char *)"node1";
    view.shutdown = (char *)"powering-off since=1 until=301 host=node1:0123abcd host=node2:-";
    assert_true(cli_shutdown_check_answer(&view, "0123abcd-77", HA_SHUTDOWN_ALREADY, NULL));
    assert_true(cli_shutdown_check_answer(&view, "ffffffff-77", "the cluster is shutting down", NULL)); /* anew */
    g_autoptr(GError) error = NULL;
    assert_false(cli_shutdown_check_answer(&view, "ffffffff-77", HA_SHUTDOWN_ALREADY, &error));
    assert_int_equal(cli_error_exit(error), CLI_EXIT_REFUSED);
    view.self = (char *)"node3";
    assert_false(cli_shutdown_check_answer(&view, "ffffffff-77", HA_SHUTDOWN_ALREADY, NULL));
    view.shutdown = (char *)"stopping since=1 until=301 host=node1:0123abcd"; /* the leader still adds hosts */
    assert_true(cli_shutdown_check_answer(&view, "ffffffff-77", HA_SHUTDOWN_ALREADY, NULL));
}

/* node1 runs sbd, node2 has no hactld, node3 is offline. Returns: (transfer full) the warnings, one on each line. */
static char *warnings_with_sbd(const char *disk)
{
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fact_free);
    ha_sbd_fill(&(HaSbd){.ring.token_ms = 3000, .runs = TRUE, .timeout_s = 10, .disk = disk}, facts);
    ha_facts_sort(facts);
    g_autofree Hactl__Fact *sent = g_new(Hactl__Fact, facts->len);
    g_autoptr(GPtrArray) list = g_ptr_array_new();
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        hactl__fact__init(&sent[i]);
        sent[i].id = fact->id;
        sent[i].subject = fact->subject;
        sent[i].text = fact->text;
        sent[i].value = fact->value;
        g_ptr_array_add(list, &sent[i]);
    }
    Hactl__ViewNode one = {.node = (char *)"node1", .state = HA_NODE_ONLINE, .agent = TRUE, .shuts_down = TRUE};
    Hactl__ViewNode two = {.node = (char *)"node2", .state = HA_NODE_ONLINE};
    Hactl__ViewNode three = {.node = (char *)"node3", .state = HA_NODE_OFFLINE};
    one.n_sbd = list->len;
    one.sbd = (Hactl__Fact **)list->pdata;
    Hactl__View view = {.n_nodes = 3, .nodes = (Hactl__ViewNode *[]){&one, &two, &three}};
    g_autoptr(CliShutdown) plan = cli_shutdown_new(&view, 300);
    g_ptr_array_add(plan->warnings, NULL);
    return g_strjoinv("\n", (char **)plan->warnings->pdata);
}

static void resets_and_offline_hosts_are_warned_about(void **state G_GNUC_UNUSED)
{
    g_autofree char *diskless = warnings_with_sbd(NULL), *with_disk = warnings_with_sbd("/dev/sdz");
    assert_non_null(strstr(diskless, "sbd will reset it"));
    assert_non_null(strstr(diskless, "keep the switches"));
    assert_null(strstr(with_disk, "sbd"));
    assert_non_null(strstr(with_disk, "node3 is offline"));
}

#define PAIR(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define CIB(properties, resources)                                                                                     \
    "<cib><configuration><crm_config><cluster_property_set id='s'>" properties                                         \
    "</cluster_property_set></crm_config><nodes/><resources>" resources "</resources></configuration></cib>"
#define PARKED_VM                                                                                                      \
    "<primitive id='vm1'><instance_attributes id='i'>" PAIR(                                                           \
        "definition", "ab") "</instance_attributes><meta_attributes id='m'>" PAIR("target-role", "Stopped")            \
        PAIR("hactl-parked", ":shutdown") "</meta_attributes></primitive>"
#define SUSPENDED PAIR("maintenance-mode", "true") PAIR("startup-fencing", "false")

static void a_restore_brings_back_no_shutdown(void **state G_GNUC_UNUSED)
{
    const char *saved = CIB(PAIR("hactl-shutdown", "waiting maintenance unfenced") SUSPENDED, PARKED_VM);
    g_autofree char *started = cli_archive_configuration(saved, CIB("", ""), FALSE, NULL);
    assert_null(strstr(started, "hactl-shutdown"));
    assert_null(strstr(started, "maintenance-mode"));
    assert_null(strstr(started, "startup-fencing"));
    assert_non_null(strstr(started, "hactl-parked"));
    g_autofree char *stopped = cli_archive_configuration(saved, CIB("", ""), TRUE, NULL);
    assert_null(strstr(stopped, "hactl-parked"));

    saved = CIB(PAIR("hactl-shutdown", "stopping") SUSPENDED, ""); /* the admin had set both */
    g_autofree char *admins = cli_archive_configuration(saved, CIB("", ""), FALSE, NULL);
    assert_non_null(strstr(admins, "maintenance-mode"));
    assert_non_null(strstr(admins, "startup-fencing"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(status_says_how_far_it_is_and_blames_no_vm),
        cmocka_unit_test(the_plan_obeys_its_schema),
        cmocka_unit_test(an_older_host_is_named_before_anything_is_asked),
        cmocka_unit_test(a_host_that_joined_too_late_is_told),
        cmocka_unit_test(resets_and_offline_hosts_are_warned_about),
        cmocka_unit_test(a_restore_brings_back_no_shutdown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
