/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sensors that run tools: the BMC's event log and sensors, disks. The tools are scripts that answer from files. */
#include "agent/sensor/sn_sel.h"
#include "tests/unit/support/sensor_bench.h"

/* Reads commands like `ipmitool exec`, or takes one as arguments. It refuses a wrong password; files of the test say
 * whether it hangs. */
static const char ipmitool[] =
    "#!/bin/sh\n"
    "[ \"$IPMITOOL_PASSWORD\" = fencing ] && [ ! -e \"$BENCH/unreachable\" ] || {\n"
    "    printf x >>\"$BENCH/logins\"\n"
    "    [ \"$1\" != -v ] || [ -e \"$BENCH/unreachable\" ] || echo '> RAKP 2 HMAC is invalid' >&2\n"
    "    echo 'Error: Unable to establish IPMI v2 / RMCP+ session' >&2; exit 1\n"
    "}\n"
    "[ \"$1\" != -v ] || exit 0\n"
    "answer() {\n"
    "    while [ -e \"$BENCH/hang\" ]; do sleep 0.1; done\n"
    "    case \"$*\" in\n"
    "    'sel info') echo \"Entries          : $(grep -c . \"$BENCH/sel\")\"\n"
    "        echo 'Last Add Time    : 12/18/2026 16:00:00'; echo \"Supported Cmds   : \" ;;\n"
    "    'sel elist') cat \"$BENCH/sel\" ;;\n"
    "    'sdr elist') cat \"$BENCH/sdr\" ;;\n"
    "    esac\n"
    "}\n"
    "while [ \"${1#-}\" != \"$1\" ]; do [ \"$1\" = -E ] && shift || shift 2; done\n"
    "if [ \"$1\" = exec ]; then while read -r line; do answer $line; done; else answer \"$@\"; "
    "fi\n";

static const char boot[] = "   1 | 12/01/2026 | 10:00:00 | Memory #0x03 | Uncorrectable ECC | Asserted\n";
static const char fault[] = "   2 | 12/18/2026 | 16:00:00 | Memory #0x03 | Uncorrectable ECC | Asserted\n";

static HaFenceAccess lan = {.address = (char *)"bmc", .user = (char *)"lab", .password = (char *)"fencing"};

static void install(SensorBench *bench, const char *name, const char *script)
{
    g_autofree char *path = g_strdup_printf("/bin/%s", name), *full = g_strconcat(bench->root, path, NULL);
    put(bench, path, script);
    assert_int_equal(g_chmod(full, 0755), 0);
}

static SensorBench tools_bench(void)
{
    SensorBench bench = sensor_bench_new();
    g_autofree char *path = g_strdup_printf("%s/bin:/usr/bin:/bin", bench.root);
    g_setenv("PATH", path, TRUE);
    g_setenv("BENCH", bench.root, TRUE);
    install(&bench, "ipmitool", ipmitool);
    put(&bench, "/sel", "");
    return bench;
}

static void a_new_record_is_seen_and_old_ones_are_not(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    put(&bench, "/sel", boot);
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok");
    g_autofree char *both = g_strconcat(boot, fault, NULL);
    put(&bench, "/sel", both);
    await(&bench, "ipmi-sel ok; memory failing");

    sn_sensors_free(bench.sensors); /* hactld is restarted: what was new then is still to be dealt with */
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok; memory failing");
    put(&bench, "/sel", ""); /* an admin clears the log */
    await(&bench, "ipmi-sel ok");
    sensor_bench_free(&bench);
}

