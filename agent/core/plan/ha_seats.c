/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_seats.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

#define SIZE_DEFAULT_KIB 2048u /* of a host whose administrator has chosen no other */

typedef struct {
    char *vm;
    char *node; /* nullable */
    const HaNeeds *needs;
    const char *pages; /* nullable: the key of its huge pages, of its needs */
    guint64 page_kib;
} Seat;

struct HaSeats {
    GPtrArray *list; /* Seat*, ascending vm */
};

static void seat_free(Seat *seat)
{
    g_free(seat->vm);
    g_free(seat->node);
    g_free(seat);
}

HaSeats *ha_seats_new(void)
{
    HaSeats *seats = g_new0(HaSeats, 1);
    seats->list = g_ptr_array_new_with_free_func((GDestroyNotify)seat_free);
    return seats;
}

void ha_seats_free(HaSeats *seats)
{
    if (!seats)
        return;
    g_ptr_array_unref(seats->list);
    g_free(seats);
}

gboolean ha_seats_matter(const HaNeeds *needs)
{
    return needs && (needs->ports->len || needs->huge_pages);
}

static const char *pages_of(const HaNeeds *needs)
{
    for (guint i = 0; needs->huge_pages && i < needs->storage->len; i++)
        if (g_str_has_prefix(needs->storage->pdata[i], HA_NEEDS_HUGE_PAGES))
            return needs->storage->pdata[i];
    return NULL;
}

void ha_seats_put(HaSeats *seats, const char *vm, const HaNeeds *needs, const char *node)
{
    Seat *seat = g_new0(Seat, 1);
    seat->vm = g_strdup(vm);
    seat->node = g_strdup(node);
    seat->needs = needs;
    seat->pages = pages_of(needs);
    guint64 size_kib = seat->pages ? g_ascii_strtoull(seat->pages + strlen(HA_NEEDS_HUGE_PAGES), NULL, 10) : 0;
    seat->page_kib = size_kib ? size_kib : SIZE_DEFAULT_KIB;
    ha_sorted_put(seats->list, seat);
}

void ha_seats_move(HaSeats *seats, const char *vm, const char *node)
{
    Seat *seat = ha_sorted_find(seats->list, vm);
    if (!seat)
        return;
    g_free(seat->node);
    seat->node = g_strdup(node);
}

static const char *common(const GPtrArray *a, const GPtrArray *b)
{
    for (guint i = 0; i < a->len; i++)
        if (ha_strings_find(b, a->pdata[i]))
            return a->pdata[i];
    return NULL;
}

char *ha_seats_port(const HaSeats *seats, const char *vm, const char *node)
{
    const Seat *self = ha_sorted_find(seats->list, vm);
    for (guint i = 0; self && i < seats->list->len; i++) {
        const Seat *seat = seats->list->pdata[i];
        gboolean there = seat != self && g_strcmp0(seat->node, node) == 0;
        const char *port = there ? common(self->needs->ports, seat->needs->ports) : NULL;
        if (port)
            return g_strdup_printf("%s of %s", port, seat->vm);
    }
    return NULL;
}

static guint64 used_by_others(const HaSeats *seats, const Seat *self, const char *node)
{
    guint64 used_mib = 0;
    for (guint i = 0; i < seats->list->len; i++) {
        const Seat *seat = seats->list->pdata[i];
        if (seat != self && seat->pages && seat->page_kib == self->page_kib && g_strcmp0(seat->node, node) == 0)
            used_mib += seat->needs->mem_mib;
    }
    return used_mib;
}

char *ha_seats_pages(const HaSeats *seats, const char *vm, const HaReport *report)
{
    const Seat *self = ha_sorted_find(seats->list, vm);
    const HaReportStorage *pool = self && self->pages ? ha_report_find_storage(report, self->pages) : NULL;
    guint64 pool_mib = pool ? pool->total_bytes >> 20 : 0;
    guint64 used_mib = pool_mib ? used_by_others(seats, self, report->node) : 0;
    if (!pool_mib || used_mib + self->needs->mem_mib <= pool_mib)
        return NULL;
    return g_strdup_printf("needs %" G_GUINT64_FORMAT " MiB of huge pages, but other VMs leave only %" G_GUINT64_FORMAT
                           " of %" G_GUINT64_FORMAT " MiB free; increase vm.nr_hugepages",
        self->needs->mem_mib, pool_mib > used_mib ? pool_mib - used_mib : 0, pool_mib);
}
