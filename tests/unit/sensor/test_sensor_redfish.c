/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The BMC by Redfish. The test's curl answers from files, to whoever has the password. */
#include "tests/unit/support/sensor_bench.h"

/* A file "NAME.status" has the status that the BMC answers with instead. */
static const char curl[] =
    "#!/bin/sh\n"
    "read -r user\n"
    "[ \"$user\" = 'user = \"admin:ge\\\"heim\"' ] || { printf x >>\"$BENCH/logins\"; printf '\\n401'; exit; }\n"
    "[ -e \"$BENCH/untrusted\" ] && { echo 'curl: (60) SSL certificate problem' >&2; exit 60; }\n"
    "while [ \"$1\" != --url ]; do shift; done\n"
    "echo \"$2\" >>\"$BENCH/asked\"\n"
    "file=$BENCH/redfish/$(echo \"${2#https://bmc:8443/redfish/v1/}\" | tr / _)\n"
    "[ -e \"$file.status\" ] && { printf '<html>\\n%s' \"$(cat \"$file.status\")\"; exit; }\n"
    "[ -e \"$file\" ] || { printf '{}\\n404'; exit; }\n"
    "cat \"$file\"; printf '\\n200'\n";

#define LINK(path) "{\"@odata.id\":\"/redfish/v1/" path "\"}"
#define STATUS(health, below)                                                                                          \
    "\"Status\":{\"State\":\"Enabled\",\"Health\":\"" health "\",\"HealthRollup\":\"" below "\"}"
#define SYSTEM(health, below)                                                                                          \
    "{\"@odata.type\":\"#ComputerSystem.v1_5_0.ComputerSystem\",\"Id\":\"1\",\"Name\":\"System\"," STATUS(             \
        health, below) ",\"Memory\":" LINK("Systems/1/Memory") ",\"Storage\":" LINK("Systems/1/Storage") "}"
#define CHASSIS(health, below)                                                                                         \
    "{\"@odata.type\":\"#Chassis.v1_5_0.Chassis\",\"Id\":\"1\",\"Name\":\"Chassis\"," STATUS(                          \
        health, below) ",\"Thermal\":" LINK("Chassis/1/Thermal") "}"
#define MODULE(id, health)                                                                                             \
    "{\"@odata.type\":\"#Memory.v1_5_0.Memory\",\"Id\":\"" id "\",\"Name\":\"DIMM " id                                 \
    "\",\"Status\":{\"State\":\"Enabled\",\"Health\":\"" health "\"}}"

static HaFenceAccess bmc = {.address = (char *)"bmc",
    .port = (char *)"8443",
    .user = (char *)"admin",
    .password = (char *)"ge\"heim",
    .redfish = TRUE};

static SensorBench redfish_bench(void)
{
    SensorBench bench = sensor_bench_new();
    g_autofree char *path = g_strdup_printf("%s/bin:/usr/bin:/bin", bench.root);
    g_autofree char *full = g_strconcat(bench.root, "/bin/curl", NULL);
    g_setenv("PATH", path, TRUE);
    g_setenv("BENCH", bench.root, TRUE);
    put(&bench, "/bin/curl", curl);
    assert_int_equal(g_chmod(full, 0755), 0);
    put(&bench, "/redfish/Systems", "{\"Members\":[" LINK("Systems/1") "]}");
    put(&bench, "/redfish/Chassis", "{\"Members\":[" LINK("Chassis/1") "]}");
    put(&bench, "/redfish/Systems_1", SYSTEM("OK", "OK"));
    put(&bench, "/redfish/Chassis_1", CHASSIS("OK", "OK"));
    return bench;
}

static gboolean was_asked(const SensorBench *bench, const char *path)
{
    g_autofree char *file = g_strconcat(bench->root, "/asked", NULL), *asked = NULL;
    return g_file_get_contents(file, &asked, NULL, NULL) && strstr(asked, path);
}

static void parts_are_asked_only_where_something_is_wrong(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok");
    assert_true(was_asked(&bench, "/redfish/v1/Chassis/1"));
    assert_false(was_asked(&bench, "Memory"));

    put(&bench, "/redfish/Systems_1_Memory",
        "{\"Members\":[" LINK("Systems/1/Memory/A1") "," LINK("Systems/1/Memory/B1") "]}");
    put(&bench, "/redfish/Systems_1_Memory_A1", MODULE("A1", "OK"));
    put(&bench, "/redfish/Systems_1_Memory_B1", MODULE("B1", "Critical"));
    put(&bench, "/redfish/Systems_1", SYSTEM("OK", "Critical")); /* its storage is not there: 404 */
    await(&bench, "redfish ok; memory DIMM B1 degraded");
    sensor_bench_free(&bench);
}

static void a_sum_counts_where_no_part_says_more(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    put(&bench, "/redfish/Chassis_1", CHASSIS("Warning", "Warning"));
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok; hardware Chassis watch");
    sensor_bench_free(&bench);
}

static void a_bmc_that_refuses_or_talks_nonsense_changes_nothing(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    HaFenceAccess wrong = bmc;
    wrong.password = (char *)"x";
    put(&bench, "/redfish/Chassis_1", CHASSIS("Warning", "Warning"));
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok; hardware Chassis watch");
    sn_sensors_set_bmc(bench.sensors, &wrong);
    await(&bench, "redfish broken; hardware Chassis watch");
    sn_sensors_set_bmc(bench.sensors, &bmc);
    put(&bench, "/redfish/Chassis_1", CHASSIS("OK", "OK"));
    await(&bench, "redfish ok");
    put(&bench, "/redfish/Systems", "<html>busy</html>");
    await(&bench, "redfish broken");
    sensor_bench_free(&bench);
}

