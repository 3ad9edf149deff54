/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan.h"

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/migration/ha_carry.h"
#include "agent/core/model/ha_halt.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/plan/ha_place_hangs.h"

/* The agent would wait there for libvirt, and fail minutes later. */
static gboolean libvirt_is_away(const HaView *view, const char *node)
{
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    return report && report->libvirt == HA_LIBVIRT_AWAY;
}

/* Pacemaker leaves the resources of such a host alone, but nothing would keep the mover from migrating a VM.
 * Returns: (transfer full), nullable. */
static char *host_maintenance(const HaView *view, const char *vm)
{
    const char *here = ha_view_where(view, vm).node;
    const HaConfigNode *node = here ? ha_config_find_node(view->config, here) : NULL;
    g_autofree char *remedy = NULL;
    if (!node || !node->maintenance)
        return NULL;
    g_free(ha_block_words(HA_BLOCK_NODE_MAINTENANCE, NULL, vm, here, &remedy));
    return g_strdup_printf("the VM runs on %s, which Pacemaker is not managing; %s", here, remedy);
}

static HaBlock movable_state(const HaView *view, HaWhere where, char **ret_detail)
{
    if (where.copies > 1)
        return HA_BLOCK_UNKNOWN;
    switch (where.state) {
    case HA_VM_RUNNING:
    case HA_VM_MIGRATING:
        return HA_BLOCK_NONE;
    case HA_VM_UNKNOWN:
        if (libvirt_is_away(view, where.node)) {
            *ret_detail = g_strdup(where.node);
            return HA_BLOCK_NODE_LIBVIRT;
        }
        /* Pacemaker's history says where it is: the agent can still move it (hactld may be down there). */
        return where.node ? HA_BLOCK_NONE : HA_BLOCK_UNKNOWN;
    case HA_VM_PAUSED:
    case HA_VM_IO_ERROR:
    case HA_VM_CRASHED:
    case HA_VM_POSTCOPY_BROKEN:
        *ret_detail = g_strdup_printf("its state is %s%s", ha_vm_state_word(where.state),
            where.state == HA_VM_PAUSED ? " (or the guest has suspended itself)" : "");
        return HA_BLOCK_NOT_RUNNING;
    case HA_VM_ABSENT:
        *ret_detail = g_strdup("it is not running; run 'hactl status' to see why");
        return HA_BLOCK_NOT_RUNNING;
    case HA_VM_INCOMING:
    case HA_VM_STATES:
        return HA_BLOCK_UNKNOWN;
    }
    return HA_BLOCK_UNKNOWN;
}

static const HaConfigPlace *failed_place(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failed)
            return place;
    }
    return NULL;
}

/* Wanted, running, and by Pacemaker's account nowhere: it is half-way through a migration (or is about to start it). A
 * pin would change its target, which costs a reboot. */
static gboolean half_way(const HaConfigVm *vm, HaWhere where)
{
    gboolean active = FALSE;
    for (guint i = 0; i < vm->places->len; i++)
        active |= ((const HaConfigPlace *)vm->places->pdata[i])->active;
    return vm->wanted_running && where.node && !active;
}

static char *snapshots(const HaView *view, const char *vm)
{
    const HaReportVm *report = ha_view_where(view, vm).report;
    return report && report->snapshots
               ? g_strdup_printf("it has %u snapshot%s", report->snapshots, report->snapshots == 1 ? "" : "s")
               : NULL;
}

/* Returns: (transfer full), nullable. */
static char *busy_with(const HaView *view, const char *vm)
{
    const char *node = ha_view_where(view, vm).node;
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_BUSY, vm) : NULL;
    return fact ? g_strdup(fact->text) : ha_vm_hold_text(view, vm, NULL);
}

/* Pacemaker has to stop the VM before it can move that resource. Returns: (transfer full), nullable. */
static char *stands_on_resource(const HaConfigVm *vm)
{
    const HaConfigCoupling *order = ha_coupling_find(vm, HA_COUPLING_ON_TOP);
    return order ? g_strdup_printf("%s starts it after %s, which has to move with it", order->constraint, order->other)
                 : NULL;
}

