/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What of a host's system stops VMs, or keeps them from starting: units of systemd, and hactl's hook in libvirt. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static HaView *view_with(const char *id, const char *subject, const char *text, gint64 value)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(id, subject, text, value));
    return view;
}

static void each_is_told_of_its_host(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *id, *subject, *text, *says;
        gint64 value;
        HaFindingSeverity severity;
    } rows[] = {
        {"handover", "hactl-handover.service", NULL, "hactl-handover.service is not active", 1, HA_FINDING_ERROR},
        {"libvirt-guests", NULL, NULL, "also shuts down or saves the cluster's VMs", 1, HA_FINDING_ERROR},
        {"hook", NULL, "libglib-2.0.so.0: cannot open", "is not refused for a VM that is running elsewhere: libglib", 0,
            HA_FINDING_WARNING},
        {"agent", NULL, "libssh.so.4: cannot open", "its VMs keep running", 0, HA_FINDING_ERROR},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = view_with(rows[i].id, rows[i].subject, rows[i].text, rows[i].value);
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        g_autofree char *why = ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "web1"));
        assert_int_equal(concerns->len, 1);
        const HaFinding *concern = concerns->pdata[0];
        assert_string_equal(concern->id, rows[i].id);
        assert_string_equal(concern->subject, "node2");
        assert_int_equal(concern->severity, rows[i].severity);
        assert_non_null(strstr(concern->text, rows[i].says));
        assert_null(why); /* VMs may run there */
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_is_told_of_its_host)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