/* The BMC looked away when the fault ended, or had no power itself: its log has no end of it. */
static void a_record_is_over_when_its_sensor_is_well(void **state)
{
    (void)state;
    static const char hot[] =
        "   1 | 12/18/2026 | 16:00:00 | Temperature CPU1 Temp | Upper Critical going high | Asserted\n"
        "   2 | 12/18/2026 | 16:00:00 | Power Supply PS1 | Power Supply AC lost | Asserted\n"
        "   3 | 12/18/2026 | 16:00:00 | Power Supply PS2 | Failure detected | Asserted\n";
    SensorBench bench = tools_bench();
    SnOptions options = {.root = bench.root, .state_dir = bench.root, .rejected_dir = bench.root, .quicker = 50};
    for (SnKind kind = 0; kind < SN_KINDS; kind++)
        options.off[kind] = kind != SN_IPMI_SEL && kind != SN_IPMI_SENSORS;
    put(&bench, "/event-log", "");
    put(&bench, "/sel", hot);
    put(&bench, "/sdr",
        "CPU1 Temp        | 01h | ucr |  3.1 | 99 degrees C\n"
        "PS1  | 02h | ok  | 10.1 | Presence detected, Power Supply AC lost\nPS2  | 03h | ok  | 10.2 | \n");
    bench.sensors = sn_sensors_new(&options, ignore_change, NULL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok ipmi-sensors ok; temperature CPU1 Temp degraded; power supply PS1 degraded; "
                  "power supply PS2 degraded; temperature CPU1 Temp degraded; power supply PS1 degraded");
    put(&bench, "/sdr",
        "CPU1 Temp        | 01h | ok  |  3.1 | 45 degrees C\n"
        "PS1  | 02h | ok  | 10.1 | 95 Watts, Presence detected\nPS2  | 03h | ok  | 10.2 | \n");
    await(&bench, "ipmi-sel ok ipmi-sensors ok; power supply PS2 degraded"); /* its bay is empty */
    sensor_bench_free(&bench);
}

static void a_bmc_that_refuses_or_hangs_changes_no_grade(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    HaFenceAccess wrong = lan;
    wrong.password = (char *)"guess";
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &wrong);
    await(&bench, "ipmi-sel broken");
    g_autoptr(HaReport) report = report_of(&bench);
    assert_non_null(strstr(((const HaReportSensor *)report->sensors->pdata[0])->reason, "rejected the password"));
    sn_sensors_free(bench.sensors);

    put(&bench, "/sel", boot);
    put(&bench, "/event-log", "");
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok; memory failing");
    put(&bench, "/hang", "");
    await(&bench, "ipmi-sel broken; memory failing");
    sensor_bench_free(&bench);
}

static void the_password_may_come_from_a_script(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    g_autofree char *script = g_strdup_printf("cat %s/secret", bench.root);
    HaFenceAccess access = lan;
    access.password = NULL;
    access.script = script;
    put(&bench, "/secret", "fencing\n");
    put(&bench, "/sdr",
        "Fan 1            | 01h | lcr |  29.1 | 0 RPM\nTemperature      | 02h | ok  |  7.1 | 30 degrees C\n");
    watch(&bench, SN_IPMI_SENSORS);
    sn_sensors_set_bmc(bench.sensors, &access);
    await(&bench, "ipmi-sensors ok; fan 1 degraded");
    sensor_bench_free(&bench);
}

static void a_bmc_that_reads_nothing_ends_no_alert(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    put(&bench, "/sdr",
        "Fan 1            | 01h | lcr |  29.1 | 0 RPM\nTemperature      | 02h | ok  |  7.1 | 30 degrees C\n");
    watch(&bench, SN_IPMI_SENSORS);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sensors ok; fan 1 degraded");
    put(&bench, "/sdr",
        "Fan 1            | 01h | ns  |  29.1 | No Reading\nTemperature      | 02h | ns  |  7.1 | Disabled\n");
    await(&bench, "ipmi-sensors broken; fan 1 degraded");
    put(&bench, "/sdr", "Unable to open SDR for reading\n");
    await(&bench, "ipmi-sensors broken; fan 1 degraded");
    put(&bench, "/sdr", "Fan 1            | 01h | ok  |  29.1 | 4000 RPM\n");
    await(&bench, "ipmi-sensors ok");
    sensor_bench_free(&bench);
}

