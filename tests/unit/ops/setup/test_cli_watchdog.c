/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `hactl fence watchdog enable` plans, and what it refuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/ops/setup/cli_archive.h"
#include "agent/ops/setup/cli_watchdog_plan.h"

#include <string.h>

#define DISK "/dev/disk/by-id/wwn-1"
#define FRESH "settings=5 0 -\n"
#define RUNS(settings) "settings=" settings "\ninstalled=true\nruns=true\ncurrent=true\n"
#define BLANK "disk=2\n"
#define HEADER(uuid, slots)                                                                                            \
    "installed=true\ndisk=3\ndisk-text=" uuid "\ndisk-timeout=30\ndisk-wait=60\nslots=" slots "\n"

typedef struct {
    const char *hosts[4]; /* what each answers */
    const char *disk;
    guint links;
    guint32 sync_ms, timeout_s;
    gboolean force, allow_softdog;
    const char *agent; /* nullable: of a fence device for node3 */
    guint vms;
} Case;

/* Returns: (transfer full) the plan as shown, or the refusal. */
static char *outcome(const Case *given)
{
    g_autoptr(HaConfig) config = ha_config_new();
    g_autoptr(GPtrArray) hosts = g_ptr_array_new_with_free_func((GDestroyNotify)cli_watchdog_host_free);
    g_autoptr(GError) error = NULL;
    for (guint i = 0; given->hosts[i]; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i + 1);
        g_autofree char *text = g_strconcat("[host]\nwatchdog=/dev/watchdog0 (iTCO_wdt)\n", given->hosts[i], NULL);
        g_ptr_array_add(hosts, cli_watchdog_host_parse(node, text, NULL));
    }
    for (guint i = 0; i < given->vms; i++)
        g_ptr_array_add(config->vms, ha_config_vm_new("vm"));
    if (given->agent) {
        HaFenceDevice *device = ha_fence_device_new("fence-node3");
        device->agent = g_strdup(given->agent);
        g_ptr_array_add(device->hosts, g_strdup("node3"));
        g_ptr_array_add(config->fences, device);
    }
    const CliWatchdogInput input = {config, hosts, {1500, 1800, given->sync_ms, hosts->len == 2 && !given->sync_ms},
        given->links, given->disk, given->timeout_s, 20, given->force, given->allow_softdog};
    CliWatchdogPlan plan;
    if (!cli_watchdog_plan(&input, &plan, &error))
        return g_strconcat("refused: ", error->message, NULL);
    GString *out = g_string_new(NULL);
    cli_watchdog_plan_show(&input, &plan, 0, out);
    return g_string_free(out, FALSE);
}

