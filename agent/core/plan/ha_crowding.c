/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_crowding.h"

typedef struct {
    guint64 mem_mib;
    guint64 *free_mib;
    guint n_hosts;
    const GArray *rivals;
    guint64 unit_mib; /* every rival's memory is a multiple of it */
    guint *effort;
} Search;

static guint64 common_divisor(guint64 a, guint64 b)
{
    return b ? common_divisor(b, a % b) : a;
}

static gint descending(gconstpointer a, gconstpointer b)
{
    guint64 x = *(const guint64 *)a, y = *(const guint64 *)b;

    return (x < y) - (x > y);
}

/* The least that the rivals still have to take. */
static guint64 missing_mib(const Search *search)
{
    guint64 sum = 0;

    for (guint i = 0; i < search->n_hosts; i++)
        if (search->free_mib[i] >= search->mem_mib)
            sum += ((search->free_mib[i] - search->mem_mib) / search->unit_mib + 1) * search->unit_mib;
    return sum;
}

/* @left_mib: of the rivals from @next on. */
static gboolean fills(const Search *search, guint next, guint64 left_mib)
{
    guint64 needed_mib = missing_mib(search);

    if (needed_mib > left_mib)
        return FALSE;
    if (!needed_mib || !*search->effort)
        return TRUE;
    --*search->effort;
    guint64 rival_mib = g_array_index(search->rivals, guint64, next);
    for (guint i = 0; i < search->n_hosts; i++) {
        if (search->free_mib[i] < MAX(search->mem_mib, rival_mib))
            continue;
        search->free_mib[i] -= rival_mib;
        gboolean filled = fills(search, next + 1, left_mib - rival_mib);
        search->free_mib[i] += rival_mib;
        if (filled)
            return TRUE;
    }
    return fills(search, next + 1, left_mib - rival_mib);
}

gboolean ha_crowding_is_possible(guint64 mem_mib, guint64 *free_mib, guint n_hosts, GArray *rivals, guint *effort)
{
    Search search = {.mem_mib = mem_mib, .n_hosts = n_hosts, .rivals = rivals};
    guint64 all_mib = 0;

    search.free_mib = free_mib;
    search.effort = effort;
    g_array_sort(rivals, descending);
    for (guint i = 0; i < rivals->len; i++) {
        all_mib += g_array_index(rivals, guint64, i);
        search.unit_mib = common_divisor(search.unit_mib, g_array_index(rivals, guint64, i));
    }
    return search.unit_mib && fills(&search, 0, all_mib);
}
