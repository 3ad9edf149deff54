/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What management controllers say, in the words and dates of the tools that print it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "agent/health/hr_ipmi_events.h"
#include "agent/health/hr_read.h"

static const struct {
    const char *what, *source, *text;
    const char *verdict; /* the grade and the worst component that is at least watched */
} outputs[] = {
    {"a state that is good", "ipmi-sensors",
        "Fan1             | 30h | ok  |  7.1 | 5160 RPM\nFan Redundancy   | 75h | ok  |  7.1 | Fully Redundant\n"
        "ROMB Battery     | 11h | ok  |  7.1 | Predictive Failure Deasserted\n",
        "healthy"},
    {"a state whose name alone sounds bad", "ipmi-sensors", "MEM CPU2 FAIL    | 1Bh | ok  |  7.1 | State Asserted\n",
        "healthy"},
    {"one state of several", "ipmi-sensors",
        "Power Supply 1   | 06h | ok  | 10.1 | 0 Watts, Presence detected, Failure detected\n",
        "degraded power supply 1"},
    {"a supply whose input is wrong, which has a comma", "ipmi-sensors",
        "PS1 Status       | 06h | ok  | 10.1 | Presence detected, AC out-of-range, but present\n",
        "degraded power supply PS1 Status"},
    {"no redundancy", "ipmi-sensors",
        "Power Supplies   | 08h | ok  | 10.3 | Non-Redundant: Sufficient from Redundant\n",
        "degraded power supply Power Supplies"},
    {"the same, of a unit whose name is cut short", "ipmi-sensors",
        "Pwr Unit Redund  | 02h | ok  | 21.1 | Redundancy Lost\n", "degraded power supply Pwr Unit Redund"},
    {"too many corrected errors", "ipmi-sensors",
        "Memory           | 2Bh | ok  |  7.7 | Correctable ECC, Correctable ECC logging limit reached\n",
        "degraded memory"},
    {"an uncorrected error", "ipmi-sensors", "P1 DIMM          | 2Bh | ok  | 32.1 | Uncorrectable ECC\n",
        "failing memory P1 DIMM"},
    {"a processor that gave up", "ipmi-sensors", "P1 Status        | 2Bh | ok  |  3.1 | Presence detected, IERR\n",
        "failing CPU P1 Status"},
    {"a processor that was too hot", "ipmi-sensors", "P1 Status        | 2Bh | ok  |  3.1 | Thermal Trip\n",
        "failing CPU P1 Status"},
    {"a disk whose name says nothing", "ipmi-sensors", "Bay 3            | 2Bh | ok  | 26.3 | Predictive Failure\n",
        "degraded disk Bay 3"},
    {"a line of no known form among others", "ipmi-sensors",
        "Fan 1 | odd\nP1 DIMM          | 2Bh | ok  | 32.1 | Uncorrectable ECC\n", "failing memory P1 DIMM"},
    {"FreeIPMI without a judgement of its own", "ipmi-sensors",
        "ID | Name | Type | Reading | Units | Event\n1 | Fans | Fan | N/A | N/A | 'Fully Redundant'\n"
        "2 | Power Supplies | Power Supply | N/A | N/A | 'Redundancy Lost'\n",
        "degraded power supply Power Supplies"},

    {"records of a vendor's own, and of a panic", "ipmi-sel",
        "   1 | OEM record e0 | 1800000000f60000010005001b\n   2 | Linux kernel panic: Fatal excep\n"
        "   3 | 12/22/26 | 08:44:48 UTC | OEM record c1 | 000137 | 00c378895f00\n"
        "   4 | 12/22/26 | 08:44:48 UTC | Memory #0x53 | Uncorrectable ECC | Asserted\n",
        "failing memory"},
    {"a sensor with its type in its name", "ipmi-sel",
        "   1 | 12/22/26 | 15:30:36 UTC | Fan Fan 1 | Lower Critical going low  | Asserted | Reading 0 < Threshold "
        "1000 "
        "RPM\n",
        "degraded fan 1"},
    {"a line that was cut off", "ipmi-sel",
        "   1 | 12/22/26 | 08:44:48 UTC | Memory #0x53 | Uncorrectable ECC | Asserted\n"
        "   2 | 12/22/26 | 08:44:49 UTC | Unknown #0x1a\n   3 | 12/22/26 | 08\n   4 | 12\n",
        "failing memory"},
    {"a redundancy that came back as a new state", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:12 UTC | Power Supply PS1 Status | Power Supply AC lost | Asserted\n"
        "   2 | 12/19/18 | 04:04:14 UTC | Power Supply PS Redundancy | Redundancy Lost | Asserted\n"
        "   3 | 12/19/18 | 04:28:34 UTC | Power Supply PS Redundancy | Fully Redundant | Asserted\n",
        "healthy"},
    {"a cord that is back, where only the redundancy is taken back", "ipmi-sel",
        " 131 | 10/19/2020 | 14:45:09 | Power Supply Power Supply 2 | Failure detected | Asserted\n"
        " 132 | 10/19/2020 | 14:45:10 | Power Supply Power Supply 2 | Power Supply AC lost | Asserted\n"
        " 133 | 10/19/2020 | 14:45:10 | Power Supply Power Supplies | Redundancy Lost | Asserted\n"
        " 134 | 10/19/2020 | 14:45:12 | Chassis SysHealth_Stat | Transition to Non-critical from OK | Asserted\n"
        " 135 | 10/19/2020 | 14:50:29 | Power Supply Power Supplies | Redundancy Lost | Deasserted\n",
        "healthy"},
    {"a redundancy that was lost again", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Power Supply PS Redundancy | Fully Redundant | Asserted\n"
        "   2 | 12/19/18 | 04:28:34 UTC | Power Supply PS Redundancy | Redundancy Lost | Asserted\n",
        "degraded power supply PS Redundancy"},
    {"one of two lost redundancies is taken back", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Power Unit #0x02 | Redundancy Lost | Asserted\n"
        "   2 | 12/19/18 | 04:04:14 UTC | Power Unit #0x02 | Non-Redundant: Insufficient Resources | Asserted\n"
        "   3 | 12/19/18 | 04:04:15 UTC | Power Unit #0x02 | Non-Redundant: Insufficient Resources | Deasserted\n",
        "degraded power supply Power Unit"},
    {"a disk that was replaced", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Drive Slot / Bay Drive 3 | Drive Fault | Asserted\n"
        "   2 | 12/19/18 | 05:04:14 UTC | Drive Slot / Bay Drive 3 | Drive Present | Deasserted\n"
        "   3 | 12/19/18 | 05:05:14 UTC | Drive Slot / Bay Drive 3 | Drive Present | Asserted\n",
        "healthy"},
    {"a fan that is well by its severity", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Fan Fan 3 | Transition to Critical from less severe | Asserted\n"
        "   2 | 12/19/18 | 05:04:14 UTC | Fan Fan 3 | Transition to OK | Asserted\n",
        "healthy"},
    {"a clean shutdown", "ipmi-sel",
        " 13b | 10/26/2020 | 13:28:24 | OS Critical Stop | OS graceful shutdown | Asserted\n", "healthy"},
    {"Dell's text, which has bars", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Memory #0x02 | Uncorrectable ECC (UnCorrectable ECC | DIMM A1) | Asserted\n",
        "failing memory DIMM A1"},
    {"the same, taken back", "ipmi-sel",
        "   1 | 12/19/18 | 04:04:14 UTC | Memory #0x02 | Uncorrectable ECC (UnCorrectable ECC | DIMM A1) | Asserted\n"
        "   2 | 12/19/18 | 04:05:14 UTC | Memory #0x02 | Uncorrectable ECC (UnCorrectable ECC | DIMM A1) | "
        "Deasserted\n",
        "healthy"},
    {"FreeIPMI's log without its heading", "ipmi-sel",
        "54 | Mar-11-2025 | 16:34:51 | Sensor #8 | Memory | Uncorrectable memory error\n", "failing memory"},
    {"the same with two columns more", "ipmi-sel",
        "54 | Mar-11-2025 | 16:34:51 | PS1 | Power Supply | Critical | Deassertion Event | Power Supply Failure "
        "detected\n",
        "healthy"},

#define ERROR(date, time) "   2 | " date " | " time " | Critical Interrupt #0x18 | Bus Fatal Error | Asserted\n"
#define START(date, time) "   1 | " date " | " time " | OS Boot #0x22 | C: boot completed | Asserted\n"
    {"a bus error at the boot", "ipmi-sel", START("12/22/26", "08:00:00 UTC") ERROR("12/22/26", "08:04:00 UTC"),
        "watch PCIe bus Critical Interrupt"},
    {"days later, in German", "ipmi-sel", START("01.03.2026", "07:00:00 UTC") ERROR("15.03.2026", "07:00:00 UTC"),
        "failing PCIe bus Critical Interrupt"},
    {"at the boot, in German", "ipmi-sel", START("01.03.2026", "07:00:00 CET") ERROR("01.03.2026", "07:02:00 CET"),
        "watch PCIe bus Critical Interrupt"},
    {"days later, in Japanese", "ipmi-sel",
        START("2026年03月01日", "07時00分00秒 JST") ERROR("2026年03月15日", "07時00分00秒 JST"),
        "failing PCIe bus Critical Interrupt"},
    {"at the boot, in Japanese", "ipmi-sel",
        START("2026年03月01日", "07時00分00秒 JST") ERROR("2026年03月01日", "07時03分00秒 JST"),
        "watch PCIe bus Critical Interrupt"},
    {"twelve hours later, in American English", "ipmi-sel",
        START("03/01/2026", "07:00:00 AM EST") ERROR("03/01/2026", "07:00:00 PM EST"),
        "failing PCIe bus Critical Interrupt"},
    {"at the boot, in British English", "ipmi-sel", START("22/03/26", "23:58:00 GMT") ERROR("23/03/26", "00:01:00 GMT"),
        "watch PCIe bus Critical Interrupt"},
    {"at the boot, in Norwegian", "ipmi-sel",
        START("22. des. 2026", "kl. 08.44 +0100") ERROR("22. des. 2026", "kl. 08.46 +0100"),
        "watch PCIe bus Critical Interrupt"},
    {"nobody knows when", "ipmi-sel", START("Unspecified", "Unspecified") ERROR("Unspecified", "Unspecified"),
        "failing PCIe bus Critical Interrupt"},
    {"by a clock that was not set", "ipmi-sel",
        "   1 | Pre-Init  |0000000090| OS Boot #0x22 | C: boot completed | Asserted\n"
        "   2 | Pre-Init  |0000000095| Critical Interrupt #0x18 | Bus Fatal Error | Asserted\n",
        "watch PCIe bus Critical Interrupt"},

#define ENTRY(id, at, sensor, severity, text)                                                                          \
    "{\"@odata.type\":\"#LogEntry.v1_3_0.LogEntry\",\"Id\":\"" id "\",\"Created\":\"2018-12-19T" at                    \
    "-06:00\",\"EntryType\":\"SEL\",\"SensorNumber\":" sensor ",\"Severity\":\"" severity "\",\"Message\":\"" text     \
    "\"}"
#define LOST                                                                                                           \
    ENTRY("26", "04:04:14", "119", "Critical", "Power supply redundancy is lost.")                                     \
    "," ENTRY("25", "04:04:12", "133", "Critical", "The power input for power supply 1 is lost.")
    {"a lost input in iDRAC's log", "redfish", "{\"Members\":[" LOST "]}", "degraded power supply"},
    {"and its end, the newest first", "redfish",
        "{\"Members\":[" ENTRY("28", "04:28:34", "119", "OK", "The power supplies are redundant.") "," ENTRY(
            "27", "04:28:32", "133", "OK", "The input power for power supply 1 has been restored.") "," LOST "]}",
        "healthy"},
    {"the end of another sensor's fault", "redfish",
        "{\"Members\":[" ENTRY("27", "04:28:32", "134", "OK",
            "The input power for power supply 2 has been "
            "restored.") "," LOST "]}",
        "degraded power supply"},
    {"a fault after the end of an older one", "redfish",
        "{\"Members\":[" LOST "," ENTRY("24", "03:28:34", "119", "OK", "The power supplies are redundant.") "]}",
        "degraded power supply"},
    {"an event without a severity", "redfish",
        "{\"Events\":[{\"EventType\":\"ResourceUpdated\",\"MessageId\":\"ResourceEvent.1.2.ResourceChanged\"}]}",
        "healthy"},
    {"measurements", "redfish",
        "{\"@odata.type\":\"#MetricReport.v1_4_2.MetricReport\",\"MetricValues\":[{\"MetricValue\":\"212\"}]}",
        "healthy"},
    {"a module that was switched off since it failed", "redfish",
        "{\"@odata.type\":\"#Memory.v1_5_0.Memory\",\"Name\":\"DIMM 4\",\"Status\":{\"State\":\"Disabled\",\"Health\":"
        "\"Critical\"}}",
        "degraded memory DIMM 4"},
    {"one that an admin switched off", "redfish",
        "{\"@odata.type\":\"#Memory.v1_5_0.Memory\",\"Name\":\"DIMM 4\",\"Status\":{\"State\":\"Disabled\",\"Health\":"
        "\"OK\"}}",
        "unknown"},
};

