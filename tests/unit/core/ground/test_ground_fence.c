/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts that can't log in to a fence device that they may have to use, and devices that are slow. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/util/ha_wording.h"
#include "tests/unit/support/core_fixture.h"

static HaView *view_with_device(void)
{
    HaView *view = fixture_new(3);
    HaFenceDevice *device = ha_fence_device_new("hactl-fence-n1");
    device->access = g_new0(HaFenceAccess, 1);
    g_ptr_array_add(view->config->fences, device);
    return view;
}

static void says(HaView *view, const char *node, const char *reason, gint64 took_ms)
{
    HaFact *fact = ha_fact_new("fence-login", "hactl-fence-n1", reason, took_ms);
    fact->cause = ha_wording_login_cause(reason);
    g_ptr_array_add(fixture_report(view, node)->facts, fact);
}

static void a_host_without_the_password_is_named(void **state G_GNUC_UNUSED)
{
    for (guint covered = 0; covered < 2; covered++) {
        g_autoptr(HaView) view = view_with_device();
        says(view, "node2", covered ? NULL : "no route", 300);
        says(view, "node3", "cat: /etc/hactl/fence/n1: No such file or directory", 300);
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(concerns->len, covered ? 1 : 2);
        const HaFinding *concern = concerns->pdata[covered ? 0 : 1];
        assert_string_equal(concern->subject, "node3");
        assert_int_equal(concern->severity, covered ? HA_FINDING_WARNING : HA_FINDING_ERROR);
        assert_non_null(strstr(concern->text, "/etc/hactl/fence/n1"));
        assert_non_null(strstr(concern->remedy, "mode 600"));
    }
}

static void a_slow_device_is_named_with_its_seconds(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = view_with_device();
    says(view, "node2", NULL, 14400);
    says(view, "node3", NULL, 15500);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_non_null(strstr(concern->text, "14.4 s"));
    assert_non_null(strstr(concern->remedy, "--resource hactl-fence-n1 --set-parameter cipher"));
    says(view, "node1", NULL, 240); /* one host gets a quick answer: the others are busy */
    g_autoptr(GPtrArray) none = ha_ground_judge(view);
    assert_int_equal(none->len, 0);
}

static HaFenceDevice *bmc(HaView *view, const char *name, const char *host, const char *address)
{
    HaFenceDevice *device = ha_fence_device_new(name);
    device->access = g_new0(HaFenceAccess, 1);
    device->access->address = g_strdup(address);
    g_ptr_array_add(device->hosts, g_strdup(host));
    g_ptr_array_add(view->config->fences, device);
    return device;
}

static void one_bmc_does_not_fence_two_hosts(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *address, *host, *port, *system;
        guint says;
    } seconds[] = {
        {"10.0.9.1", "node2", NULL, NULL, 1},
        {"10.0.9.1", "node2", "623", NULL, 1},  /* what is usual */
        {"10.0.9.1", "node2", "6232", NULL, 0}, /* virtual BMCs */
        {"10.0.9.1", "node2", NULL, "/redfish/v1/Systems/2", 0},
        {"10.0.9.1", "node1", NULL, NULL, 0}, /* two devices of one host */
        {"10.0.9.2", "node2", NULL, NULL, 0},
    };
    for (guint i = 0; i < G_N_ELEMENTS(seconds); i++) {
        g_autoptr(HaView) view = fixture_new(2);
        bmc(view, "n1", "node1", "10.0.9.1");
        HaFenceDevice *second = bmc(view, "n2", seconds[i].host, seconds[i].address);
        second->access->port = g_strdup(seconds[i].port);
        second->access->system = g_strdup(seconds[i].system);
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(concerns->len, seconds[i].says);
        const HaFinding *concern = concerns->len ? concerns->pdata[0] : NULL;
        assert_true(
            !concern || (strstr(concern->text, "the device for node2") &&
                            strstr(concern->text, "the device for node1") && concern->severity == HA_FINDING_ERROR));
    }
}

/* Debian 13's fence-agents does not bring it. */
static void the_watchdog_setup_installs_its_own_agent(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = view_with_device();
    says(view, "node2", "the fence agent fence_sbd is not installed on that host", 0);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    assert_non_null(strstr(((const HaFinding *)concerns->pdata[0])->remedy, "hactl fence watchdog enable"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_watchdog_setup_installs_its_own_agent),
        cmocka_unit_test(a_host_without_the_password_is_named),
        cmocka_unit_test(a_slow_device_is_named_with_its_seconds),
        cmocka_unit_test(one_bmc_does_not_fence_two_hosts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
