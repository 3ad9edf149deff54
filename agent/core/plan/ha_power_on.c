/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_power_on.h"

#include <string.h>

#include "agent/core/model/ha_halt.h"
#include "agent/core/model/ha_note.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/util/ha_vm_name.h"

char *ha_power_on_missing(const HaView *view, const HaShutdown *shutdown)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        gboolean back = node->state == HA_NODE_ONLINE && report && report->libvirt == HA_LIBVIRT_OK;
        if (!back && ha_shutdown_boot(shutdown, node->node))
            g_ptr_array_add(names, node->node);
    }
    return names->len ? ha_note_join(names) : NULL;
}

void ha_power_on_free(HaPowerOn *next)
{
    if (!next)
        return;
    g_ptr_array_unref(next->vms);
    g_free(next->why);
    g_free(next);
}

/* @why: (transfer full), nullable. */
static void wait_for(HaPowerOn *next, HaPowerOnWait wait, char *why)
{
    if (wait <= next->wait) {
        g_free(why);
        return;
    }
    next->wait = wait;
    g_free(next->why);
    next->why = why;
}

/* ---- storage ---- */

/* Returns: (transfer full) the first pool of @needs that the host of @report cannot use; NULL: it can use all.
 * @named: HaPoolSpec*. */
static char *lacks(const HaReport *report, const HaNeeds *needs, const GPtrArray *named)
{
    for (guint i = 0; i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        const HaReportStorage *pool = ha_report_find_storage(report, key);
        const char *problem = pool ? ha_report_storage_problem(pool) : "not probed yet";
        if (!problem && !pool->shared && ha_pool_users_needs_clone(named, key)) /* the empty mount point answers */
            problem = "Pacemaker has not mounted it yet";
        if (problem && !ha_needs_is_hosts(key))
            return g_strdup_printf("%s (%s: %.*s)", key, report->node, (int)strcspn(problem, ";"), problem);
    }
    return NULL;
}

/* @ret_why: (transfer full); set unless READY. */
static HaPowerOnWait storage_of(const HaView *view, const HaConfigVm *vm, char **ret_why)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    g_autoptr(GPtrArray) named = ha_pool_specs_read(view->config);
    g_autofree char *lacking = NULL;
    guint reaching = 0;
    for (guint i = 0; needs && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        if (!report || node->state != HA_NODE_ONLINE || node->standby)
            continue;
        g_autofree char *here = lacks(report, needs, named);
        reaching += !here;
        if (!lacking)
            lacking = g_steal_pointer(&here);
    }
    /* While its mount is missing, an image on shared storage looks local too, but no host is on record for it. */
    if (!lacking || (reaching && needs->local_disk && vm->disk_host))
        return HA_POWER_ON_READY;
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    *ret_why = g_strdup_printf("%s is waiting for its storage, %s; bring the storage back, or run 'hactl shutdown "
                               "--resume' to start the other VMs first, or 'hactl vm stop %s' to leave this VM off",
        vm->name, lacking, typed);
    return reaching ? HA_POWER_ON_UNEVEN : HA_POWER_ON_STORAGE;
}

/* ---- Pacemaker ---- */

static gboolean is_active(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++)
        if (((const HaConfigPlace *)vm->places->pdata[i])->active)
            return TRUE;
    return FALSE;
}

static void wait_for_cluster(HaPowerOn *next, const HaConfig *config)
{
    HaHalt halt = ha_halt_of(config);
    const char *remedy = NULL, *text = halt == HA_HALT_NONE ? NULL : ha_halt_text(halt, &remedy);
    if (text)
        wait_for(next, HA_POWER_ON_BUSY, g_strdup_printf("%s; %s", text, remedy));
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (node->state == HA_NODE_UNCLEAN)
            wait_for(next, HA_POWER_ON_BUSY,
                g_strdup_printf("no VM starts until %s has been fenced; if fencing fails, verify in person that the "
                                "host is powered off, then run 'hactl fence confirm %s'",
                    node->node, node->node));
    }
}

/* A start ends when the guest is ready, as its group defines that. */
static void wait_for_earlier(HaPowerOn *next, const HaConfigVm *vm)
{
    if (!vm->wanted_running || !vm->managed)
        return;
    if (ha_config_vm_acts(vm))
        wait_for(next, HA_POWER_ON_BUSY, g_strdup_printf("waiting for %s to start", vm->name));
    else if (!is_active(vm))
        wait_for(next, HA_POWER_ON_IDLE, g_strdup_printf("waiting for %s to start", vm->name));
}

/* ---- the next step ---- */

/* @passed: what the VMs that are passed over wait for. */
static void take_parked(HaPowerOn *next, const HaView *view, const HaConfigVm *vm, HaPowerOn *passed)
{
    char *why = NULL;
    HaPowerOnWait storage = storage_of(view, vm, &why);
    if (storage == HA_POWER_ON_STORAGE && passed) {
        wait_for(passed, storage, why);
        return;
    }
    wait_for(next, storage, why);
    /* After a cancellation. Pacemaker may never record it, as on a host in maintenance. */
    if (vm->managed && (is_active(vm) || ha_config_vm_acts(vm)))
        wait_for(next, ha_config_vm_acts(vm) ? HA_POWER_ON_BUSY : HA_POWER_ON_IDLE,
            g_strdup_printf("waiting for Pacemaker to record that %s is off", vm->name));
    g_ptr_array_add(next->vms, vm->name);
}

static HaPowerOn *next_new(void)
{
    HaPowerOn *next = g_new0(HaPowerOn, 1);
    next->vms = g_ptr_array_new();
    return next;
}

HaPowerOn *ha_power_on_next(const HaView *view, gboolean impatient)
{
    g_autoptr(HaShutdownPlan) plan = ha_shutdown_plan_of(view);
    HaPowerOn *next = next_new(), *passed = next_new();
    const GPtrArray *steps = ha_shutdown_plan_steps(plan, 0);
    wait_for_cluster(next, view->config);
    for (guint i = steps->len; i-- > 0;) {
        const HaShutdownStep *step = steps->pdata[i];
        for (guint j = 0; j < step->vms->len; j++) {
            const HaConfigVm *vm = ha_config_find_vm(view->config, step->vms->pdata[j]);
            if (vm && ha_shutdown_parked(vm))
                take_parked(next, view, vm, impatient ? passed : NULL);
        }
        next->tier = step->tier;
        if (next->vms->len)
            break;
        for (guint j = 0; j < step->vms->len; j++) {
            const HaConfigVm *vm = ha_config_find_vm(view->config, step->vms->pdata[j]);
            if (vm)
                wait_for_earlier(next, vm);
        }
    }
    gboolean found = next->vms->len > 0;
    ha_power_on_free(found ? passed : next);
    return found ? next : passed;
}
