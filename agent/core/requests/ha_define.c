/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_define.h"

#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ground/ha_ground_nvram.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/model/ha_mac.h"
#include "agent/core/model/ha_size.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_startable.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/requests/ha_snapshots.h"

#include <string.h>

#define LAST_WITH_IDS_ALONE "0.1."

/* ---- may it? ---- */

static const HaNeeds *needs_of(const HaView *view, const HaConfigVm *vm)
{
    return vm->definition ? ha_view_needs(view, vm->definition) : NULL;
}

/* What the VM is now: by its definition, else by the host where it runs. Returns: borrowed, NULL when nobody knows. */
static const char *uuid_of(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *old = needs_of(view, vm);
    const HaReportVm *report = old ? NULL : ha_view_where(view, vm->name).report;
    return old ? old->uuid : report ? report->uuid : NULL;
}

/* Returns: the capacity of the host that has most; 0 when no host says. */
static guint64 largest_host(const HaView *view, const char **ret_node)
{
    guint64 largest = 0;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        guint64 capacity = 0, used = 0;
        ha_view_node_mem(view, node, &capacity, &used);
        if (capacity > largest) {
            largest = capacity;
            *ret_node = node;
        }
    }
    return largest;
}

char *ha_define_refusal(const HaView *view, const HaConfigVm *vm, const HaNeeds *needs, gboolean allow_local)
{
    const HaNeeds *old = needs_of(view, vm);
    const char *uuid = uuid_of(view, vm), *node = NULL;
    guint64 largest = largest_host(view, &node);
    if (strcmp(needs->name, vm->name) != 0)
        return g_strdup_printf("the definition is for %s, not %s, and a VM cannot be renamed this way; keep the name, "
                               "and use 'hactl vm rename'",
            needs->name, vm->name);
    if (uuid && g_strcmp0(needs->uuid, uuid) != 0)
        return g_strdup_printf("the definition has UUID %s, but %s has %s, and a VM's UUID cannot be changed; keep the "
                               "UUID, or add a new VM with 'hactl vm add'",
            needs->uuid, vm->name, uuid);
    if (largest && needs->mem_mib > largest)
        return g_strdup_printf("%s would need %" G_GUINT64_FORMAT " MiB, but no host has that much memory for VMs (the "
                               "largest, %s, has %" G_GUINT64_FORMAT " MiB); reduce the VM's memory",
            vm->name, needs->mem_mib, node, largest);
    if (needs->local_disk && !allow_local && !(old && old->local_disk))
        return g_strdup_printf("%s would have a disk that only one host can access: %s; " HA_GROUND_LOCAL_REMEDY,
            vm->name, needs->local_disk);
    return NULL;
}

/* ---- its size ---- */

/* What the VM takes as long as it is not started anew. */
static void taken(const HaView *view, const HaConfigVm *vm, guint64 *ret_mem_mib, guint32 *ret_vcpus)
{
    HaWhere where = ha_view_where(view, vm->name);
    gboolean stopped = where.state == HA_VM_ABSENT;
    *ret_mem_mib = where.report ? (where.report->mem_bytes + (1u << 20) - 1) >> 20 : stopped ? 0 : vm->mem_mib;
    *ret_vcpus = where.report ? where.report->vcpus : stopped ? 0 : vm->vcpus;
}

char *ha_define_name_refusal(const HaView *view, const HaNeeds *needs)
{
    const char *name = needs->name;
    HaWhere where = ha_view_where(view, name);
    g_autofree char *template = ha_needs_template(needs);
    if (template)
        return g_strdup_printf("has the unexpanded template placeholder %s in its definition; render the template and use the result",
            template);
    if (where.report && where.report->uuid && g_strcmp0(where.report->uuid, needs->uuid) != 0) {
        g_autofree char *typed = ha_vm_name_typed(name);
        return g_strdup_printf("is already running on %s outside the cluster with a different UUID (%s), so this "
                               "definition would create a second copy; on %s, run 'hactl vm add --from-libvirt %s' to "
                               "adopt the running VM, or shut it down first",
            where.node, where.report->uuid, where.node, typed);
    }
    for (guint i = 0; !ha_name_check(name) && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        if (report && report->version && g_str_has_prefix(report->version, LAST_WITH_IDS_ALONE))
            return g_strdup_printf("has a name that hactl %s on %s does not support; upgrade hactl on every host first",
                report->version, node->node);
    }
    return NULL;
}

