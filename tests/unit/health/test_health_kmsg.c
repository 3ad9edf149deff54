/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What kernels say of hardware, release by release, and in the ways in which people save it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <gio/gio.h>
#include <string.h>

#include "agent/health/hr_read.h"

#define WORDS HA_SOURCE_DIR "/tests/unit/health/kernel-words.txt"
#define DIMM "EDAC MC0: 1 UE memory read error on DIMM_A1 (channel:0 slot:0 page:0x1 offset:0x0 grain:32)"

/* "GRADE COMPONENT" of the heaviest alert, "-" without one; "refused". */
static char *judged(const char *text)
{
    g_autoptr(GPtrArray) readings = hr_read_text("kmsg", text, NULL, NULL);
    if (!readings)
        return g_strdup("refused");
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    const HaHealthAlert *worst = verdict->alerts->len ? verdict->alerts->pdata[0] : NULL;
    return g_strjoin(" ", ha_health_grade_name(verdict->grade), worst ? worst->component : "-", NULL);
}

static void the_words_of_debians_kernels_are_known(void **state)
{
    g_autofree char *text = NULL;
    guint n = 0, wrong = 0;
    (void)state;
    assert_true(g_file_get_contents(WORDS, &text, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++) {
        if (g_str_has_prefix(*line, "# looked at: "))
            print_message("kernels %s\n", *line + 2);
        if (!**line || **line == '#')
            continue;
        g_auto(GStrv) cells = g_strsplit(*line, "|", 5);
        assert_int_equal(g_strv_length(cells), 5);
        g_autofree char *record = g_strdup_printf("4,900,4200000000,-;%s\n", cells[3]), *found = judged(record);
        if (!g_str_equal(found, cells[4]))
            print_error("%s: %s, not %s\n", cells[3], found, cells[4]);
        wrong += !g_str_equal(found, cells[4]);
        n++;
    }
    assert_true(n > 50);
    assert_int_equal(wrong, 0);
}

/* As dmesg's options, terminals, other languages and tickets leave a line. */
static void however_it_was_saved(void **state)
{
    static const char *const saved[] = {
        "[Di M\xc3\xa4r  3 09:10:11 2026] " DIMM,
        "[\xe7\x81\xab  3\xe6\x9c\x88  3 09:10:11 2026] " DIMM,
        "[Di M\xe4r  3 09:10:11 2026] " DIMM, /* Latin-1 */
        "[M\xc3\xa4r 3 09:10] " DIMM "\n[  +0,000012] mce: [Hardware Error]: Machine check events logged",
        "[  +1.250000] " DIMM,
        "[<    0.000012>] " DIMM,
        "[   12.500000 <    0.000012>] " DIMM,
        "2026-03-03T09:10:11,123456+01:00 " DIMM,
        "kern  :warn  : [   12.500000] " DIMM,
        "kern  :warn  : 2026-03-03T09:10:11,123456+01:00 " DIMM,
        "kern  :warn  : [Tue Mar  3 09:10:11 2026] " DIMM,
        "\x1b[32m[   12.500000] \x1b[0m\x1b[33mEDAC MC0: \x1b[0m" DIMM,
        "<4>[   12.500000] " DIMM,
        "Mar  3 09:10:11 node1 kernel: [   12.500000] " DIMM,
        "Mar 03 09:10:11 node1 kernel: " DIMM,
        "2026-03-03T09:10:11+0100 node1 kernel: " DIMM,
        "[   12.500000] node1 kernel: " DIMM,
        "[   12.500000]\xc2\xa0"
        "EDAC\xc2\xa0MC0:\xc2\xa0"
        "1\xc2\xa0UE\xc2\xa0memory\xc2\xa0read error on\xc2\xa0"
        "DIMM_A1\xc2\xa0(channel:0)",
        DIMM,
        "\n" DIMM "\n" DIMM,
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(saved); i++) {
        g_autofree char *found = judged(saved[i]);
        if (!g_str_equal(found, "failing memory DIMM_A1"))
            fail_msg("%s: %s", saved[i], found);
    }
}

static void a_later_line_may_end_a_fault(void **state)
{
#define DOWN "[ 1.0] bond0: now running without any active interface!\n"
#define OUTAGE(disk, path)                                                                                             \
    "[ 1.0] I/O error, dev " disk ", sector 0 op 0x0:(READ) flags 0x4a00 phys_seg 1 prio class 2\n"                    \
    "[ 1.1] device-mapper: multipath: 253:1: Failing path " path ".\n"                                                 \
    "[ 99.0] device-mapper: multipath: 253:1: Reinstating path " path ".\n"
    static const struct {
        const char *text, *judged;
    } logs[] = {
        {DOWN "[ 2.0] bond0: (slave eno1): making interface the new active one\n", "healthy -"},
        {DOWN "[ 2.0] bond0: active interface up!\n", "healthy -"},
        {DOWN "[ 2.0] bond0: (slave eno1): link status definitely up, 10000 Mbps full duplex\n", "healthy -"},
        {DOWN "[ 2.0] bond0 (unregistering): Released all slaves\n", "healthy -"},
        {DOWN "[ 2.0] bond1: active interface up!\n", "failing network bond0"},
        {DOWN "[ 2.0] bond0: active interface up!\n" DOWN, "failing network bond0"},
        {"[ 1.0] device-mapper: multipath: 254:3: Failing path 8:48.\n"
         "[ 2.0] device-mapper: multipath: 254:3: Reinstating path 8:48.\n",
            "healthy -"},
        {OUTAGE("sda", "8:0"), "healthy -"},
        {OUTAGE("sdc", "8:32") OUTAGE("sdc", "8:32"), "healthy -"},
        {OUTAGE("sdz", "65:144") OUTAGE("sdaa", "65:160") OUTAGE("sddy", "128:0"), "healthy -"},
        {OUTAGE("sdiw", "8:256") OUTAGE("sdaaa", "131:736"), "healthy -"},
        {OUTAGE("nvme1n1", "259:3"), "healthy -"},
        {OUTAGE("sda", "8:32"), "degraded disk sda"},
        {OUTAGE("nvme0n1", "8:32"), "degraded disk nvme0n1"},
        {"[ 0.5] critical medium error, dev sdc, sector 8\n" OUTAGE("sdc", "8:32"), "degraded disk sdc"},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(logs); i++) {
        g_autofree char *found = judged(logs[i].text);
        if (!g_str_equal(found, logs[i].judged))
            fail_msg("%s: %s", logs[i].text, found);
    }
}

/* A stick, and what a BMC lends its host, come and go. */
static void a_medium_is_no_part_of_the_host(void **state)
{
#define FAULTS                                                                                                         \
    "[ 3.0] I/O error, dev sdb, sector 0 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2\n"                            \
    "[ 4.0] Aborting journal on device sdb1-8.\n"
    static const struct {
        const char *text, *judged;
    } logs[] = {
        {"[ 1.0] sd 6:0:0:0: [sdb] Attached SCSI removable disk\n" FAULTS, "healthy -"},
        {"[ 1.0] scsi host6: usb-storage 2-1:1.0\n[ 2.0] sd 6:0:0:0: [sdb] Attached SCSI disk\n" FAULTS, "healthy -"},
        {"[ 1.0] scsi 6:0:0:0: Direct-Access     iDRAC    Virtual Floppy   0323 PQ: 0 ANSI: 0 CCS\n"
         "[ 2.0] sd 6:0:0:0: [sdb] tag#0 Sense Key : Medium Error [current]\n" FAULTS,
            "healthy -"},
        {"[ 1.0] scsi 6:0:0:0: Direct-Access     Msft     Virtual Disk     1.0  PQ: 0 ANSI: 5\n"
         "[ 2.0] sd 6:0:0:0: [sdb] tag#0 Sense Key : Medium Error [current]\n",
            "degraded disk sdb"},
        {"[ 1.0] scsi host6: usb-storage 2-1:1.0\n[ 2.0] sd 7:0:0:0: [sdb] Attached SCSI disk\n" FAULTS,
            "failing storage"},
        {"[ 1.0] sd 6:0:0:0: [sdb] Attached SCSI removable disk\n[ 2.0] sd 7:0:0:0: [sdb] Attached SCSI disk\n" FAULTS,
            "failing storage"},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(logs); i++) {
        g_autofree char *found = judged(logs[i].text);
        if (!g_str_equal(found, logs[i].judged))
            fail_msg("%s: %s", logs[i].text, found);
    }
}

static void what_is_no_log_is_refused(void **state)
{
    static const char *const texts[] = {"dmesg: read kernel buffer failed: Operation not permitted\n",
        "bash: dmesg: command not found\n", "Failed to open /dev/kmsg\n", "[12:30] hello\n", "[1/2] hello\n"};
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *found = judged(texts[i]);
        if (!g_str_equal(found, "refused"))
            fail_msg("%s: %s", texts[i], found);
    }
}

/* Were each looked for among all others, this would take minutes. */
static void a_log_of_many_parts_is_read_quickly(void **state)
{
    g_autoptr(GString) text = g_string_new(NULL);
    gint64 began_us = g_get_monotonic_time();
    (void)state;
    for (guint i = 0; i < 100000; i++)
        g_string_append_printf(text, "[%u.0] mce: Uncorrected hardware memory error in user-access at %x000\n", i, i);
    g_autoptr(GPtrArray) readings = hr_read_text("kmsg", text->str, NULL, NULL);
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    assert_int_equal(verdict->alerts->len, 100000);
    assert_true(g_get_monotonic_time() - began_us < 60 * G_USEC_PER_SEC);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_words_of_debians_kernels_are_known),
        cmocka_unit_test(however_it_was_saved),
        cmocka_unit_test(a_later_line_may_end_a_fault),
        cmocka_unit_test(a_medium_is_no_part_of_the_host),
        cmocka_unit_test(what_is_no_log_is_refused),
        cmocka_unit_test(a_log_of_many_parts_is_read_quickly),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
