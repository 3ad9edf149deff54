/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How guests are looked at, and what their answers make of them. */
#include "agent/core/model/ha_guest.h"

#include "agent/core/model/ha_guest_watch.h"
#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_fixture.h"

static void probes_are_read(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *text;
        HaProbeKind kind;
        const char *address;
        guint16 port;
        const char *path;
    } good[] = {
        {"agent", HA_PROBE_AGENT, NULL, 0, NULL},
        {"panic", HA_PROBE_PANIC, NULL, 0, NULL},
        {"tcp:22", HA_PROBE_TCP, NULL, 22, NULL},
        {"tcp:10.0.0.5:22", HA_PROBE_TCP, "10.0.0.5", 22, NULL},
        {"tcp:[fd00::5]:22", HA_PROBE_TCP, "fd00::5", 22, NULL},
        {"http:8080", HA_PROBE_HTTP, NULL, 8080, "/"},
        {"http:web.example:80/a:b?c=1", HA_PROBE_HTTP, "web.example", 80, "/a:b?c=1"},
    };
    static const char *const bad[] = {"", "Agent", "tcp", "tcp:", "tcp:0", "tcp:65536", "tcp::80", "tcp:fd00::5:22",
        "http:80/a b", "http:80/a,b", "http:/a", "tcp:22/a", "ftp:21", "http:80/\xc3\xbc", "tcp:-1"};
    for (gsize i = 0; i < G_N_ELEMENTS(good); i++) {
        g_auto(HaProbe) probe = {0};
        if (!ha_probe_parse(good[i].text, &probe) || probe.kind != good[i].kind || probe.port != good[i].port ||
            g_strcmp0(probe.address, good[i].address) != 0 || g_strcmp0(probe.path, good[i].path) != 0)
            fail_msg("\"%s\" is read as kind %d, %s, %u, %s", good[i].text, (int)probe.kind,
                probe.address ? probe.address : "-", probe.port, probe.path ? probe.path : "-");
    }
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        if (ha_probe_check(bad[i]))
            fail_msg("\"%s\" is taken for a probe", bad[i]);
}

static HaGroup *looking(void)
{
    HaGroup *group = ha_group_new("web");
    g_ptr_array_add(group->health, g_strdup("agent"));
    g_ptr_array_add(group->health, g_strdup("tcp:80"));
    return group;
}

static HaGuestState look(HaGuest *guest, const HaGroup *group, gint64 *now_ms, gboolean agent, gboolean web)
{
    *now_ms += 10000;
    ha_guest_take(guest, "agent", agent, "no answer");
    ha_guest_take(guest, "tcp:80", web, NULL);
    ha_guest_judge(guest, group, *now_ms);
    return guest->state;
}

static void who_answered_and_stops_is_ill(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaGroup) group = looking();
    HaGuest *guest = ha_guest_new("vm1");
    gint64 now_ms = 1000;
    assert_int_equal(look(guest, group, &now_ms, TRUE, TRUE), HA_GUEST_WELL);
    assert_int_equal(look(guest, group, &now_ms, TRUE, FALSE), HA_GUEST_WELL);
    assert_int_equal(look(guest, group, &now_ms, TRUE, FALSE), HA_GUEST_WELL);
    assert_int_equal(look(guest, group, &now_ms, TRUE, FALSE), HA_GUEST_ILL);
    assert_int_equal(guest->since_ms, now_ms);
    g_autofree char *why = ha_guest_why(guest);
    assert_string_equal(why, "tcp:80: no response");
    assert_int_equal(ha_guest_misses(guest, group), HA_GUEST_MISSES_NETWORK);
    look(guest, group, &now_ms, FALSE, FALSE);
    assert_int_equal(ha_guest_misses(guest, group), HA_GUEST_MISSES_NETWORK | HA_GUEST_MISSES_ITSELF);
    assert_int_equal(look(guest, group, &now_ms, TRUE, TRUE), HA_GUEST_WELL);
    ha_guest_free(guest);
}

