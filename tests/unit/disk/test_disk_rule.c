/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is done next about the copy of a running VM's disk: the table of docs/disks.md, "If the host fails during a
 * move", row by row. */
#include "agent/disk/dk_rule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

typedef struct {
    const char *moment;
    DkLook look;
    DkAct act;
} Row;

#define HERE .present = TRUE

static const Row rows[] = {
    {"asked for", {HERE, .live = DK_AT_FROM, .next = DK_AT_FROM}, DK_ACT_COPY},
    {"cancelled before it began", {HERE, .live = DK_AT_FROM, .next = DK_AT_FROM, .cancelled = TRUE}, DK_ACT_BACK},
    {"edited before it began", {HERE, .live = DK_AT_FROM, .next = DK_AT_OTHER}, DK_ACT_BACK},
    {"copying", {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .begun = TRUE},
        DK_ACT_WAIT},
    {"cancelled",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .begun = TRUE, .cancelled = TRUE},
        DK_ACT_ABORT},
    {"libvirt ends it",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_ENDING, .next = DK_AT_FROM, .begun = TRUE, .cancelled = TRUE},
        DK_ACT_WAIT},
    {"the guest outruns it",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .lags = TRUE, .begun = TRUE},
        DK_ACT_AGAIN},
    {"it has caught up after all",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_READY, .next = DK_AT_FROM, .lags = TRUE, .begun = TRUE},
        DK_ACT_SWITCH},
    {"to be begun anew",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .lags = TRUE, .in_step = TRUE},
        DK_ACT_ABORT},
    {"ended for that",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_NONE, .next = DK_AT_FROM, .lags = TRUE, .in_step = TRUE},
        DK_ACT_COPY},
    {"begun anew once",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .lags = TRUE, .in_step = TRUE,
            .begun = TRUE},
        DK_ACT_WAIT},
    {"ended", {HERE, .live = DK_AT_FROM, .next = DK_AT_FROM, .begun = TRUE}, DK_ACT_BACK},
    {"ready", {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_READY, .next = DK_AT_FROM, .begun = TRUE}, DK_ACT_SWITCH},
    {"ready, edited meanwhile",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_READY, .next = DK_AT_OTHER, .begun = TRUE}, DK_ACT_ABORT},
    {"stopped, whoever did it died",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_READY, .next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE},
        DK_ACT_SWITCH},
    {"stopped too early",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_COPYING, .next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE},
        DK_ACT_RESUME},
    {"going over",
        {HERE, .live = DK_AT_FROM, .mirror = DK_MIRROR_ENDING, .next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE},
        DK_ACT_WAIT},
    {"stopped, and the copy failed", {HERE, .live = DK_AT_FROM, .next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE},
        DK_ACT_RESUME},
    {"gone over", {HERE, .live = DK_AT_TO, .next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE}, DK_ACT_DEFINE},
    {"defined", {HERE, .live = DK_AT_TO, .next = DK_AT_TO, .begun = TRUE, .stopped = TRUE}, DK_ACT_RESUME},
    {"goes on", {HERE, .live = DK_AT_TO, .next = DK_AT_TO, .begun = TRUE}, DK_ACT_MOVED},
    {"host lost while copying, started elsewhere", {HERE, .live = DK_AT_FROM, .next = DK_AT_FROM, .begun = TRUE},
        DK_ACT_BACK},
    {"host lost after it was defined, started elsewhere", {HERE, .live = DK_AT_TO, .next = DK_AT_TO, .begun = TRUE},
        DK_ACT_MOVED},
    {"the lost host is back: it stayed", {.next = DK_AT_FROM, .begun = TRUE}, DK_ACT_BACK},
    {"the lost host is back: stopped, not defined", {.next = DK_AT_FROM, .begun = TRUE, .stopped = TRUE}, DK_ACT_BACK},
    {"the lost host is back: it moved", {.next = DK_AT_TO, .begun = TRUE, .stopped = TRUE}, DK_ACT_MOVED},
    {"gone, edited while it was switched", {.next = DK_AT_OTHER, .begun = TRUE, .stopped = TRUE}, DK_ACT_LEAVE},
    {"gone, edited before", {.next = DK_AT_OTHER, .begun = TRUE}, DK_ACT_BACK},
    {"another disk by now", {HERE, .live = DK_AT_OTHER, .next = DK_AT_FROM, .begun = TRUE}, DK_ACT_LEAVE},
    {"Pacemaker silent", {HERE, .live = DK_AT_TO, .next = DK_AT_UNKNOWN, .stopped = TRUE}, DK_ACT_WAIT},
    {"libvirt silent", {HERE, .live = DK_AT_UNKNOWN, .next = DK_AT_FROM}, DK_ACT_WAIT},
};

static void test_moments(void **state G_GNUC_UNUSED)
{
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        if (dk_rule_next(&rows[i].look) != rows[i].act)
            fail_msg("%s: %d, not %d", rows[i].moment, (int)dk_rule_next(&rows[i].look), (int)rows[i].act);
}

/* The guest never runs on while a start elsewhere would take another disk than it writes to. */
static void test_never_resumed_on_the_wrong_disk(void **state G_GNUC_UNUSED)
{
    for (guint bits = 0; bits < 256; bits++) {
        const DkLook look = {
            .present = TRUE,
            .live = bits & 1 ? DK_AT_TO : DK_AT_FROM,
            .next = bits & 2 ? DK_AT_TO : DK_AT_FROM,
            .mirror = (DkMirror)(bits >> 2 & 3),
            .cancelled = bits >> 4 & 1,
            .begun = bits >> 5 & 1,
            .stopped = TRUE,
        };
        if (look.live == DK_AT_TO && look.next == DK_AT_FROM)
            assert_int_equal(dk_rule_next(&look), DK_ACT_DEFINE);
    }
}

static void test_lags(void **state G_GNUC_UNUSED)
{
    assert_false(dk_rule_lags(0, 1000));
    assert_false(dk_rule_lags(100, 200));
    assert_true(dk_rule_lags(100, 202));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_lags),
        cmocka_unit_test(test_moments),
        cmocka_unit_test(test_never_resumed_on_the_wrong_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