static void plans_and_refusals(void **state G_GNUC_UNUSED)
{
    static const struct {
        Case given;
        const char *says;
    } rows[] = {
        {{{FRESH, FRESH, FRESH}, .links = 2}, "timeout is 10 s, and the other hosts wait 20 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2}, "node3: /dev/watchdog0 (iTCO_wdt); install sbd, drain, restart"},
        {{{FRESH, FRESH, FRESH}, .links = 2}, "switch reboot, therefore resets every host"},
        {{{FRESH, FRESH, FRESH}, .links = 1}, "refused: without a disk every host resets itself"},
        {{{FRESH, FRESH, FRESH "softdog=true\n"}, .links = 1, .force = TRUE},
            "refused: node3 has neither a hardware watchdog"},
        {{{FRESH, FRESH, FRESH "softdog=true\n"}, .links = 2, .agent = "fence_kdump"}, "--allow-softdog"},
        {{{FRESH, FRESH, FRESH "softdog=true\n"}, .links = 2, .agent = "fence_ipmilan"},
            "node3 has no hardware watchdog"},
        {{{FRESH, FRESH, FRESH "softdog=true\n"}, .links = 2, .allow_softdog = TRUE}, "node3 has no hardware watchdog"},
        {{{FRESH, FRESH, RUNS("10 25 -") "softdog=true\n"}, .links = 2}, "node3 has no hardware watchdog"},
        {{{FRESH, FRESH}, .links = 2, .force = TRUE}, "refused: with two hosts and no disk"},
        {{{FRESH, FRESH}, .links = 2, .sync_ms = 3300}, "timeout is 10 s, and the other hosts wait 22 s"},
        {{{FRESH, FRESH}, .links = 2, .sync_ms = 30000}, "timeout is 35 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2, .timeout_s = 5}, "refused: a watchdog timeout of 5 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2, .timeout_s = 121}, "choose 7 s to 120 s"},
        {{{FRESH, FRESH "obstacle=it is held; stop it\n", FRESH}, .links = 2}, "refused: node2: it is held; stop it"},
        {{{RUNS("15 35 -"), RUNS("15 35 -"), FRESH}, .links = 2}, "node2: /dev/watchdog0 (iTCO_wdt); no change"},
        {{{RUNS("15 35 -"), RUNS("15 35 -"), FRESH}, .links = 2}, "timeout is 15 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2, .vms = 200}, "timeout is 10 s"},
        {{{RUNS("10 25 -"), RUNS("10 25 -"), RUNS("10 25 -")}, .links = 2, .vms = 201}, "timeout is 30 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2, .vms = 1000}, "timeout is 30 s"},
        {{{FRESH, FRESH, FRESH}, .links = 2, .vms = 1000, .timeout_s = 20}, "timeout is 20 s"},
        {{{FRESH BLANK, FRESH BLANK}, DISK, 1, .vms = 1000}, "timeout is 30 s"},
        {{{RUNS("5 0 -") BLANK, FRESH BLANK}, DISK, 1}, "refused: sbd on node1 has neither a disk nor a third vote"},
        {{{FRESH BLANK, FRESH BLANK}, DISK, 1}, "Write an sbd header"},
        {{{FRESH BLANK, FRESH BLANK}, DISK, 1}, "timeout is 30 s, and the other hosts wait 60 s"},
        {{{FRESH "disk=4\n", FRESH "disk=4\n"}, DISK, 1, .force = TRUE}, "refused: " DISK " is not empty"},
        {{{FRESH BLANK, FRESH "disk=4\n"}, DISK, 1}, "refused: " DISK " is not empty, as read on node2"},
        {{{FRESH BLANK, FRESH "disk=1\ndisk-text=gone\n"}, DISK, 1}, "refused: node2 cannot use " DISK ": gone"},
        {{{FRESH HEADER("a", ""), FRESH BLANK}, DISK, 1}, "is not the same disk on node1 and on node2"},
        {{{FRESH HEADER("a", ""), FRESH HEADER("b", "")}, DISK, 1}, "is not the same disk"},
        {{{FRESH HEADER("a", "db7"), FRESH HEADER("a", "db7")}, DISK, 1}, "a slot for db7"},
        {{{RUNS("30 65 " DISK) HEADER("a", "node1;gone"), RUNS("30 65 " DISK) HEADER("a", "node1;gone")}, DISK, 1},
            "node2: /dev/watchdog0 (iTCO_wdt); no change"},
        {{{RUNS("30 65 " DISK) HEADER("a", ""), FRESH HEADER("a", "")}, DISK, 1, .timeout_s = 45},
            "cannot be written while sbd uses it"},
        {{{RUNS("30 65 /dev/mapper/x") BLANK, FRESH BLANK}, DISK, 1}, "is using another disk"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = outcome(&rows[i].given);
        if (!strstr(text, rows[i].says))
            fail_msg("row %u: %s", i, text);
    }
}

#define CIB(properties)                                                                                                \
    "<cib><configuration><crm_config><cluster_property_set id='s'>" properties                                         \
    "</cluster_property_set></crm_config><nodes/><resources/></configuration></cib>"
#define HAS(value) "<nvpair id='h' name='have-watchdog' value='" value "'/>"

/* Pacemaker exits on a host where the property is set and sbd is not running. */
static void a_restore_relies_on_no_missing_sbd(void **state G_GNUC_UNUSED)
{
    const char *saved = CIB(HAS("true") "<nvpair id='w' name='stonith-watchdog-timeout' value='20s'/>");
    g_autofree char *without = cli_archive_configuration(saved, CIB(HAS("false")), FALSE, NULL);
    assert_null(strstr(without, "stonith-watchdog-timeout"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plans_and_refusals),
        cmocka_unit_test(a_restore_relies_on_no_missing_sbd),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