/* What it runs by says what its images are; where that is not known, @next does. Returns: (transfer full), nullable. */
static char *uncopied(const HaView *view, const HaConfigVm *vm, const HaNeeds *next)
{
    const HaReportVm *report = ha_view_where(view, vm->name).report;
    const HaNeeds *running = report && report->definition ? ha_view_needs(view, report->definition) : NULL;
    const char *against = (running ? running : next)->uncopied;
    if (against)
        return g_strdup(against);
    return next->based_disk ? ha_carry_against_base(next->based_disk) : ha_ground_local_against(view, vm);
}

static HaBlock movable_now(const HaView *view, const HaConfigVm *vm, char **ret_detail)
{
    HaWhere where = ha_view_where(view, vm->name);
    HaBlock hangs = where.state == HA_VM_IO_ERROR ? HA_BLOCK_NONE : ha_place_hangs(view, vm, ret_detail);
    return hangs != HA_BLOCK_NONE ? hangs : movable_state(view, where, ret_detail);
}

static char *not_wanted(const char *vm, HaBlock block)
{
    g_autofree char *typed = ha_vm_name_typed(vm);
    return g_strdup_printf("%s; run 'hactl vm start %s' to start it",
        block == HA_BLOCK_NOT_RUNNING ? "it is stopped" : "it should be stopped, but Pacemaker has not stopped it yet",
        typed);
}

HaBlock ha_plan_movable(const HaView *view, const char *vm, char **ret_detail)
{
    return ha_plan_movable_with(view, vm, FALSE, ret_detail);
}

HaBlock ha_plan_movable_with(const HaView *view, const char *vm, gboolean copies, char **ret_detail)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    if (!known)
        return HA_BLOCK_NOT_MANAGED;
    g_autofree char *detail = NULL;
    HaBlock block = HA_BLOCK_NONE;
    const HaNeeds *needs = known->definition ? ha_view_needs(view, known->definition) : NULL;
    const HaConfigPlace *failed = failed_place(known);
    const char *local_disk = ha_ground_local_disk(view, known);
    if (view->config->disarmed)
        block = HA_BLOCK_DISARMED;
    else if (view->config->maintenance || !known->managed)
        block = HA_BLOCK_UNMANAGED;
    else if ((detail = host_maintenance(view, vm)))
        block = HA_BLOCK_NODE_MAINTENANCE;
    else if (ha_halt_of(view->config) == HA_HALT_NO_DEVICE)
        block = HA_BLOCK_NO_DEVICE;
    else if (!needs)
        block = HA_BLOCK_UNKNOWN;
    else if (local_disk && !copies) {
        block = HA_BLOCK_LOCAL_DISK;
        detail = g_strdup(local_disk);
    } else if (local_disk && (detail = uncopied(view, known, needs))) {
        block = HA_BLOCK_LOCAL_DISK;
    } else if (needs->host_device) {
        block = HA_BLOCK_HOST_DEVICE;
        detail = g_strdup(needs->host_device);
    } else if ((detail = busy_with(view, vm))) {
        block = HA_BLOCK_BUSY;
    } else if ((detail = snapshots(view, vm))) {
        block = HA_BLOCK_SNAPSHOT;
    } else if ((detail = stands_on_resource(known))) {
        block = HA_BLOCK_ORDERED;
    } else if (failed) {
        block = HA_BLOCK_PACEMAKER;
        detail =
            g_strdup_printf("on %s: %s", failed->node, failed->exit_reason ? failed->exit_reason : "no reason given");
    } else if (!known->wanted_running) { /* a pin would be in vain, as often as it is set */
        block = ha_view_where(view, vm).state == HA_VM_ABSENT ? HA_BLOCK_NOT_RUNNING : HA_BLOCK_UNKNOWN;
        detail = not_wanted(vm, block);
    } else if (known->off.since_s) {
        block = HA_BLOCK_NOT_RUNNING;
        detail = g_strdup("its guest has been asked to shut down");
    } else if (half_way(known, ha_view_where(view, vm))) {
        block = HA_BLOCK_UNKNOWN;
        detail = g_strdup("Pacemaker is currently migrating or starting the VM; " HA_BLOCK_SOON);
    } else
        block = movable_now(view, known, &detail);
    if (ret_detail)
        *ret_detail = g_steal_pointer(&detail);
    return block;
}
