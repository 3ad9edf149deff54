/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster as it will be when a manifest is applied: may it be so? */
#include "agent/core/requests/ha_apply_pass.h"

#include <string.h>

#include "agent/core/model/ha_group_members.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/util/ha_sorted.h"

/* One VM of it, sorted by its group, or by its uuid. */
typedef struct {
    const char *key; /* first */
    const char *vm;
} Keyed;

static void add_keyed(GPtrArray *array, const char *key, const char *vm)
{
    if (!key)
        return;
    Keyed *keyed = g_new0(Keyed, 1);
    *keyed = (Keyed){key, vm};
    g_ptr_array_add(array, keyed);
}

static const char *uuid_of(const HaView *view, const char *hash)
{
    const HaNeeds *needs = hash ? ha_view_needs(view, hash) : NULL;
    return needs ? needs->uuid : NULL;
}

/* Two VMs with one uuid would be one machine to libvirt. */
static void check_uuids(HaApplyPass *pass)
{
    g_autoptr(GPtrArray) uuids = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        const HaManifestVm *wanted = ha_sorted_find(pass->manifest->vms, vm->name);
        const char *hash = wanted && wanted->hash ? wanted->hash : vm->definition;
        if (!ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            add_keyed(uuids, uuid_of(pass->view, hash), vm->name);
    }
    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        if (!ha_config_find_vm(pass->config, vm->name))
            add_keyed(uuids, uuid_of(pass->view, vm->hash), vm->name);
    }
    ha_sorted_sort(uuids);
    for (guint i = 1; i < uuids->len; i++) {
        const Keyed *a = uuids->pdata[i - 1], *b = uuids->pdata[i];
        if (strcmp(a->key, b->key) != 0)
            continue;
        const char *named = ha_sorted_find(pass->manifest->vms, b->vm) ? b->vm : a->vm;
        ha_apply_refuse_vm(pass, named,
            g_strdup_printf(
                "has the same UUID as %s (%s); give each VM a unique UUID", named == b->vm ? a->vm : b->vm, b->key));
    }
}

/* Of the VMs as they will be: a disk may pass from one to the other in one manifest. What is so already refuses nothing
 * that has nothing to do with it. */
static void check_disks(HaApplyPass *pass)
{
    g_autoptr(GPtrArray) uses = g_ptr_array_new_with_free_func((GDestroyNotify)ha_disk_use_free);
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        const HaManifestVm *wanted = ha_sorted_find(pass->manifest->vms, vm->name);
        const char *hash = wanted && wanted->hash ? wanted->hash : vm->definition;
        if (hash && !ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            ha_disk_uses_add(uses, vm->name, ha_view_needs(pass->view, hash));
    }
    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        if (vm->hash && !ha_config_find_vm(pass->config, vm->name))
            ha_disk_uses_add(uses, vm->name, ha_view_needs(pass->view, vm->hash));
    }
    ha_disk_uses_add_running(uses, pass->view);
    ha_disk_uses_judge(uses);
    for (guint i = 0; i < uses->len; i++) {
        const HaDiskUse *use = uses->pdata[i];
        const HaManifestVm *wanted = ha_sorted_find(pass->manifest->vms, use->vm);
        const HaConfigVm *old = ha_config_find_vm(pass->config, use->vm);
        const HaNeeds *present = old && old->definition ? ha_view_needs(pass->view, old->definition) : NULL;
        if (!use->other || !wanted || !wanted->hash || ha_disk_among(present, use->disk))
            continue;
        g_autofree char *offence = ha_disk_offence("would write", use->disk, use->other, use->other_disk);
        gboolean based = ha_disk_is_read(use->disk) || ha_disk_is_read(use->other_disk);
        ha_apply_refuse_vm(
            pass, use->vm, g_strdup_printf("%s; %s", offence, based ? HA_DISK_BASE_REMEDY : HA_DISK_REMEDY));
    }
}

GPtrArray *ha_apply_groups_used(const HaApplyPass *pass)
{
    GPtrArray *used = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        if (vm->group && !ha_sorted_find(pass->manifest->vms, vm->name) &&
            !ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            g_ptr_array_add(used, g_strdup(vm->group));
    }
    for (guint i = 0; i < pass->manifest->vms->len; i++)
        g_ptr_array_add(used, g_strdup(((const HaManifestVm *)pass->manifest->vms->pdata[i])->group));
    ha_strings_sort(used);
    return used;
}

GPtrArray *ha_apply_groups_after(const HaApplyPass *pass)
{
    GPtrArray *groups = g_ptr_array_new();
    for (guint i = 0; i < pass->config->groups->len; i++) {
        HaGroup *group = pass->config->groups->pdata[i];
        if (!ha_sorted_find(pass->manifest->groups, group->name) &&
            !ha_apply_is_removed(pass, HA_CHANGE_GROUP_DELETE, group->name))
            g_ptr_array_add(groups, group);
    }
    for (guint i = 0; i < pass->manifest->groups->len; i++)
        g_ptr_array_add(groups, pass->manifest->groups->pdata[i]);
    ha_sorted_sort(groups);
    return groups;
}

/* Returns: (transfer full) HaRulesMember*, ascending vm: with the groups they will have, where they run now. */
static GPtrArray *members_after(const HaApplyPass *pass)
{
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_rules_member_free);
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        const HaManifestVm *wanted = ha_sorted_find(pass->manifest->vms, vm->name);
        const char *group = wanted ? wanted->group : vm->group ? vm->group : HA_GROUP_DEFAULT;
        if (!ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            g_ptr_array_add(members, ha_group_member(pass->view, vm->name, group));
    }
    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        if (!ha_config_find_vm(pass->config, vm->name))
            g_ptr_array_add(members, ha_rules_member_new(vm->name, vm->group, NULL));
    }
    ha_sorted_sort(members);
    return members;
}

/* Of the groups, VMs and nodes together; and what runs lies already as the new rules ask. */
static void check_rules(HaApplyPass *pass, const GPtrArray *groups)
{
    g_autoptr(GPtrArray) members = members_after(pass), nodes = g_ptr_array_new();
    g_autoptr(GError) error = NULL;
    for (guint i = 0; i < pass->config->nodes->len; i++)
        g_ptr_array_add(nodes, ((const HaConfigNode *)pass->config->nodes->pdata[i])->node);
    if (pass->apply->changes->len + pass->late->len && !ha_rules_check(groups, members, nodes, &error))
        ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_GROUPS, NULL, g_strdup(error->message))->names_group = TRUE;
    for (guint i = 0; i < groups->len; i++) {
        const HaGroup *group = groups->pdata[i];
        g_autoptr(GError) broken = NULL;
        if (ha_apply_touches(pass, group->name) && !ha_rules_check_running(group, members, &broken))
            ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_GROUPS, group->name, g_strdup(broken->message))->names_group =
                TRUE;
    }
    ha_apply_check_sites(pass, groups, members);
    if (pass->apply->changes->len + pass->late->len)
        ha_apply_check_rules(pass, groups, members);
}

void ha_apply_check_after(HaApplyPass *pass, const GPtrArray *groups)
{
    check_rules(pass, groups);
    check_disks(pass);
    check_uuids(pass);
    ha_apply_check_size(pass);
}