static void who_never_answered_is_not(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaGroup) group = looking();
    HaGuest *guest = ha_guest_new("vm1");
    gint64 now_ms = 1000;
    assert_int_equal(look(guest, group, &now_ms, FALSE, TRUE), HA_GUEST_UNKNOWN);
    for (guint i = 0; i < 20; i++)
        look(guest, group, &now_ms, FALSE, TRUE);
    assert_int_equal(guest->state, HA_GUEST_SILENT);
    assert_int_equal(look(guest, group, &now_ms, TRUE, TRUE), HA_GUEST_WELL);
    ha_guest_free(guest);
}

/* Neither the agent nor the service answers. */
static HaGuestState silent_look(HaGuest *guest, const HaGroup *group, gint64 *now_ms, gboolean closed, guint64 writes)
{
    *now_ms += 10000;
    ha_guest_take(guest, "agent", FALSE, NULL);
    ha_guest_take_silence(guest, closed, writes, *now_ms);
    ha_guest_take(guest, "tcp:80", FALSE, NULL);
    ha_guest_judge(guest, group, *now_ms);
    return guest->state;
}

static void a_closed_channel_gets_the_time_of_a_shutdown(void **state G_GNUC_UNUSED)
{
    const guint all = HA_GUEST_MISSES_ITSELF | HA_GUEST_MISSES_NETWORK | HA_GUEST_MISSES_BUT_LIVES;
    g_autoptr(HaGroup) group = looking();
    HaGuest *guest = ha_guest_new("vm1");
    gint64 now_ms = 1000;
    group->shutdown_s = 100;
    look(guest, group, &now_ms, TRUE, TRUE);
    for (guint i = 0; i < 10; i++)
        assert_int_equal(silent_look(guest, group, &now_ms, TRUE, 7), HA_GUEST_WELL);
    assert_int_equal(silent_look(guest, group, &now_ms, TRUE, 7), HA_GUEST_ILL);
    assert_int_equal(ha_guest_misses(guest, group), all);
    for (guint i = 0; i < 10; i++) {
        silent_look(guest, group, &now_ms, TRUE, 8);
        assert_int_equal(ha_guest_misses(guest, group), all | HA_GUEST_MISSES_BUT_WORKS);
    }
    silent_look(guest, group, &now_ms, TRUE, 8);
    assert_int_equal(ha_guest_misses(guest, group), all);
    ha_guest_free(guest);
}

static void a_hung_agent_is_no_hung_guest(void **state G_GNUC_UNUSED)
{
    const guint both = HA_GUEST_MISSES_ITSELF | HA_GUEST_MISSES_NETWORK;
    g_autoptr(HaGroup) group = looking();
    HaGuest *guest = ha_guest_new("vm1");
    gint64 now_ms = 1000;
    look(guest, group, &now_ms, TRUE, TRUE);
    for (guint i = 0; i < 3; i++)
        silent_look(guest, group, &now_ms, FALSE, 7);
    assert_int_equal(guest->state, HA_GUEST_ILL);
    assert_int_equal(ha_guest_misses(guest, group), both);
    look(guest, group, &now_ms, FALSE, TRUE);
    assert_int_equal(ha_guest_misses(guest, group), HA_GUEST_MISSES_ITSELF | HA_GUEST_MISSES_BUT_LIVES);
    silent_look(guest, group, &now_ms, FALSE, 8);
    assert_int_equal(ha_guest_misses(guest, group), both | HA_GUEST_MISSES_BUT_LIVES);
    ha_guest_free(guest);
}

static void a_panic_counts_at_the_first_look(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaGroup) group = ha_group_new("web");
    HaGuest *guest = ha_guest_new("vm1");
    g_ptr_array_add(group->health, g_strdup("panic"));
    ha_guest_take(guest, "panic", FALSE, "its kernel has panicked");
    assert_true(ha_guest_judge(guest, group, 1000));
    assert_int_equal(guest->state, HA_GUEST_ILL);
    assert_int_equal(ha_guest_misses(guest, group), HA_GUEST_MISSES_ITSELF);
    ha_guest_free(guest);
}