HaChange *ha_define_change(const HaView *view, const HaConfigVm *vm, const HaNeeds *needs)
{
    HaWhere where = ha_view_where(view, vm->name);
    HaChange *change = ha_change_new(HA_CHANGE_VM_DEFINE, vm->name, where.report ? where.node : NULL, needs->hash);
    taken(view, vm, &change->mem_mib, &change->vcpus);
    change->mem_mib = MAX(change->mem_mib, needs->mem_mib);
    change->vcpus = MAX(change->vcpus, needs->vcpus);
    return change;
}

char *ha_define_summary(const HaNeeds *old, const HaNeeds *needs)
{
    GString *text = g_string_new(NULL);
    if (old && old->mem_mib != needs->mem_mib)
        g_string_append_printf(
            text, "memory %" G_GUINT64_FORMAT " -> %" G_GUINT64_FORMAT " MiB", old->mem_mib, needs->mem_mib);
    if (old && old->vcpus != needs->vcpus)
        g_string_append_printf(text, "%svcpu %u -> %u", text->len ? ", " : "", old->vcpus, needs->vcpus);
    if (!text->len)
        g_string_append(text, "same memory and vCPUs");
    return g_string_free(text, FALSE);
}

static void tell_list(GPtrArray *parts, const char *what, const GPtrArray *old, const GPtrArray *now)
{
    for (guint i = 0; i < old->len; i++)
        if (!ha_strings_find(now, old->pdata[i]))
            g_ptr_array_add(parts, g_strdup_printf("%s %s -> none", what, (const char *)old->pdata[i]));
    for (guint i = 0; i < now->len; i++)
        if (!ha_strings_find(old, now->pdata[i]))
            g_ptr_array_add(parts, g_strdup_printf("%s none -> %s", what, (const char *)now->pdata[i]));
}

/* What hactl reads of a definition; `hactl vm diff` shows the rest. */
static GPtrArray *parts_of(const HaNeeds *old, const HaNeeds *now)
{
    GPtrArray *parts = g_ptr_array_new_with_free_func(g_free);
    if (old && old->mem_mib != now->mem_mib)
        g_ptr_array_add(parts, g_strdup_printf("memory %" G_GUINT64_FORMAT " -> %" G_GUINT64_FORMAT " MiB", old->mem_mib,
                                   now->mem_mib));
    if (old && old->vcpus != now->vcpus)
        g_ptr_array_add(parts, g_strdup_printf("vcpu %u -> %u", old->vcpus, now->vcpus));
    if (old) {
        tell_list(parts, "disk", old->disks, now->disks);
        tell_list(parts, "network", old->bridges, now->bridges);
        tell_list(parts, "MAC address", old->macs, now->macs);
    }
    if (!parts->len)
        g_ptr_array_add(parts, g_strdup("changes other than memory and vCPUs"));
    return parts;
}

/* ---- the request ---- */

static GPtrArray *defined_note(const HaView *view, const HaConfigVm *vm, const HaRequest *request)
{
    g_autoptr(GPtrArray) parts = parts_of(needs_of(view, vm), request->needs);
    g_autofree char *summary = ha_note_join(parts), *subject = g_strconcat("vms.", vm->name, NULL);
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_VM_DEFINED);
    note->vm = g_strdup(vm->name);
    const char *by = request->by ? request->by : "admin";
    gboolean disks = g_str_has_prefix(by, HA_DEFINE_BY_DISKS);
    note->text = disks ? g_strdup_printf("a snapshot or block job changed the disks of the running VM (%s); its next "
                                         "start will use the current disks",
                             by + strlen(HA_DEFINE_BY_DISKS))
                       : g_strdup_printf("%s, effective at its next start; requested by %s", summary, by);
    for (guint i = 0; i < parts->len && !disks; i++)
        ha_note_changed(note, subject, g_strdup(parts->pdata[i]));
    g_ptr_array_add(notes, note);
    return notes;
}

/* Until its next start nobody would notice; then it stays down. Returns: (transfer full) nullable. */
static char *nowhere_warning(const HaView *view, const HaConfigVm *vm, const HaNeeds *needs)
{
    g_autofree char *nowhere = ha_startable_with(view, vm->name, needs), *typed = ha_vm_name_typed(vm->name);
    return nowhere ? g_strdup_printf("no host could start %s with this definition: %s; before its next start, run "
                                     "'hactl vm edit %s' to correct the definition, or add what is missing to a host",
                         vm->name, nowhere, typed)
                   : NULL;
}

static gboolean follows_disks(const HaRequest *request)
{
    return request->by && g_str_has_prefix(request->by, HA_DEFINE_BY_DISKS);
}

