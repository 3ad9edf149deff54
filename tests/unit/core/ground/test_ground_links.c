/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A redundant corosync link is down: when that counts, and who is named. */
#include <string.h>

#include "agent/core/fencing/ha_links.h"
#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void a_link_counts_as_down_without_flapping(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *looks, *down; /* a look: '.' both links are up, 'x' link 1 is down, 'X' both are */
    } cases[] = {
        {"..x..x......", "000000000000"},
        {"xxxx.......", "00111111100"},
        {"x.x.x.x.x...x.", "00001111111111"},
        {"xXXXXxx.", "00000000"}, /* the host goes off and returns, and one link is a little ahead each time */
        {"xxxX", "0010"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        HaLinks links = {0};
        for (guint j = 0; cases[i].looks[j]; j++) {
            char look = cases[i].looks[j];
            ha_links_look(&links, 0x3, look == '.' ? 0x3 : look == 'x' ? 0x1 : 0);
            if (links.down != (cases[i].down[j] == '1' ? 0x2 : 0))
                fail_msg("%s, look %u: %u", cases[i].looks, j, links.down);
        }
    }
}

/* @sees: for each host, the numbers of the hosts that it does not reach on link 1; "?": it has an older hactl. */
static char *verdict(const char *const *sees)
{
    guint n = g_strv_length((char **)sees);
    g_autoptr(HaView) view = fixture_new(n);
    for (guint i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i + 1);
        GPtrArray *facts = fixture_report(view, name)->facts;
        if (*sees[i] == '?')
            continue;
        g_ptr_array_add(facts, ha_fact_new(HA_LINKS, "", NULL, 0x3));
        for (const char *other = sees[i]; *other; other++) {
            g_autofree char *peer = g_strdup_printf("node%c", *other);
            g_ptr_array_add(facts, ha_fact_new(HA_LINKS, peer, NULL, 0x2));
        }
        ha_facts_sort(facts);
    }
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        assert_string_equal(concern->id, HA_LINKS);
        g_string_append_printf(text, "%s: %s.", concern->subject, concern->text);
    }
    g_string_replace(text, "corosync link 1 is down between ", "", 0);
    return g_string_free(text, FALSE);
}

static void the_healthy_side_is_not_blamed(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *sees[5], *says;
    } cases[] = {
        {{"", "", ""}, ""}, {{"2", "13", "2"}, "node2: the host and all others (node1, node3)."},
        {{"", "13", ""}, "node2: the host and all others (node1, node3)."}, /* its report is the first */
        {{"2", "?", "2"}, "node2: the host and all others (node1, node3)."}, {{"2", "1"}, "cluster: node1 and node2."},
        {{"2", "1", ""}, "cluster: node1 and node2."},
        {{"23", "13", "12"}, "cluster: all online hosts (node1, node2, node3)."},
        {{"23", "?", "?"}, "cluster: node1 and node2, between node1 and node3."},
        {{"34", "34", "12", "12"},
            "cluster: node1 and node3, between node1 and node4, between node2 and node3, between node2 and node4."},
        {{"3", "3"}, ""}, /* node3 has gone since they looked */
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *text = verdict(cases[i].sees);
        assert_string_equal(text, cases[i].says);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_link_counts_as_down_without_flapping),
        cmocka_unit_test(the_healthy_side_is_not_blamed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