static void a_start_begins_anew(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaGroup) group = looking();
    HaGuest *guest = ha_guest_new("vm1");
    gint64 now_ms = 1000;
    ha_guest_reset(guest, now_ms);
    assert_false(ha_guest_due(guest, group, now_ms + 119999));
    assert_true(ha_guest_due(guest, group, now_ms + 120000));
    assert_false(ha_guest_begin(guest, 5, now_ms)); /* the first sight of it is no other start */
    look(guest, group, &now_ms, TRUE, TRUE);
    assert_false(ha_guest_due(guest, group, now_ms + 130000 - 121001));
    assert_true(ha_guest_begin(guest, 6, now_ms));
    assert_int_equal(guest->state, HA_GUEST_UNKNOWN);
    assert_int_equal(look(guest, group, &now_ms, FALSE, FALSE), HA_GUEST_UNKNOWN);
    ha_guest_free(guest);
}

static HaView *watched(const char *probe)
{
    HaView *view = fixture_new(2);
    HaGroup *group = ha_group_new("web");
    g_ptr_array_add(group->health, g_strdup(probe));
    ha_sorted_put(view->config->groups, group);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", "node1", 512);
    g_free(fixture_vm(view, "vm1")->group);
    fixture_vm(view, "vm1")->group = g_strdup("web");
    return view;
}

static void whom_a_host_asks(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = watched("agent");
    HaReportVm *vm = (HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "vm1");
    assert_non_null(ha_guest_watch_group(view->config, "vm1"));
    assert_null(ha_guest_watch_group(view->config, "vm2"));
    assert_null(ha_guest_watch_group(view->config, "vm9"));
    assert_null(ha_guest_watch_group(NULL, "vm1"));
    assert_true(ha_guest_watch_may_ask(view->config, vm));
    vm->state = HA_VM_CRASHED;
    assert_true(ha_guest_watch_may_ask(view->config, vm));
    vm->state = HA_VM_PAUSED;
    assert_false(ha_guest_watch_may_ask(view->config, vm));
    vm->state = HA_VM_RUNNING;
    fixture_vm(view, "vm1")->pin = g_strdup("node2");
    assert_false(ha_guest_watch_may_ask(view->config, vm));
}

static void whose_memory_is_written_down(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaGroup) group = looking();
    group->health_dump = HA_DUMP_YES;
    assert_false(ha_guest_watch_dumps(group)); /* it is only told, and would stand still for nothing */
    group->on_unhealthy = HA_UNHEALTHY_RESTART;
    assert_true(ha_guest_watch_dumps(group));
    group->health_dump = HA_DUMP_NO;
    assert_false(ha_guest_watch_dumps(group));
}

static void whose_panic_is_left_to_hactl(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = watched("panic"), other = watched("agent");
    g_autofree char *text = ha_guest_watch_wards(view->config, fixture_report(view, "node1"), 50000);
    g_autofree char *none = ha_guest_watch_wards(other->config, fixture_report(other, "node1"), 50000);
    assert_true(ha_guest_watch_is_ward(text, 50000 + HA_WARDS_OLD_MS, "vm1"));
    assert_false(ha_guest_watch_is_ward(text, 50001 + HA_WARDS_OLD_MS, "vm1")); /* hactld is away */
    assert_false(ha_guest_watch_is_ward(text, 50000, "vm2"));
    assert_false(ha_guest_watch_is_ward(none, 50000, "vm1"));
    assert_false(ha_guest_watch_is_ward(NULL, 50000, "vm1"));
    assert_false(ha_guest_watch_is_ward("", 50000, ""));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(probes_are_read),
        cmocka_unit_test(who_answered_and_stops_is_ill),
        cmocka_unit_test(who_never_answered_is_not),
        cmocka_unit_test(a_closed_channel_gets_the_time_of_a_shutdown),
        cmocka_unit_test(a_hung_agent_is_no_hung_guest),
        cmocka_unit_test(a_panic_counts_at_the_first_look),
        cmocka_unit_test(a_start_begins_anew),
        cmocka_unit_test(whom_a_host_asks),
        cmocka_unit_test(whose_memory_is_written_down),
        cmocka_unit_test(whose_panic_is_left_to_hactl),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
