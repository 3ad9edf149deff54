/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of hactld's parts: nothing that arrives is left without a part, and the order is the one they need. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/daemon/hd_daemon.h"

static const HdPart *const parts[] = {
#define ROW(name, state) &hd_part_##name,
#include "agent/daemon/hd_part_rows.h"
#undef ROW
};

static void one_part_answers_each_call(void **state)
{
    for (guint k = 0; k < hactl__call_kind__descriptor.n_values; k++) {
        const ProtobufCEnumValue *kind = &hactl__call_kind__descriptor.values[k];
        guint n = kind->value == HACTL__CALL_KIND__CALL_WHO; /* hd_access.c answers it before the parts are asked */
        for (guint i = 0; i < G_N_ELEMENTS(parts); i++)
            for (guint j = 0; j < HD_KINDS_MAX && parts[i]->calls[j].answer; j++)
                n += (int)parts[i]->calls[j].kind == kind->value;
        if (n != 1)
            fail_msg("%u parts answer %s", n, kind->name);
    }
}

/* There is a WireCastKind for each field of the message Cast. Only reports and cancellations have several takers. */
static void a_part_takes_each_message(void **state)
{
    for (guint kind = 0; kind < hactl__cast__descriptor.n_fields; kind++) {
        guint n = 0;
        for (guint i = 0; i < G_N_ELEMENTS(parts); i++)
            for (guint j = 0; j < HD_KINDS_MAX && parts[i]->casts[j].take; j++)
                n += parts[i]->casts[j].kind == kind;
        if (n == 0 || (n > 1 && kind != WIRE_CAST_REPORT && kind != WIRE_CAST_CANCEL))
            fail_msg("%u parts take WireCastKind %u", n, kind);
    }
}

static guint row_of(const HdPart *part)
{
    guint i = 0;
    while (parts[i] != part)
        i++;
    return i;
}

#define ASSERT_ABOVE(a, b) assert_true(row_of(&hd_part_##a) < row_of(&hd_part_##b))

static void parts_follow_those_that_they_need(void **state)
{
    ASSERT_ABOVE(conf, step);
    ASSERT_ABOVE(step, definitions);
    ASSERT_ABOVE(pending, definitions);
    ASSERT_ABOVE(view, definitions);
    ASSERT_ABOVE(sensors, report);
    ASSERT_ABOVE(report, definitions);
    ASSERT_ABOVE(refused, definitions);
    ASSERT_ABOVE(definitions, host);
    ASSERT_ABOVE(definitions, history);
    ASSERT_ABOVE(host, doubt);
    ASSERT_ABOVE(host, follow);
    ASSERT_ABOVE(host, guests);
    ASSERT_ABOVE(host, certificates);
    ASSERT_ABOVE(doubt, pools);
    ASSERT_ABOVE(corosync, places);
    ASSERT_ABOVE(corosync, certificates);
    /* A second hactld must not remove the files of the first. */
    ASSERT_ABOVE(access, firmware);
    ASSERT_ABOVE(access, locks);
    ASSERT_ABOVE(access, metrics);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_part_answers_each_call),
        cmocka_unit_test(a_part_takes_each_message),
        cmocka_unit_test(parts_follow_those_that_they_need),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
