/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a manifest wants of VMs. */
#include "agent/core/requests/ha_apply_pass.h"

#include <string.h>

#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/rules/ha_start_again.h"
#include "agent/core/requests/ha_define.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_unknown.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/requests/ha_snapshots.h"

/* Most often it is the name that is wrong. Returns: (transfer full). */
static char *without_definition(const HaConfig *config, const char *vm)
{
    g_autoptr(GPtrArray) names = ha_unknown_names(config->vms);
    const char *meant = ha_unknown_meant(vm, names);
    g_autofree char *hidden = ha_unknown_hidden(vm);
    return g_strdup_printf("is new%s%s%s and has no definition; %s%s%sspecify its libvirt XML with \"xml: FILE\"",
        hidden ? ", has " : "", hidden ? hidden : "", hidden ? " in its name," : "", meant ? "did you mean " : "",
        meant ? meant : "", meant ? "? Otherwise, " : "");
}

/* Returns: borrowed; NULL, and a refusal, when the VM's new definition can't be had. */
static const HaNeeds *new_needs(HaApplyPass *pass, const HaManifestVm *vm)
{
    const HaNeeds *needs = vm->hash ? ha_view_needs(pass->view, vm->hash) : NULL;
    if (!vm->hash)
        ha_apply_refuse_vm(pass, vm->name, without_definition(pass->view->config, vm->name));
    else if (!needs)
        ha_apply_refuse_vm(pass, vm->name,
            g_strdup_printf("refers to definition %.12s..., which this host does not have; specify its libvirt XML "
                            "with \"xml: FILE\"",
                vm->hash));
    else if (strcmp(needs->name, vm->name) != 0)
        ha_apply_refuse_vm(pass, vm->name,
            g_strdup_printf("has a definition for domain %s; use the VM's own definition, or name the VM %s",
                needs->name, needs->name));
    else
        return needs;
    return NULL;
}

static gboolean may_look_local(const HaApplyPass *pass, const HaNeeds *needs)
{
    return pass->flags.allow_local || ha_apply_adds_pool_of(pass, needs->local_disk);
}

static void add_vm(HaApplyPass *pass, const HaManifestVm *vm)
{
    const HaNeeds *needs = new_needs(pass, vm);
    if (!needs)
        return;
    if (needs->local_disk && !may_look_local(pass, needs)) {
        ha_apply_refuse_vm(pass, vm->name,
            g_strdup_printf(
                "has a disk that only one host can access: %s; " HA_GROUND_LOCAL_REMEDY, needs->local_disk));
        return;
    }
    char *refusal = ha_define_name_refusal(pass->view, needs);
    if (refusal) {
        ha_apply_refuse_vm(pass, vm->name, refusal);
        return;
    }
    HaChange *change = ha_change_new(HA_CHANGE_VM_ADD, vm->name, NULL, vm->hash);
    change->mem_mib = needs->mem_mib;
    change->vcpus = needs->vcpus;
    change->group = g_strdup(vm->group);
    change->running = vm->role != HA_ROLE_STOPPED;
    ha_apply_set(pass, change);
    HaApplyLine *line = ha_apply_say(pass, HA_APPLY_ADD, HA_APPLY_VMS, vm->name,
        g_strdup_printf("to group %s, %s", vm->group, change->running ? HA_WORDING_STARTS : "will stay stopped"));
    line->starts = change->running;
    line->defines = TRUE;
}

static void change_group(HaApplyPass *pass, const HaManifestVm *vm, const HaConfigVm *old, GString *text)
{
    const char *group = old->group ? old->group : HA_GROUP_DEFAULT;
    if (strcmp(group, vm->group) == 0)
        return;
    HaChange *change = ha_change_new(HA_CHANGE_VM_GROUP_SET, vm->name, NULL, NULL);
    change->group = g_strdup(vm->group);
    ha_apply_set(pass, change);
    g_string_append_printf(text, "group %s -> %s", group, vm->group);
}

/* Returns: whether the VM gets a new definition. */
static gboolean change_definition(HaApplyPass *pass, const HaManifestVm *vm, const HaConfigVm *old, GString *text)
{
    if (!vm->hash || g_strcmp0(vm->hash, old->definition) == 0)
        return FALSE;
    const HaNeeds *needs = new_needs(pass, vm);
    char *refusal = needs ? ha_define_refusal(pass->view, old, needs, may_look_local(pass, needs)) : NULL;
    if (needs && !refusal)
        refusal = ha_snapshots_define_refusal(pass->view, old, needs, FALSE);
    if (refusal)
        ha_apply_refuse_vm(pass, vm->name, refusal);
    if (!needs || refusal)
        return FALSE;
    const HaNeeds *present = old->definition ? ha_view_needs(pass->view, old->definition) : NULL;
    g_autofree char *summary = ha_define_summary(present, needs);
    ha_apply_set(pass, ha_define_change(pass->view, old, needs));
    g_string_append_printf(text, "%s" HA_WORDING_DEFINES " at its next start (%s)", text->len ? ", " : "", summary);
    return TRUE;
}

