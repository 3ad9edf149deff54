/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_fence_round.h"

static gint64 age_of(const IoFenceTry *device)
{
    return device->state == IO_FENCE_UNTRIED ? G_MAXINT64 : device->age_s;
}

static gint oldest_first(gconstpointer a, gconstpointer b, gpointer data)
{
    const IoFenceTry *devices = data;
    gint64 left = age_of(&devices[*(const guint *)a]), right = age_of(&devices[*(const guint *)b]);
    return (left < right) - (left > right);
}

/* A device that keeps failing and recovering must not postpone the others for ever. */
static gboolean may_repeat(const IoFenceTry *devices, guint n, gint64 age_s)
{
    gboolean recent = FALSE;
    for (guint i = 0; i < n; i++)
        recent |= devices[i].state == IO_FENCE_WORKS && devices[i].age_s < IO_FENCE_APART_S;
    return age_s >= IO_FENCE_AGAIN_S && (!recent || age_s >= 2 * (gint64)n * IO_FENCE_APART_S);
}

GArray *io_fence_round(const IoFenceTry *devices, guint n, guint offset)
{
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(guint));
    GArray *due = g_array_new(FALSE, FALSE, sizeof(guint));
    gboolean repeated = FALSE;

    for (guint i = 0; i < n; i++) {
        guint at = (offset % n + i) % n;
        g_array_append_val(all, at);
    }
    g_array_sort_with_data(all, oldest_first, (gpointer)devices); /* stable */
    for (guint i = 0; i < n; i++) {
        guint at = g_array_index(all, guint, i);
        gboolean works = devices[at].state == IO_FENCE_WORKS;
        if (works && (repeated || !may_repeat(devices, n, devices[at].age_s)))
            continue;
        repeated |= works;
        g_array_append_val(due, at);
    }
    return due;
}
