/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Is a host that was updated back in every respect? */
#include "agent/core/plan/ha_update_plan.h"

#include "agent/core/storage/ha_pool_users.h"
#include <string.h>

#include "agent/core/ground/ha_ground.h"

/* Hosts differ in these until the last one is updated. */
static const char *const passing[] = {"versions", "hactl-conf-differs", NULL};

static void add(GPtrArray *faults, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);
static void add(GPtrArray *faults, const char *key, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_ptr_array_add(faults, g_strdup_printf("%s\t%s", key, text));
}

/* @pools: HaPoolSpec*. @cloned: look at the storage that their clones mount, instead of all other. */
static void add_storage(const HaReport *report, const GPtrArray *pools, gboolean cloned, GPtrArray *faults)
{
    for (guint i = 0; i < report->storage->len; i++) {
        const HaReportStorage *storage = report->storage->pdata[i];
        const char *problem = ha_report_storage_problem(storage);
        if (problem && ha_pool_users_needs_clone(pools, storage->key) == cloned)
            add(faults, storage->key, "the host cannot access storage %s: %s", storage->key, problem);
    }
}

static void add_concerns(const HaView *view, const char *node, GPtrArray *faults)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        if (strcmp(concern->subject, node) == 0 && concern->severity <= HA_FINDING_WARNING &&
            !g_strv_contains(passing, concern->id))
            add(faults, concern->id, "%s; %s", concern->text, concern->remedy);
    }
}

/* What a VM of its own lacks there. Room and rules are no fault of the host. */
static gboolean is_fault(HaBlock block)
{
    return block == HA_BLOCK_NODE_BRIDGE || block == HA_BLOCK_NODE_STORAGE || block == HA_BLOCK_NODE_CPU ||
           block == HA_BLOCK_NODE_GROUND || block == HA_BLOCK_NODE_MOVE;
}

static gboolean needs_clone(const HaView *view, const HaConfigVm *vm, const GPtrArray *pools)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    for (guint i = 0; needs && i < needs->storage->len; i++)
        if (ha_pool_users_needs_clone(pools, needs->storage->pdata[i]))
            return TRUE;
    return FALSE;
}

static void add_homes(const HaView *view, const char *node, const GPtrArray *unmounted, GPtrArray *faults)
{
    g_autoptr(HaPromises) none = ha_promises_new();
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        g_autofree char *detail = NULL;
        if (g_strcmp0(vm->home, node) != 0)
            continue;
        HaBlock block = ha_place_check_home(view, vm->name, node, none, &detail);
        if (is_fault(block) && !(block == HA_BLOCK_NODE_STORAGE && needs_clone(view, vm, unmounted)))
            add(faults, vm->name, "%s cannot return to the host: %s%s%s%s", vm->name, ha_block_text(block, NULL),
                detail ? " (" : "", detail ? detail : "", detail ? ")" : "");
    }
}

GPtrArray *ha_update_faults(const HaView *view, const char *node)
{
    GPtrArray *faults = g_ptr_array_new_with_free_func(g_free);
    const HaConfigNode *known = ha_config_find_node(view->config, node);
    const HaReport *report = ha_view_report(view, node);
    if (!known || known->state != HA_NODE_ONLINE)
        add(faults, "pacemaker", "Pacemaker reports the host as %s (run 'systemctl start corosync pacemaker' there)",
            known ? ha_node_state_word(known->state) : "removed");
    if (!report) {
        add(faults, "hactld", "hactld is not reporting (run 'systemctl start hactld' on the host)");
        return faults;
    }
    if (report->libvirt != HA_LIBVIRT_OK)
        add(faults, "libvirt", "libvirt is not responding%s%s", report->libvirt_error ? ": " : "",
            report->libvirt_error ? report->libvirt_error : "");
    if (report->definitions_missing)
        add(faults, "definitions", "the host has not yet received %u VM definition%s", report->definitions_missing,
            report->definitions_missing == 1 ? "" : "s");
    g_autoptr(GPtrArray) unmounted = known && known->standby ? ha_pool_specs_read(view->config) : ha_pool_specs_new();
    add_storage(report, unmounted, FALSE, faults);
    add_concerns(view, node, faults);
    add_homes(view, node, unmounted, faults);
    return faults;
}

GPtrArray *ha_update_mount_faults(const HaView *view, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(view->config, node);
    const HaReport *report = known && !known->standby ? ha_view_report(view, node) : NULL;
    g_autoptr(GPtrArray) pools = ha_pool_specs_read(view->config);
    for (guint i = 0; report && i < report->storage->len; i++) {
        if (!ha_pool_users_needs_clone(pools, ((const HaReportStorage *)report->storage->pdata[i])->key))
            continue;
        GPtrArray *faults = g_ptr_array_new_with_free_func(g_free);
        add_storage(report, pools, TRUE, faults);
        return faults;
    }
    return NULL;
}

/* A tab is in no key. */
static char *key_of(const char *fault)
{
    return g_strndup(fault, strcspn(fault, "\t"));
}

char *ha_update_keys(const GPtrArray *faults)
{
    GString *keys = g_string_new(NULL);
    for (guint i = 0; i < faults->len; i++) {
        g_autofree char *key = key_of(faults->pdata[i]);
        g_string_append_printf(keys, "%s%s", i ? "\t" : "", key);
    }
    return g_string_free(keys, FALSE);
}

char *ha_update_missing(const GPtrArray *faults, const char *before)
{
    g_auto(GStrv) known = g_strsplit(before ? before : "", "\t", -1);
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    for (guint i = 0; i < faults->len; i++) {
        g_autofree char *key = key_of(faults->pdata[i]);
        if (!g_strv_contains((const char *const *)known, key))
            g_ptr_array_add(parts, strchr(faults->pdata[i], '\t') + 1);
    }
    return parts->len ? ha_note_join(parts) : NULL;
}
