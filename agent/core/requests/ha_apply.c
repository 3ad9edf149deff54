/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_apply.h"

#include <string.h>

#include "agent/core/requests/ha_cancel.h"
#include "agent/core/requests/ha_apply_pass.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_group_start.h"
#include "agent/core/util/ha_field.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/plan/ha_park.h"

static const char *const words[HA_APPLY_KINDS] = {"add", "change", "remove", "leave", "refuse"};

const char *ha_apply_word(HaApplyKind kind)
{
    g_assert(kind < HA_APPLY_KINDS);
    return words[kind];
}

static void line_free(gpointer data)
{
    HaApplyLine *line = data;
    g_free(line->subject);
    g_free(line->text);
    g_free(line);
}

void ha_apply_free(HaApply *apply)
{
    if (!apply)
        return;
    g_ptr_array_unref(apply->lines);
    g_ptr_array_unref(apply->changes);
    g_ptr_array_unref(apply->again);
    g_free(apply);
}

/* ---- migration policies ---- */

#define POLICIES "migration_policies"

/* @text: (transfer full), nullable: the property goes. */
static HaChange *property_change(const char *prefix, const char *name, char *text)
{
    HaChange *change = ha_change_new(text ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, text);
    change->name = g_strconcat(prefix, name, NULL);
    g_free(text);
    return change;
}

static void compare_policies(HaApplyPass *pass)
{
    const GPtrArray *wanted = pass->manifest->policies;
    for (guint i = 0; i < wanted->len; i++) {
        const HaPolicy *policy = wanted->pdata[i], *old = ha_sorted_find(pass->policies, policy->name);
        if (old && ha_policy_equal(old, policy))
            continue;
        g_autoptr(HaPolicy) fresh = ha_policy_new(policy->name);
        char *text = ha_field_changes(ha_policy_fields, old ? old : fresh, policy);
        ha_apply_say(pass, old ? HA_APPLY_CHANGE : HA_APPLY_ADD, POLICIES, policy->name, text);
        ha_apply_set(pass, property_change(HA_POLICY_PROPERTY, policy->name, ha_policy_format(policy)));
    }
}

static gboolean names_policy(const GPtrArray *groups, const char *policy)
{
    for (guint i = 0; i < groups->len; i++)
        if (strcmp(((const HaGroup *)groups->pdata[i])->migration, policy) == 0)
            return TRUE;
    return FALSE;
}

/* Of the groups as they will be. */
static void leave_policies(HaApplyPass *pass, const GPtrArray *groups)
{
    for (guint i = 0; i < pass->policies->len; i++) {
        const HaPolicy *policy = pass->policies->pdata[i];
        gboolean used = names_policy(groups, policy->name);
        if (ha_sorted_find(pass->manifest->policies, policy->name))
            continue;
        if (!pass->flags.prune || used) {
            ha_apply_say(
                pass, HA_APPLY_LEAVE, POLICIES, policy->name, g_strdup(used ? "in use" : "not in the manifest"));
            continue;
        }
        ha_apply_say(pass, HA_APPLY_REMOVE, POLICIES, policy->name, g_strdup("not in the manifest"));
        g_ptr_array_add(pass->late, property_change(HA_POLICY_PROPERTY, policy->name, NULL));
    }
}

/* ---- what hardware alerts mean ---- */

#define HEALTH "health"

static void compare_health(HaApplyPass *pass)
{
    const GPtrArray *wanted = pass->manifest->health;
    g_autoptr(GPtrArray) known = ha_gradings_read(pass->config);
    for (guint i = 0; i < wanted->len; i++) {
        const HaGrading *grading = wanted->pdata[i], *old = ha_sorted_find(known, grading->name);
        if (old && ha_grading_equal(old, grading))
            continue;
        g_autoptr(HaGrading) fresh = ha_grading_new(grading->name);
        ha_apply_say(pass, old ? HA_APPLY_CHANGE : HA_APPLY_ADD, HEALTH, grading->name,
            ha_field_changes(ha_grading_fields, old ? old : fresh, grading));
        ha_apply_set(pass, property_change(HA_GRADING_PROPERTY, grading->name, ha_grading_format(grading)));
    }
    for (guint i = 0; i < known->len; i++) {
        const HaGrading *grading = known->pdata[i];
        if (ha_sorted_find(wanted, grading->name))
            continue;
        ha_apply_say(pass, pass->flags.prune ? HA_APPLY_REMOVE : HA_APPLY_LEAVE, HEALTH, grading->name,
            g_strdup("not in the manifest"));
        if (pass->flags.prune)
            g_ptr_array_add(pass->late, property_change(HA_GRADING_PROPERTY, grading->name, NULL));
    }
}