static char *judged(const char *source, const char *text)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) readings = hr_read_text(source, text, NULL, &error);
    if (!readings)
        return g_strdup(error->message);
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    const HaHealthAlert *worst = verdict->alerts->len ? verdict->alerts->pdata[0] : NULL;
    gboolean told = worst && worst->grade >= HA_GRADE_WATCH;
    return g_strjoin(" ", ha_health_grade_name(verdict->grade), told ? worst->component : NULL, NULL);
}

static void outputs_mean_what_they_say(void **state)
{
    guint wrong = 0;
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(outputs); i++) {
        g_autofree char *verdict = judged(outputs[i].source, outputs[i].text);
        if (strcmp(verdict, outputs[i].verdict) == 0)
            continue;
        print_error("%s: %s\n", outputs[i].what, verdict);
        wrong++;
    }
    assert_int_equal(wrong, 0);
}

static void a_sensor_that_crosses_two_thresholds_is_one_alert(void **state)
{
    (void)state;
    static const char *const sensors[] = {"Fan Fan 1", "Voltage 12V"};
    for (gsize i = 0; i < G_N_ELEMENTS(sensors); i++) {
        g_autofree char *log =
            g_strdup_printf("   1 | 12/22/2026 | 08:44:48 | %s | Lower Non-critical going low | Asserted\n"
                            "   2 | 12/22/2026 | 08:44:48 | %s | Lower Critical going low | Asserted\n",
                sensors[i], sensors[i]);
        g_autoptr(GPtrArray) readings = hr_read_text("ipmi-sel", log, NULL, NULL);
        g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
        assert_int_equal(verdict->grade, HA_GRADE_DEGRADED);
        assert_int_equal(verdict->alerts->len, 1);
        assert_true(
            g_str_has_prefix(((const HaHealthAlert *)verdict->alerts->pdata[0])->component, i ? "voltage" : "fan"));
    }
}