static void a_disk_that_sleeps_says_what_it_said(void **state)
{
    (void)state;
    static const char smartctl[] = "#!/bin/sh\n"
                                   "case \"$*\" in\n"
                                   "*--scan*) echo '{\"devices\":[{\"name\":\"/dev/sda\",\"type\":\"sat\"}]}' ;;\n"
                                   "*) [ -e \"$BENCH/sleeps\" ] && exit 2\n"
                                   "    echo "
                                   "'{\"smartctl\":{\"exit_status\":8},\"device\":{\"name\":\"/dev/"
                                   "sda\"},\"smart_status\":{\"passed\":false}}'; exit 8 ;;\n"
                                   "esac\n";
    SensorBench bench = tools_bench();
    install(&bench, "smartctl", smartctl);
    watch(&bench, SN_SMART);
    await(&bench, "smartctl ok; disk /dev/sda degraded");
    put(&bench, "/sleeps", "");
    for (guint i = 0; i < 20; i++)
        g_main_context_iteration(NULL, FALSE);
    await(&bench, "smartctl ok; disk /dev/sda degraded");
    sensor_bench_free(&bench);
}

/* As smartctl does: a scan calls a SATA disk "scsi", and who says so, too, is told nothing of its health. */
static void sata_disks_and_those_behind_a_controller_are_read(void **state)
{
    (void)state;
    static const char smartctl[] =
        "#!/bin/sh\n"
        "say() { echo \"{\\\"smartctl\\\":{\\\"exit_status\\\":0},\\\"device\\\":{\\\"name\\\":\\\"$1\\\","
        "\\\"info_name\\\":\\\"$1 $2\\\"}$3}\"; }\n"
        "bad=',\"smart_status\":{\"passed\":false}'\n"
        "case \"$*\" in\n"
        "*--scan*) echo '{\"devices\":[{\"name\":\"/dev/sda\",\"type\":\"scsi\"},"
        "{\"name\":\"/dev/bus/0\",\"type\":\"megaraid,0\"},{\"name\":\"/dev/bus/0\",\"type\":\"megaraid,7\"}]}' ;;\n"
        "*'-d scsi'*) say /dev/sda '' '' ;;\n"
        "*'-d megaraid,7 /dev/bus/0') say /dev/bus/0 '[megaraid_disk_07] [SAT]' \"$bad\" ;;\n"
        "*'-d megaraid,0 /dev/bus/0') exit 2 ;;\n"
        "*) say /dev/sda '[SAT]' \"$bad\" ;;\n"
        "esac\n";
    SensorBench bench = tools_bench();
    install(&bench, "smartctl", smartctl);
    watch(&bench, SN_SMART);
    await(&bench, "smartctl ok; disk /dev/bus/0 megaraid_disk_07 degraded; disk /dev/sda degraded");
    sensor_bench_free(&bench);
}

/* As ipmitool prints it with LC_ALL=C and TZ=UTC0: 1.8.19, and 1.8.18. */
#define A "   1 | 12/22/26 | 08:44:48 UTC | Memory #0x03 | Uncorrectable ECC | Asserted\n"
#define A_18 "   1 | 12/22/2026 | 08:44:48 | Memory DIMM A1 | Uncorrectable ECC | Asserted\n"
#define B "   2 | OEM record e0 | 1800000000f60000010005001b\n"
#define C "   3 | Pre-Init  |0000000085| Memory #0x03 | Uncorrectable ECC | Asserted\n"
#define D "   4 | 12/22/26 | 09:00:00 UTC | Memory #0x03 | Uncorrectable ECC | Asserted\n"
#define KEYS "1 1797929088\n2 OEM record e0 1800000000f60000010005001b\n3 85\n"