/* ---- what hosts call networks ---- */

#define NETWORKS "networks"

static void compare_networks(HaApplyPass *pass)
{
    const GPtrArray *wanted = pass->manifest->networks;
    g_autoptr(GPtrArray) known = ha_networks_read(pass->config);
    for (guint i = 0; i < wanted->len; i++) {
        const HaNetworks *networks = wanted->pdata[i], *old = ha_sorted_find(known, networks->node);
        g_autofree char *text = ha_networks_format(networks);
        if (old && ha_networks_equal(old, networks))
            continue;
        if (!ha_config_find_node(pass->config, networks->node)) {
            ha_apply_say(pass, HA_APPLY_REFUSE, NETWORKS, networks->node,
                g_strdup("there is no such host; run 'hactl node list' to see the hosts"));
            continue;
        }
        ha_apply_say(pass, old ? HA_APPLY_CHANGE : HA_APPLY_ADD, NETWORKS, networks->node, g_strdup(text));
        ha_apply_set(pass, property_change(HA_NETWORKS_PROPERTY, networks->node, g_strdup(text)));
    }
    for (guint i = 0; i < known->len; i++) {
        const char *node = ((const HaNetworks *)known->pdata[i])->node;
        if (ha_sorted_find(wanted, node))
            continue;
        ha_apply_say(pass, pass->flags.prune ? HA_APPLY_REMOVE : HA_APPLY_LEAVE, NETWORKS, node,
            g_strdup("not in the manifest"));
        if (pass->flags.prune)
            g_ptr_array_add(pass->late, property_change(HA_NETWORKS_PROPERTY, node, NULL));
    }
}

/* ---- groups ---- */

static void compare_groups(HaApplyPass *pass)
{
    for (guint i = 0; i < pass->manifest->groups->len; i++) {
        const HaGroup *group = pass->manifest->groups->pdata[i], *old = ha_config_find_group(pass->config, group->name);
        if (strcmp(group->migration, HA_POLICY_DEFAULT) != 0 && !ha_sorted_find(pass->policies, group->migration) &&
            !ha_sorted_find(pass->manifest->policies, group->migration) && !ha_policy_builtin(group->migration))
            ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_GROUPS, group->name,
                g_strdup_printf("uses migration policy %s, which does not exist; add the policy to migration_policies",
                    group->migration));
        if (old && ha_group_equal(old, group))
            continue;
        char *too_old = ha_group_start_refusal(pass->view, group);
        if (too_old)
            ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_GROUPS, group->name, too_old);
        g_autoptr(HaGroup) fresh = ha_group_new(group->name);
        char *text = ha_field_changes(ha_group_fields, old ? old : fresh, group);
        ha_apply_say(pass, old ? HA_APPLY_CHANGE : HA_APPLY_ADD, HA_APPLY_GROUPS, group->name, text);
        ha_apply_set(pass, ha_change_group_set(group));
    }
}

/* VMs leave a group with what is set, which comes after what goes: Pacemaker would find them without their template. */
static gboolean is_left_now(const HaApplyPass *pass, const char *group)
{
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        if (g_strcmp0(vm->group, group) == 0 && !ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            return TRUE;
    }
    return FALSE;
}

static void leave_groups(HaApplyPass *pass, const GPtrArray *used)
{
    for (guint i = 0; i < pass->config->groups->len; i++) {
        const HaGroup *group = pass->config->groups->pdata[i];
        gboolean keeps = ha_strings_find(used, group->name) || strcmp(group->name, HA_GROUP_DEFAULT) == 0;
        gboolean left_now = is_left_now(pass, group->name);
        if (ha_sorted_find(pass->manifest->groups, group->name))
            continue;
        if (!pass->flags.prune || keeps || left_now) {
            ha_apply_say(pass, HA_APPLY_LEAVE, HA_APPLY_GROUPS, group->name,
                g_strdup(keeps               ? "in use"
                         : pass->flags.prune ? "still has VMs until this change is applied; apply the manifest again to remove the group"
                                             : "not in the manifest"));
            continue;
        }
        ha_apply_say(pass, HA_APPLY_REMOVE, HA_APPLY_GROUPS, group->name, g_strdup("not in the manifest"));
        HaChange *change = ha_change_new(HA_CHANGE_GROUP_DELETE, NULL, NULL, NULL);
        change->group = g_strdup(group->name);
        g_ptr_array_add(pass->late, change);
    }
}