/* The next looks, until the sensor gives this reason. */
static void await_reason(const SensorBench *bench, const char *wanted)
{
    gint64 until_us = g_get_monotonic_time() + PATIENCE_S * G_USEC_PER_SEC;
    for (;;) {
        g_autoptr(HaReport) report = report_of(bench);
        const char *reason = ((const HaReportSensor *)report->sensors->pdata[0])->reason;
        if (reason && strstr(reason, wanted))
            return;
        if (g_get_monotonic_time() > until_us)
            fail_msg("waited for \"%s\", it is \"%s\"", wanted, reason ? reason : "");
        g_main_context_iteration(NULL, TRUE);
    }
}

/* Busy, locked out, out of order: what the others tell is heard, what this one told stands. */
static void a_part_that_is_refused_ends_no_alert(void **state)
{
    static const struct {
        const char *status, *reason;
    } answers[] = {{"401", "rejects the user"}, {"403", "does not allow"}, {"429", "(HTTP 429)"}, {"503", "(HTTP 503)"},
        {"500", "bmc returned HTTP 500 for /redfish/v1/Systems/1"}};
    (void)state;
    SensorBench bench = redfish_bench();
    put(&bench, "/redfish/Systems_1_Memory", "{\"Members\":[" LINK("Systems/1/Memory/B1") "]}");
    put(&bench, "/redfish/Systems_1_Memory_B1", MODULE("B1", "Critical"));
    put(&bench, "/redfish/Systems_1", SYSTEM("OK", "Critical"));
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok; memory DIMM B1 degraded");
    for (gsize i = 0; i < G_N_ELEMENTS(answers); i++) {
        put(&bench, "/redfish/Systems_1.status", answers[i].status);
        await_reason(&bench, answers[i].reason);
        await(&bench, "redfish broken; memory DIMM B1 degraded");
    }
    put(&bench, "/redfish/Chassis_1", CHASSIS("Warning", "Warning"));
    put(&bench, "/redfish/Chassis_1_Thermal",
        "{\"@odata.type\":\"#Thermal.v1_5_0.Thermal\",\"Fans\":[{\"Name\":\"Fan 3\",\"MemberId\":\"3\",\"Status\":{"
        "\"State\":\"Enabled\",\"Health\":\"Critical\"}}]}");
    await(&bench, "redfish broken; memory DIMM B1 degraded; fan 3 degraded");
    sensor_bench_free(&bench);
}

static void a_list_of_several_pages_is_read_whole(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    put(&bench, "/redfish/Systems_1_Memory",
        "{\"Members\":[" LINK(
            "Systems/1/Memory/A1") "],\"Members@odata.nextLink\":\"/redfish/v1/Systems/1/Memory?$skip=1\"}");
    put(&bench, "/redfish/Systems_1_Memory?$skip=1", "{\"Members\":[" LINK("Systems/1/Memory/B1") "]}");
    put(&bench, "/redfish/Systems_1_Memory_A1", MODULE("A1", "OK"));
    put(&bench, "/redfish/Systems_1_Memory_B1", MODULE("B1", "Critical"));
    put(&bench, "/redfish/Systems_1", SYSTEM("OK", "Critical"));
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok; memory DIMM B1 degraded");
    sensor_bench_free(&bench);
}

static void an_untrusted_certificate_names_the_setting(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    put(&bench, "/untrusted", "");
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish broken");
    await_reason(&bench, "set ssl_insecure=1 on the host's fence device");
    sensor_bench_free(&bench);
}

static void a_host_that_is_fenced_by_ipmi_has_none(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    HaFenceAccess ipmi = bmc;
    ipmi.redfish = FALSE;
    watch(&bench, SN_REDFISH);
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok");
    sn_sensors_set_bmc(bench.sensors, &ipmi);
    await(&bench, "");
    sensor_bench_free(&bench);
}

static void a_rejected_login_is_not_repeated(void **state)
{
    (void)state;
    SensorBench bench = redfish_bench();
    HaFenceAccess wrong = bmc;
    wrong.password = (char *)"x";
    for (guint starts = 0; starts < 2; starts++) {
        sn_sensors_free(bench.sensors);
        watch(&bench, SN_REDFISH);
        sn_sensors_set_bmc(bench.sensors, &wrong);
        await(&bench, "redfish broken");
        await_reason(&bench, "'hactl fence check'");
        assert_int_equal(failed_logins(&bench), 1);
    }
    sn_sensors_set_bmc(bench.sensors, &bmc);
    await(&bench, "redfish ok");
    sensor_bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parts_are_asked_only_where_something_is_wrong),
        cmocka_unit_test(a_sum_counts_where_no_part_says_more),
        cmocka_unit_test(a_bmc_that_refuses_or_talks_nonsense_changes_nothing),
        cmocka_unit_test(a_part_that_is_refused_ends_no_alert),
        cmocka_unit_test(a_list_of_several_pages_is_read_whole),
        cmocka_unit_test(an_untrusted_certificate_names_the_setting),
        cmocka_unit_test(a_host_that_is_fenced_by_ipmi_has_none),
        cmocka_unit_test(a_rejected_login_is_not_repeated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
