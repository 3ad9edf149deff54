/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_place_hangs.h"

#include "agent/core/storage/ha_hang.h"

#define PARTING_VALID_MS 60000 /* by then a host that has left the group is fenced, or only its hactld is down */

static const HaReportStorage *silent_pool(const HaView *view, const HaConfigVm *vm, const HaReport *report)
{
    const HaNeeds *needs = ha_hang_needs(view, vm);
    for (guint i = 0; needs && i < needs->storage->len; i++) {
        const HaReportStorage *pool = ha_report_find_storage(report, needs->storage->pdata[i]);
        if (pool && ha_hang_probe_hangs(pool) && !ha_needs_is_hosts(pool->key))
            return pool;
    }
    return NULL;
}

/* A migration ends with a flush of the disks, and closes every image, also a CD-ROM's. */
HaBlock ha_place_hangs(const HaView *view, const HaConfigVm *vm, char **ret_detail)
{
    const char *node = ha_view_where(view, vm->name).node;
    const HaReportStorage *pool = ha_hang_pool(view, vm->name, node);
    if (pool) {
        *ret_detail = g_strdup_printf("its disk I/O is hanging because %s has lost access to pool %s; restore the "
                                      "connection to the pool, or let on_storage_loss restart the VM elsewhere",
            node, pool->key);
        return HA_BLOCK_NOT_RUNNING;
    }
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    const HaViewReport *stale = node && !report ? ha_view_last_report(view, node) : NULL;
    const HaViewReport *parting = node && !report && !stale ? ha_view_parting(view, node) : NULL;
    if (parting && view->now_ms - parting->at_ms < PARTING_VALID_MS)
        stale = parting;
    if (stale && ha_facts_find(stale->report->facts, HA_HANG, vm->name)) {
        *ret_detail = g_strdup_printf(
            "its disk I/O was hanging when %s last reported; run 'systemctl restart hactld' on that host", node);
        return HA_BLOCK_UNKNOWN;
    }
    if (stale && (pool = silent_pool(view, vm, stale->report))) {
        *ret_detail = g_strdup_printf(
            "pool %s was not responding when %s last reported; run 'systemctl restart hactld' on that host", pool->key,
            node);
        return HA_BLOCK_UNKNOWN;
    }
    if (report && (pool = silent_pool(view, vm, report))) {
        *ret_detail = g_strdup_printf(
            "pool %s is not responding on %s, so a live migration would hang; restore the connection to the pool",
            pool->key, node);
        return HA_BLOCK_UNKNOWN;
    }
    return HA_BLOCK_NONE;
}