/* Disks that a running VM writes to already must be recorded at any size, or its next start would use stale ones. */
static char *size_refusal(const HaView *view, const HaRequest *request)
{
    return follows_disks(request) ? NULL : ha_size_refusal_of_vm(view, request->needs);
}

/* Pacemaker counts the new size at once, and would not adopt the VM on a target that lacks the room for it. */
static void cancel_outgrown_move(HaCore *core, const HaRequest *request, const HaConfigVm *vm, const HaChange *change)
{
    guint64 capacity_mib = 0, used_mib = 0;
    if (!vm->pin || change->mem_mib <= vm->mem_mib)
        return;
    ha_view_node_mem(core->view, vm->pin, &capacity_mib, &used_mib);
    if (used_mib + change->mem_mib - vm->mem_mib <= capacity_mib)
        return;
    ha_moves_cancel(core, vm->name, request->by ? request->by : "admin");
    ha_write_warn(core, g_strdup_printf("the queued migration of %s is canceled, because %s lacks the memory for its "
                                        "new size", vm->name, vm->pin));
}

void ha_define_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    const HaView *view = core->view;
    HaMoveState state = ha_move_state(view, vm);
    g_autofree char *refusal = NULL, *typed = ha_vm_name_typed(vm->name);
    if (g_strcmp0(request->expected, vm->definition) != 0) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "the definition of %s has changed since your change was prepared; run 'hactl vm diff %s' to see the "
            "current definition, then make your change again",
            vm->name, typed);
    } else if (g_strcmp0(request->needs->hash, vm->definition) == 0) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s already has this definition", vm->name);
    } else if (state != HA_MOVE_NONE && ha_queue_wait(core, vm) == HA_WAIT_NONE) {
        /* A parameter that changes under a migration may end in a restart. */
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s is being migrated (%s); wait until 'hactl vm show %s' shows no migration", vm->name, ha_move_state_text(state),
            typed);
    } else if ((refusal = ha_define_refusal(view, vm, request->needs, request->allow_local)) ||
               (refusal = ha_snapshots_define_refusal(view, vm, request->needs, follows_disks(request))) ||
               (refusal = ha_disk_refusal(view, vm->name, request->needs, needs_of(view, vm))) ||
               (refusal = size_refusal(view, request))) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", refusal);
    } else {
        /* A VM that is down has nothing to lose: the start that a simulation would object to is its own. */
        gboolean down = ha_start_failed_is_down(view, vm), failed = down && vm->wanted_running;
        GPtrArray *changes = ha_change_list_new();
        HaChange *change = ha_define_change(view, vm, request->needs);
        change->running = follows_disks(request);
        g_ptr_array_add(changes, change);
        cancel_outgrown_move(core, request, vm, change);
        ha_write_warn(core, ha_mac_warning(view, request->needs, needs_of(view, vm)));
        ha_write_warn(core, ha_ground_nvram_warning(view, request->needs));
        ha_write_warn(core, nowhere_warning(view, vm, request->needs));
        ha_write(core, effects, changes, !down, defined_note(view, vm, request), request->id,
            failed ? g_strdup_printf("%s has a new definition; run 'hactl vm start %s' to retry the start", vm->name, typed)
                   : g_strdup_printf("%s has a new definition, effective at its next start", vm->name));
    }
}

/* ---- what a VM no longer takes ---- */

/* Returns: (transfer full) nullable. */
static HaChange *smaller(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = needs_of(view, vm);
    HaVmState state = ha_view_where(view, vm->name).state;
    if (!needs || (state != HA_VM_RUNNING && state != HA_VM_ABSENT) || ha_move_state(view, vm) != HA_MOVE_NONE)
        return NULL;
    HaChange *change = ha_define_change(view, vm, needs);
    if (change->mem_mib < vm->mem_mib || change->vcpus < vm->vcpus) {
        change->mem_mib = MIN(change->mem_mib, vm->mem_mib);
        change->vcpus = MIN(change->vcpus, vm->vcpus);
        return change;
    }
    ha_change_free(change);
    return NULL;
}

/* Give back what a VM no longer takes; nothing while a move is in flight. Starts at most one write. */
static void ha_define_settle(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *vms = core->view->config->vms;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    for (guint i = 0; i < vms->len; i++) {
        HaChange *change = smaller(core->view, vms->pdata[i]);
        if (change)
            g_ptr_array_add(changes, change);
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_define = {.act = ha_define_settle};