static void a_date_that_would_be_guessed_is_refused(void **state)
{
    (void)state;
    static const char *const logs[] = {
        START("22 ديسمبر, 2026", "UTC 08:44:48 ص") ERROR("23 ديسمبر, 2026", "UTC 08:44:48 ص"),
        START("13/01/26", "08:44:48 UTC") ERROR("01/13/26", "08:44:48 UTC"), /* of two hosts */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(logs); i++) {
        g_autofree char *verdict = judged("ipmi-sel", logs[i]);
        if (!strstr(verdict, "are in an unknown or ambiguous format; provide the output of"))
            fail_msg("%s: %s", logs[i], verdict);
    }
}

/* ---- the words ---- */

static guint version_of(const char *text)
{
    guint major = 0, minor = 0, patch = 0;
    assert_true(sscanf(text, "%u.%u.%u", &major, &minor, &patch) >= 2);
    return major * 1000000 + minor * 1000 + patch;
}

/* A newer release may have new words: compare its include/ipmitool/ipmi_sel.h with the table, then name it there and
 * here. */
static void the_words_are_those_of_ipmitool_1_8_19(void **state)
{
    g_autofree char *program = g_find_program_in_path("ipmitool"), *out = NULL, *said = NULL;
    char *argv[] = {program, (char *)"-V", NULL};
    gsize len = 0;
    guint n = 0, missing = 0;
    (void)state;
    assert_string_equal(HR_IPMI_EVENTS_RELEASE, "1.8.19");
    if (!program || !g_spawn_sync(NULL, argv, NULL, 0, NULL, NULL, &said, NULL, NULL, NULL))
        skip();
    const char *version = strpbrk(said, "0123456789");
    assert_non_null(version);
    if (version_of(version) > version_of(HR_IPMI_EVENTS_RELEASE))
        fail_msg("ipmitool %s may have events that agent/health/hr_ipmi_events.c does not know", version);
    if (version_of(version) < version_of(HR_IPMI_EVENTS_RELEASE) || !g_file_get_contents(program, &out, &len, NULL))
        skip();
    for (gsize i = 0; i < len; i++)
        out[i] = g_ascii_tolower(out[i]);
    const HrIpmiEvent *events = hr_ipmi_events(&n);
    for (guint i = 0; i < n && !strstr(events[i].text, "device inserted"); i++) { /* FreeIPMI's follow */
        gsize size = strcspn(events[i].text, "*");
        if (!memmem(out, len, events[i].text, size)) {
            print_error("ipmitool never says \"%s\"\n", events[i].text);
            missing++;
        }
    }
    assert_int_equal(missing, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(outputs_mean_what_they_say),
        cmocka_unit_test(a_sensor_that_crosses_two_thresholds_is_one_alert),
        cmocka_unit_test(a_date_that_would_be_guessed_is_refused),
        cmocka_unit_test(the_words_are_those_of_ipmitool_1_8_19),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
