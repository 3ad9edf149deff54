/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain_hardware.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/plan/ha_uplink_loss.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/util/ha_vm_name.h"

/* ---- a VM ---- */

static char *failing_host_text(const HaCore *core, const HaConfigVm *vm, const HaConfigNode *node)
{
    const HaWish *wish = ha_node_wish(node);
    g_autofree char *cause = ha_hardware_cause(core->view, node->node);
    g_autofree char *fact = g_strdup_printf("the hardware of %s is failing (%s)", node->node, cause);
    if (ha_uplink_loss_spares(core->view, vm, node))
        return g_strdup_printf("%s, but the VM does not use that network, so it stays", fact);
    if (!ha_plan_leaves(core->view, vm, node)) {
        g_autofree char *typed = ha_vm_name_typed(vm->name);
        return g_strdup_printf("%s, but the settings alert and evacuation of the VM's group keep it there; to migrate "
                               "it anyway, run 'hactl migrate %s'",
            fact, typed);
    }
    if (wish->hold == HA_HOLD_NONE)
        return g_strdup_printf("%s, so the VM is to leave that host", fact);
    g_autofree char *hold = ha_evacuate_hold_text(core, node->node, wish->hold);
    return g_strdup_printf("%s, but the VM is not being evacuated: %s", fact, hold);
}

static char *home_text(const HaView *view, const HaConfigVm *vm, const HaConfigNode *home, gboolean runs)
{
    if (!runs)
        return g_strdup_printf("the VM's home host is %s, but only a running VM is migrated back", vm->home);
    if (home->grade == HA_GRADE_FAILING) {
        g_autofree char *cause = ha_hardware_cause(view, vm->home);
        return g_strdup_printf("the VM's home host is %s, whose hardware is failing (%s); after the repair, run "
                               "'hactl alert clear %s', then 'hactl undrain %s --return' to migrate it back",
            vm->home, cause, vm->home, vm->home);
    }
    if (home->wish.kind == HA_WISH_RETURN)
        return g_strdup_printf("the VM's home host is %s, and the return of its VMs has been requested", vm->home);
    return g_strdup_printf(
        "the VM's home host is %s; run 'hactl undrain %s --return' to migrate it back", vm->home, vm->home);
}

void ha_explain_hardware_vm(const HaCore *core, const HaConfigVm *vm, const HaNote *begun, GPtrArray *lines)
{
    const HaView *view = core->view;
    const char *where = ha_view_where(view, vm->name).node;
    const HaConfigNode *node = where ? ha_config_find_node(view->config, where) : NULL;
    const HaConfigNode *home = vm->home ? ha_config_find_node(view->config, vm->home) : NULL;
    if (begun && begun->alert && begun->from && g_strcmp0(where, begun->from) != 0)
        g_ptr_array_add(lines,
            g_strdup_printf("the evacuation of %s was caused by a hardware alert (%s)", begun->from, begun->alert));
    if (node && node->grade == HA_GRADE_FAILING)
        g_ptr_array_add(lines, failing_host_text(core, vm, node));
    if (home && home != node)
        g_ptr_array_add(lines, home_text(view, vm, home, where != NULL));
}

/* ---- a host ---- */

static char *evacuation_text(const HaCore *core, const HaConfigNode *node)
{
    const HaWish *wish = ha_node_wish(node);
    HaDrainState state = ha_core_drain(core, node->node);
    if (!wish->hardware || node->state != HA_NODE_ONLINE)
        return g_strdup("it receives no VMs");
    if (wish->hold != HA_HOLD_NONE && ha_evacuate_has_work(core, node)) {
        g_autofree char *hold = ha_evacuate_hold_text(core, node->node, wish->hold);
        return g_strdup_printf("its VMs are not being evacuated: %s", hold);
    }
    return g_strdup(state == HA_DRAIN_MOVING    ? "its VMs are being evacuated"
                    : state == HA_DRAIN_PARTIAL ? "some of its VMs cannot be evacuated"
                                                : "it receives no VMs");
}

static void add_grade(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    g_autofree char *cause = ha_hardware_cause(core->view, node->node);
    g_autofree char *effect = node->grade == HA_GRADE_FAILING
                                  ? evacuation_text(core, node)
                                  : g_strdup("it receives a VM only if no other host can run it");
    g_ptr_array_add(
        lines, g_strdup_printf("the host's hardware is %s (%s): %s", ha_health_grade_name(node->grade), cause, effect));
    g_ptr_array_add(
        lines, g_strdup_printf("run 'hactl health %s' to see all alerts; after the repair, run 'hactl alert clear %s'",
                   node->node, node->node));
}

void ha_explain_hardware_node(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    if (node->grade >= HA_GRADE_DEGRADED)
        add_grade(core, node, lines);
    g_autoptr(GPtrArray) muted = ha_hardware_muted(core->view, node);
    for (guint i = 0; i < muted->len; i++) {
        const HaAlert *alert = muted->pdata[i];
        g_autofree char *label = ha_alert_label(alert->component, alert->text);
        g_autofree char *mute = ha_alert_mute_text(alert, core->view->now_s);
        g_ptr_array_add(lines, g_strdup_printf("a critical hardware alert (%s) is %s; run 'hactl alert unmute %s' to "
                                               "let hactl act on it",
                                   label, mute, node->node));
    }
}