/* ---- all of it ---- */

static gboolean concerns_only_others(const GPtrArray *changes, const char *vm)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (!change->vm || g_str_equal(change->vm, vm))
            return FALSE;
    }
    return TRUE;
}

/* A change of the configuration under a migration may end in a restart. */
static void check_moves(HaApplyPass *pass)
{
    for (guint i = 0; pass->apply->changes->len && i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        HaMoveState state = ha_move_state(pass->view, vm);
        if (state == HA_MOVE_NONE || (ha_move_is_marked(vm) && concerns_only_others(pass->apply->changes, vm->name)))
            continue;
        g_autofree char *advice = ha_cancel_queued_advice(pass->view, vm);
        char *text = g_strdup_printf(HA_APPLY_MIGRATING " (%s); %s", advice ? "queued" : ha_move_state_text(state),
            advice ? advice : "wait until 'hactl status' shows no migration");
        ha_apply_refuse_vm(pass, vm->name, text)->migrating = TRUE;
    }
}

static void move_late(HaApplyPass *pass)
{
    for (guint i = 0; i < pass->late->len; i++) {
        g_ptr_array_add(pass->apply->changes, pass->late->pdata[i]);
        pass->late->pdata[i] = NULL;
    }
}

HaApply *ha_apply_plan(const HaView *view, const HaManifest *manifest, HaApplyFlags flags)
{
    g_autoptr(GPtrArray) policies = ha_policies_read(view->config);
    g_autoptr(GPtrArray) late = g_ptr_array_new_with_free_func((GDestroyNotify)ha_change_free);
    HaApply *apply = g_new0(HaApply, 1);
    apply->lines = g_ptr_array_new_with_free_func(line_free);
    apply->changes = ha_change_list_new();
    apply->again = g_ptr_array_new_with_free_func(g_free);
    HaApplyPass pass = {view, view->config, manifest, flags, policies, late, apply};
    ha_apply_pools(&pass);
    compare_policies(&pass);
    compare_health(&pass);
    compare_networks(&pass);
    ha_apply_hosts(&pass);
    compare_groups(&pass);
    ha_apply_vms(&pass);
    ha_apply_rules(&pass);
    g_autoptr(GPtrArray) used = ha_apply_groups_used(&pass);
    leave_groups(&pass, used);
    g_autoptr(GPtrArray) groups = ha_apply_groups_after(&pass);
    leave_policies(&pass, groups);
    ha_apply_leave_pools(&pass);
    ha_apply_check_after(&pass, groups); /* before what goes is handed over: a removed VM holds no disk */
    move_late(&pass);
    check_moves(&pass);
    if (apply->n_refusals)
        g_ptr_array_set_size(apply->changes, 0), g_ptr_array_set_size(apply->again, 0);
    return apply;
}

/* ---- export ---- */

HaManifest *ha_apply_export(const HaConfig *config)
{
    HaManifest *manifest = ha_manifest_new();
    g_ptr_array_unref(manifest->policies);
    manifest->policies = ha_policies_read(config);
    g_ptr_array_unref(manifest->health);
    manifest->health = ha_gradings_read(config);
    g_ptr_array_unref(manifest->networks);
    manifest->networks = ha_networks_read(config);
    ha_apply_export_pools(config, manifest);
    g_ptr_array_unref(manifest->rules);
    manifest->rules = ha_placements_copy_rules(config->placements);
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (ha_site_name_valid(node->site)) /* crm_attribute accepts names that a manifest does not */
            ha_manifest_add_host(manifest, node->node, node->site);
    }
    for (guint i = 0; i < config->groups->len; i++)
        g_ptr_array_add(manifest->groups, ha_group_copy(config->groups->pdata[i]));
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        HaManifestVm *out = ha_manifest_vm_new(vm->name);
        if (vm->group) {
            g_free(out->group);
            out->group = g_strdup(vm->group);
        }
        out->hash = ha_hash_check(vm->definition) ? g_strdup(vm->definition) : NULL;
        out->role = ha_park_wanted(vm) ? HA_ROLE_RUNNING : HA_ROLE_STOPPED;
        g_ptr_array_add(manifest->vms, out);
    }
    ha_manifest_sort(manifest);
    return manifest;
}