/* Returns: whether the VM will be started. */
static gboolean change_role(HaApplyPass *pass, const HaManifestVm *vm, const HaConfigVm *old, GString *text)
{
    gboolean running = vm->role == HA_ROLE_RUNNING;
    if (vm->role == HA_ROLE_KEEP || running == ha_park_wanted(old))
        return FALSE;
    char *held = running ? ha_vm_hold_refusal(pass->view, vm->name, NULL) : NULL;
    if (held) {
        ha_apply_refuse_vm(pass, vm->name, held);
        return FALSE;
    }
    if (!running && old->wanted_running && !pass->flags.stop) {
        ha_apply_refuse_vm(pass, vm->name,
            g_strdup_printf("is running, but the manifest lists it as stopped; add --stop to allow the shutdown, or "
                            "remove \"running: no\""));
        return FALSE;
    }
    gboolean asks = !running && ha_guest_off_possible(pass->view, old);
    HaChange *change = asks ? ha_guest_off_change(pass->view, vm->name, "manifest", NULL, NULL)
                            : ha_change_new(HA_CHANGE_ROLE_SET, vm->name, NULL, NULL);
    change->running = running;
    ha_apply_set(pass, change);
    g_string_append_printf(text, "%s%s", text->len ? ", " : "", running ? HA_WORDING_STARTS : "will be shut down");
    return running;
}

/* It may be wanted running already: then nothing is written, and its failures are cleaned up all the same. */
static void try_again(HaApplyPass *pass, const HaManifestVm *vm, const HaConfigVm *old, GString *text)
{
    if (vm->role != HA_ROLE_RUNNING || !ha_start_again_helps(pass->view, old))
        return;
    g_ptr_array_add(pass->apply->again, g_strdup(vm->name));
    if (old->wanted_running)
        g_string_append_printf(text, "%shas failed and will be retried", text->len ? ", " : "");
}

static void change_vm(HaApplyPass *pass, const HaManifestVm *vm, const HaConfigVm *old)
{
    g_autoptr(GString) text = g_string_new(NULL);
    change_group(pass, vm, old, text);
    gboolean defines = change_definition(pass, vm, old, text);
    gboolean starts = change_role(pass, vm, old, text);
    try_again(pass, vm, old, text);
    if (!text->len)
        return;
    HaApplyLine *line = ha_apply_say(pass, HA_APPLY_CHANGE, HA_APPLY_VMS, vm->name, g_strdup(text->str));
    line->starts = starts;
    line->defines = defines;
}

static void compare_vms(HaApplyPass *pass)
{
    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        const HaConfigVm *old = ha_config_find_vm(pass->config, vm->name);
        if (strcmp(vm->group, HA_GROUP_DEFAULT) != 0 && !ha_config_find_group(pass->config, vm->group) &&
            !ha_sorted_find(pass->manifest->groups, vm->group))
            ha_apply_refuse_vm(pass, vm->name,
                g_strdup_printf(
                    "is assigned to group %s, which does not exist; add the group to the groups section", vm->group));
        else if (old)
            change_vm(pass, vm, old);
        else
            add_vm(pass, vm);
    }
}

static void leave_vms(HaApplyPass *pass)
{
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        HaVmState state = ha_view_where(pass->view, vm->name).state;
        gboolean stopped = state == HA_VM_ABSENT && !ha_park_wanted(vm);
        if (ha_sorted_find(pass->manifest->vms, vm->name))
            continue;
        if (pass->flags.prune && pass->manifest->vms->len == 0) { /* it may be only about groups, or cut short */
            ha_apply_say(pass, HA_APPLY_LEAVE, HA_APPLY_VMS, vm->name,
                g_strdup("not removed, because the manifest lists no VMs"));
            continue;
        }
        if (!pass->flags.prune || !stopped) {
            const char *reason = state == HA_VM_UNKNOWN ? "not known to be stopped: a host is not reporting its VMs"
                                                        : "not stopped: a running VM is never removed";
            ha_apply_say(pass, HA_APPLY_LEAVE, HA_APPLY_VMS, vm->name,
                g_strdup(pass->flags.prune ? reason : "not in the manifest"));
            continue;
        }
        char *kept = ha_snapshots_remove_refusal(pass->view, vm);
        if (!kept)
            kept = ha_vm_hold_refusal(pass->view, vm->name, NULL);
        if (kept) {
            ha_apply_say(pass, HA_APPLY_LEAVE, HA_APPLY_VMS, vm->name, kept);
            continue;
        }
        ha_apply_say(pass, HA_APPLY_REMOVE, HA_APPLY_VMS, vm->name, g_strdup("not in the manifest"));
        g_ptr_array_add(pass->late, ha_change_new(HA_CHANGE_VM_REMOVE, vm->name, NULL, NULL));
    }
}

void ha_apply_vms(HaApplyPass *pass)
{
    compare_vms(pass);
    leave_vms(pass);
}
