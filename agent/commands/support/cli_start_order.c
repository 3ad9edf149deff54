/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_start_order.h"

/* Returns: n_groups if there is none of that name. */
static gsize index_of(const Hactl__View *view, const char *group)
{
    gsize i = 0;
    while (i < view->n_groups && !g_str_equal(view->groups[i]->name, group))
        i++;
    return i;
}

/* Returns: (transfer full) for each group the length of the longest chain that it waits for, and 0 for an unknown one.
 */
static guint *depths_of(const Hactl__View *view)
{
    guint *depths = g_new0(guint, view->n_groups + 1);
    gboolean changed = TRUE;
    for (gsize pass = 0; changed && pass < view->n_groups; pass++) { /* a circle that was made by hand ends too */
        changed = FALSE;
        for (gsize i = 0; i < view->n_groups; i++) {
            for (gsize j = 0; j < view->groups[i]->n_after; j++) {
                guint depth = depths[index_of(view, view->groups[i]->after[j])] + 1;
                changed |= depth > depths[i];
                depths[i] = MAX(depths[i], depth);
            }
        }
    }
    return depths;
}

static gint by_depth(gconstpointer a, gconstpointer b, gpointer depths)
{
    guint one = ((const guint *)depths)[*(const guint *)a], other = ((const guint *)depths)[*(const guint *)b];
    return (one > other) - (one < other);
}

GArray *cli_start_order(const Hactl__View *view, char *const *vms, guint n)
{
    GArray *order = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autofree guint *of_groups = view ? depths_of(view) : NULL, *of_vms = g_new0(guint, n);
    for (guint i = 0; i < n; i++) {
        const Hactl__ViewVm *vm = view ? cli_view_vm(view, vms[i]) : NULL;
        if (vm)
            of_vms[i] = of_groups[index_of(view, vm->group ? vm->group : "default")];
        g_array_append_val(order, i);
    }
    g_array_sort_with_data(order, by_depth, of_vms); /* stable */
    return order;
}
