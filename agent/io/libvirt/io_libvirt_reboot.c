/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_libvirt_reboot.h"

#include "agent/core/rules/ha_rebooted.h"

struct IoLibvirtReboots {
    GHashTable *arrivals; /* vm -> gint64*: monotonic us */
    GPtrArray *told;      /* HaFact* */
};

IoLibvirtReboots *io_libvirt_reboots_new(void)
{
    IoLibvirtReboots *reboots = g_new0(IoLibvirtReboots, 1);
    reboots->arrivals = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    reboots->told = ha_facts_new();
    return reboots;
}

void io_libvirt_reboots_free(IoLibvirtReboots *reboots)
{
    g_hash_table_unref(reboots->arrivals);
    g_ptr_array_unref(reboots->told);
    g_free(reboots);
}

static gboolean is_old(gpointer vm, gpointer at_us, gpointer now_us)
{
    return *(gint64 *)now_us - *(gint64 *)at_us > HA_REBOOTED_AFTER_S * G_USEC_PER_SEC;
}

void io_libvirt_reboots_arrived(IoLibvirtReboots *reboots, const char *vm, gint64 at_us)
{
    g_hash_table_foreach_remove(reboots->arrivals, is_old, &at_us);
    g_hash_table_insert(reboots->arrivals, g_strdup(vm), g_memdup2(&at_us, sizeof at_us));
}

gboolean io_libvirt_reboots_take(IoLibvirtReboots *reboots, const char *vm, gint64 at_us)
{
    g_hash_table_foreach_remove(reboots->arrivals, is_old, &at_us);
    const gint64 *arrived_us = g_hash_table_lookup(reboots->arrivals, vm);
    if (!arrived_us)
        return FALSE;
    g_autofree char *after = g_strdup_printf("%.1f s", (double)(at_us - *arrived_us) / G_USEC_PER_SEC);
    g_ptr_array_add(reboots->told, ha_fact_new(HA_REBOOTED, vm, after, g_get_real_time() / 1000));
    g_hash_table_remove(reboots->arrivals, vm); /* once: what follows has this for its reason */
    return TRUE;
}

void io_libvirt_reboots_fill(IoLibvirtReboots *reboots, HaReport *report)
{
    gint64 now_ms = g_get_real_time() / 1000;
    for (guint i = reboots->told->len; i-- > 0;) {
        const HaFact *fact = reboots->told->pdata[i];
        if (ABS(now_ms - fact->value) > HA_REBOOTED_TOLD_S * 1000)
            g_ptr_array_remove_index(reboots->told, i);
        else
            g_ptr_array_add(report->facts, ha_record_copy(&ha_fact_record, fact));
    }
}
