/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who among the other hosts has the say about a VM that a migration left in doubt. */
#include "resource-agents/vm/ra_settle_rule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define MEMBER TRUE
#define GONE FALSE

static void the_target_has_the_say(void **state)
{
    static const struct {
        const char *what;
        const char *target;
        gboolean lost_before, fenced;
        RaGuardAnswer node2, node3;
        gboolean node2_member;
        MigSide want;
    } rows[] = {
        {"it has it", "node2", FALSE, FALSE, RA_GUARD_HAS_IT, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_RUNNING},
        {"it does not", "node2", FALSE, FALSE, RA_GUARD_ABSENT, RA_GUARD_SILENT, MEMBER, MIG_SIDE_ABSENT},
        {"silent", "node2", FALSE, FALSE, RA_GUARD_SILENT, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_UNKNOWN},
        {"clearing up", "node2", FALSE, FALSE, RA_GUARD_ARRIVING, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_ARRIVING},
        {"somebody moved it on", "node2", FALSE, FALSE, RA_GUARD_ABSENT, RA_GUARD_HAS_IT, MEMBER, MIG_SIDE_RUNNING},
        {"lost, not fenced", "node2", TRUE, FALSE, RA_GUARD_UNREACHABLE, RA_GUARD_ABSENT, GONE, MIG_SIDE_UNKNOWN},
        {"fenced", "node2", TRUE, TRUE, RA_GUARD_UNREACHABLE, RA_GUARD_ABSENT, GONE, MIG_SIDE_LOST},
        {"back after that", "node2", TRUE, FALSE, RA_GUARD_ABSENT, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_LOST},
        {"another of its name", "node2", FALSE, FALSE, RA_GUARD_TWIN, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_ABSENT},
        {"nobody knows where", NULL, FALSE, FALSE, RA_GUARD_ABSENT, RA_GUARD_ABSENT, MEMBER, MIG_SIDE_ABSENT},
        {"nobody knows, one silent", NULL, FALSE, FALSE, RA_GUARD_ABSENT, RA_GUARD_SILENT, MEMBER, MIG_SIDE_UNKNOWN},
        {"nobody knows, one off", NULL, FALSE, TRUE, RA_GUARD_UNREACHABLE, RA_GUARD_ABSENT, GONE, MIG_SIDE_ABSENT},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        RaGuardPeer node2 = {.node = (char *)"node2", .member = rows[i].node2_member, .answer = rows[i].node2};
        RaGuardPeer node3 = {.node = (char *)"node3", .member = MEMBER, .answer = rows[i].node3};
        RaSettleTarget target = {(char *)rows[i].target, rows[i].lost_before};
        g_autoptr(GPtrArray) peers = g_ptr_array_new();

        g_ptr_array_add(peers, &node2);
        g_ptr_array_add(peers, &node3);
        MigSide got = ra_settle_others(peers, &target, rows[i].fenced);
        if (got != rows[i].want)
            fail_msg("%s: %d", rows[i].what, (int)got);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_target_has_the_say)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
