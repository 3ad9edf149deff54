/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactl shows of `hactl shutdown`, from a real core's view. */
#include <string.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/show/cli_shutdown.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_frame.h"
#include "tests/unit/cli/cli_schema.h"
#include "tests/unit/core_bench.h"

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
    g_autoptr(GBytes) frame = wire_view_build(bench.core, 1, TRUE);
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(status_says_how_far_it_is_and_blames_no_vm),
        cmocka_unit_test(the_plan_obeys_its_schema),
        cmocka_unit_test(an_older_host_is_named_before_anything_is_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
