/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_after.h"

#include "agent/core/model/ha_group.h"
#include "agent/core/util/ha_vm_name.h"

#define LISTED_MAX 4U /* in a sentence; the command names all VMs */

static const char *group_of(const Hactl__ViewVm *vm)
{
    return vm->group ? vm->group : HA_GROUP_DEFAULT;
}

static gboolean has(const GPtrArray *names, const char *name)
{
    return g_ptr_array_find_with_equal_func((GPtrArray *)names, name, g_str_equal, NULL);
}

/* Returns: (transfer container) char*: @first, then the groups before or after it. */
static GPtrArray *groups_from(const Hactl__View *view, CliAfter which, const char *first)
{
    GPtrArray *groups = g_ptr_array_new();
    g_ptr_array_add(groups, (char *)first);
    for (guint next = 0; next < groups->len; next++) {
        for (gsize i = 0; i < view->n_groups; i++) {
            for (gsize j = 0; j < view->groups[i]->n_after; j++) {
                char *later = view->groups[i]->name, *earlier = view->groups[i]->after[j];
                char *from = which == CLI_AFTER_PREREQUISITES ? later : earlier;
                char *to = which == CLI_AFTER_PREREQUISITES ? earlier : later;
                if (g_str_equal(from, groups->pdata[next]) && !has(groups, to))
                    g_ptr_array_add(groups, to);
            }
        }
    }
    return groups;
}

static gboolean counts(const Hactl__ViewVm *vm, CliAfter which)
{
    if (which == CLI_AFTER_DEPENDENTS)
        return vm->wanted_running && vm->state != HA_VM_ABSENT;
    return !vm->wanted_running || (vm->state == HA_VM_ABSENT && vm->unmet);
}

GPtrArray *cli_after_find(const Hactl__View *view, CliAfter which, const char *vm, const GPtrArray *named)
{
    GPtrArray *found = g_ptr_array_new_with_free_func(g_free);
    const Hactl__ViewVm *own = cli_view_vm(view, vm);
    if (!own || !own->managed)
        return found;
    g_autoptr(GPtrArray) groups = groups_from(view, which, group_of(own));
    g_ptr_array_remove_index(groups, 0);
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *other = view->vms[i];
        if (other->managed && counts(other, which) && has(groups, group_of(other)) && !has(named, other->name))
            g_ptr_array_add(found, g_strdup(other->name));
    }
    return found;
}

/* "a, b and c"; "a, b, c, d and 7 more" */
static char *listed(const GPtrArray *names)
{
    GString *text = g_string_new(names->pdata[0]);
    for (guint i = 1; i < MIN(names->len, LISTED_MAX); i++)
        g_string_append_printf(text, "%s%s", i + 1 == names->len ? " and " : ", ", (char *)names->pdata[i]);
    if (names->len > LISTED_MAX)
        g_string_append_printf(text, " and %u more", names->len - LISTED_MAX);
    return g_string_free(text, FALSE);
}

/* Another `vm start` does not help a VM that should be running already. */
static void append_remedy(GString *text, const Hactl__View *view, CliAfter which, const GPtrArray *others)
{
    g_autoptr(GString) typed = g_string_new(NULL);
    g_autofree char *failing = NULL;
    for (guint i = 0; i < others->len; i++) {
        if (which == CLI_AFTER_DEPENDENTS || !cli_view_vm(view, others->pdata[i])->wanted_running)
            ha_vm_name_list_add(typed, others->pdata[i]);
        else if (!failing)
            failing = ha_vm_name_typed(others->pdata[i]);
    }
    if (typed->len)
        g_string_append_printf(
            text, "; run 'hactl vm %s %s' if needed", which == CLI_AFTER_DEPENDENTS ? "stop" : "start", typed->str);
    if (failing)
        g_string_append_printf(text, "; run 'hactl explain %s' to see why that VM does not start", failing);
}

char *cli_after_text(const Hactl__View *view, CliAfter which, const GPtrArray *named)
{
    g_autoptr(GPtrArray) vms = g_ptr_array_new(), others = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < named->len; i++) {
        g_autoptr(GPtrArray) found = cli_after_find(view, which, named->pdata[i], named);
        if (found->len && !has(vms, named->pdata[i]))
            g_ptr_array_add(vms, named->pdata[i]);
        for (guint j = 0; j < found->len; j++)
            if (g_hash_table_add(seen, g_strdup(found->pdata[j])))
                g_ptr_array_add(others, g_strdup(found->pdata[j]));
    }
    if (others->len == 0)
        return NULL;
    g_autofree char *own = listed(vms), *related = listed(others);
    const char *is = others->len == 1 ? "is" : "are";
    GString *text = g_string_new(NULL);
    if (which == CLI_AFTER_PREREQUISITES)
        g_string_printf(
            text, "%s depend%s on %s (after=), which %s stopped", own, vms->len == 1 ? "s" : "", related, is);
    else
        g_string_printf(
            text, "%s depend%s on %s (after=) and %s still running", related, others->len == 1 ? "s" : "", own, is);
    append_remedy(text, view, which, others);
    return g_string_free(text, FALSE);
}
