/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_clone.h"

#include "agent/core/util/ha_sorted.h"

HaClone *ha_clone_new(const char *id, const char *directory, guint n_mounts)
{
    HaClone *clone = g_new0(HaClone, 1);
    *clone = (HaClone){.id = g_strdup(id), .directory = g_strdup(directory), .n_mounts = n_mounts};
    return clone;
}

void ha_clone_free(HaClone *clone)
{
    g_free(clone->id);
    g_free(clone->directory);
    g_free(clone);
}

HaCloneOrder *ha_clone_order_new(const char *vm, const char *clone, const char *constraint, guint forms)
{
    HaCloneOrder *order = g_new0(HaCloneOrder, 1);
    *order = (HaCloneOrder){.vm = g_strdup(vm),
        .clone = g_strdup(clone),
        .constraint = g_strdup(constraint),
        .forms = forms,
        .own = g_str_has_prefix(constraint, "hactl-clone-")};
    return order;
}

void ha_clone_order_free(HaCloneOrder *order)
{
    g_free(order->vm);
    g_free(order->clone);
    g_free(order->constraint);
    g_free(order);
}

static gboolean is_of(const GPtrArray *orders, guint i, const char *vm)
{
    return i < orders->len && g_str_equal(((const HaCloneOrder *)orders->pdata[i])->vm, vm);
}

guint ha_clone_forms(const GPtrArray *orders, const char *vm, const char *clone, gboolean own_only)
{
    guint forms = 0, i = 0;
    if (!ha_sorted_index(orders, vm, &i))
        return 0;
    while (i > 0 && is_of(orders, i - 1, vm))
        i--;
    for (; is_of(orders, i, vm); i++) {
        const HaCloneOrder *order = orders->pdata[i];
        if (g_str_equal(order->clone, clone) && (order->own || !own_only))
            forms |= order->forms;
    }
    return forms;
}