static const struct {
    const char *what, *log, *keys, *since;
} places[] = {
    {"nothing new", A B C, KEYS, ""},
    {"a new record", A B C D, KEYS, D},
    {"it was empty at first", A B, "", A B},
    {"the known ones by another ipmitool", A_18 B C D, KEYS, D},
    {"it was cleared, and the numbers begin anew",
        "   1 | 12/23/26 | 08:44:48 UTC | Memory #0x03 | Uncorrectable ECC | Asserted\n", KEYS,
        "   1 | 12/23/26 | 08:44:48 UTC | Memory #0x03 | Uncorrectable ECC | Asserted\n"},
    {"an admin deleted the last that was known", A B D, KEYS, D},
};

static void which_records_count(void **state)
{
    (void)state;
    g_autofree char *keys = sn_sel_keys(A B C);
    assert_string_equal(keys, KEYS);
    for (gsize i = 0; i < G_N_ELEMENTS(places); i++) {
        g_autofree char *since = sn_sel_since(places[i].log, places[i].keys);
        if (strcmp(since, places[i].since) != 0)
            fail_msg("%s: \"%s\"", places[i].what, since);
    }
}

/* Version 0.3.0 kept the last record's text, in the time zone and language that hactld had then. */
static void the_place_of_0_3_0_still_holds(void **state)
{
    static const char *const lasts[] = {
        "   3 | 12/22/26 | 09:44:48 CET | Memory #0x03 | Uncorrectable ECC | Asserted",
        "   3 | 22.12.2026 | 09:44:48 CET | Memory #0x03 | Uncorrectable ECC | Asserted",
        "   3 | 12/22/2026 | 02:29:48 PM +0545 | Memory #0x03 | Uncorrectable ECC | Asserted",
        "   3 | 2026年12月22日 | 17時44分48秒 JST | Memory #0x03 | Uncorrectable ECC | Asserted",
        "   3 | 12/22/2026 | 08:44:48 | Memory #0x03 | Uncorrectable ECC | Asserted",
    };
    static const char log[] = "   2 | OEM record e0 | 18\n"
                              "   3 | 12/22/26 | 08:44:48 UTC | Memory #0x03 | Uncorrectable ECC | Asserted\n" D;
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(lasts); i++) {
        g_autofree char *keys = sn_sel_keys_until(log, lasts[i]), *since = sn_sel_since(log, keys);
        if (strcmp(since, D) != 0)
            fail_msg("%s: \"%s\"", lasts[i], since);
    }
    g_autofree char *cleared =
        sn_sel_keys_until(log, "   3 | 12/20/26 | 08:40:11 UTC | Memory #0x03 | Uncorrectable ECC | Asserted");
    assert_string_equal(cleared, "");
    g_autofree char *empty = sn_sel_keys_until(log, "");
    assert_string_equal(empty, "");
}

/* hactld 0.3.0 wrote "event-log"; it is restarted as this one, in another time zone. */
static void an_upgrade_makes_no_old_record_new(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    put(&bench, "/event-log", "   1 | 01.12.2026 | 11:00:00 CET | Memory #0x03 | Uncorrectable ECC | Asserted");
    put(&bench, "/sel", boot);
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok");
    g_autofree char *both = g_strconcat(boot, fault, NULL);
    put(&bench, "/sel", both);
    await(&bench, "ipmi-sel ok; memory failing");
    sensor_bench_free(&bench);
}

/* ipmitool's dates follow the language and the time zone of whoever calls it. */
static void ipmitool_speaks_one_language(void **state)
{
    static const char speaking[] = "#!/bin/sh\n"
                                   "while read -r line; do\n"
                                   "    [ \"$line\" = 'sel elist' ] && echo \" 1 | OEM record e0 | $LC_ALL $TZ\" && "
                                   "echo \"$LC_ALL $TZ\" >\"$BENCH/spoken\"\n"
                                   "    [ \"$line\" = 'sel info' ] && echo 'Entries : 1' && echo 'Supported Cmds : '\n"
                                   "done\n";
    (void)state;
    SensorBench bench = tools_bench();
    g_autofree char *path = g_strconcat(bench.root, "/spoken", NULL), *spoken = NULL;
    install(&bench, "ipmitool", speaking);
    g_setenv("LC_ALL", "de_DE.UTF-8", TRUE);
    g_setenv("TZ", "Europe/Berlin", TRUE);
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok");
    assert_true(g_file_get_contents(path, &spoken, NULL, NULL));
    assert_string_equal(spoken, "C UTC0\n");
    g_unsetenv("LC_ALL");
    g_unsetenv("TZ");
    sensor_bench_free(&bench);
}

static void a_log_that_cannot_be_understood_stays_broken(void **state)
{
    static const char odd[] = "   x | some | thing | that\n   y | no | record | is\n";
    (void)state;
    SensorBench bench = tools_bench();
    put(&bench, "/event-log", "");
    put(&bench, "/sel", boot);
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &lan);
    await(&bench, "ipmi-sel ok; memory failing");
    put(&bench, "/sel", odd);
    await(&bench, "ipmi-sel broken; memory failing");
    for (guint i = 0; i < 20; i++) /* further looks, at the same log */
        g_main_context_iteration(NULL, TRUE);
    await(&bench, "ipmi-sel broken; memory failing");
    g_autofree char *all =
        g_strconcat(odd, "   2 | OEM record e0 | 18\n   3 | Linux kernel panic: \xff\xfe\n", fault, NULL);
    put(&bench, "/sel", all);
    await(&bench, "ipmi-sel ok; memory failing; hardware Linux kernel panic watch");
    sensor_bench_free(&bench);
}

static void a_rejected_login_is_tried_once_by_all_sensors(void **state)
{
    (void)state;
    SensorBench bench = tools_bench();
    g_autofree char *script = g_strdup_printf("cat %s/secret", bench.root);
    HaFenceAccess access = {.address = lan.address, .user = lan.user, .script = script};
    put(&bench, "/secret", "guess\n");
    put(&bench, "/sdr", "Fan 1            | 01h | ok  |  29.1 | 4000 RPM\n");
    watch(&bench, SN_IPMI_SEL);
    sn_sensors_set_bmc(bench.sensors, &access);
    await(&bench, "ipmi-sel broken");
    sn_sensors_free(bench.sensors); /* hactld is restarted */
    watch(&bench, SN_IPMI_SENSORS);
    sn_sensors_set_bmc(bench.sensors, &access);
    await(&bench, "ipmi-sensors broken");
    assert_int_equal(failed_logins(&bench), 1);
    put(&bench, "/secret", "fencing\n");
    await(&bench, "ipmi-sensors ok");
    put(&bench, "/unreachable", "");
    await(&bench, "ipmi-sensors broken");
    g_autofree char *unreachable = g_strconcat(bench.root, "/unreachable", NULL);
    for (gint64 end_us = g_get_monotonic_time() + PATIENCE_S * G_USEC_PER_SEC; failed_logins(&bench) < 4;) {
        assert_true(g_get_monotonic_time() < end_us);
        g_main_context_iteration(NULL, TRUE);
    }
    assert_int_equal(g_unlink(unreachable), 0);
    await(&bench, "ipmi-sensors ok");
    sensor_bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(which_records_count),
        cmocka_unit_test(the_place_of_0_3_0_still_holds),
        cmocka_unit_test(an_upgrade_makes_no_old_record_new),
        cmocka_unit_test(ipmitool_speaks_one_language),
        cmocka_unit_test(a_log_that_cannot_be_understood_stays_broken),
        cmocka_unit_test(a_new_record_is_seen_and_old_ones_are_not),
        cmocka_unit_test(a_record_is_over_when_its_sensor_is_well),
        cmocka_unit_test(a_bmc_that_refuses_or_hangs_changes_no_grade),
        cmocka_unit_test(the_password_may_come_from_a_script),
        cmocka_unit_test(a_bmc_that_reads_nothing_ends_no_alert),
        cmocka_unit_test(a_disk_that_sleeps_says_what_it_said),
        cmocka_unit_test(sata_disks_and_those_behind_a_controller_are_read),
        cmocka_unit_test(a_rejected_login_is_tried_once_by_all_sensors),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
