/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_failover_arrival.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    char *name;
    char *target; /* nullable: of its migration, until the VM is seen running without one */
} Arrival;

static void arrival_clear(void *thing)
{
    g_clear_pointer(&((Arrival *)thing)->target, g_free);
}

static const HaRecallKind ARRIVALS = {HA_RECALL_VMS, sizeof(Arrival), arrival_clear};

/* The last report of a host that has just been fenced may still arrive. */
static gboolean is_at_rest(const HaView *view, const HaWhere *where)
{
    const HaConfigNode *host = where->report ? ha_config_find_node(view->config, where->node) : NULL;
    return host && host->state == HA_NODE_ONLINE && !where->leaving;
}

void ha_failover_arrival_watch(HaCore *core)
{
    const GPtrArray *vms = core->view->config->vms;
    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        Arrival *arrival = ha_recall_of(core->recall, &ARRIVALS, vm->name);
        HaWhere where = ha_view_where(core->view, vm->name);
        const char *target = where.incoming ? where.incoming : where.leaving ? vm->pin : NULL;
        if (!vm->wanted_running || !vm->managed || (!target && is_at_rest(core->view, &where))) {
            arrival_clear(arrival);
        } else if (target && g_strcmp0(target, arrival->target) != 0) {
            g_free(arrival->target);
            arrival->target = g_strdup(target);
        }
    }
}

/* Returns: borrowed; the entry of @vm in a concurrent failover that has not recovered it. NULL for none. */
static const HaFailoverVm *entry_beside(const HaCore *core, const HaFailover *failover, const char *vm)
{
    const GPtrArray *records = ha_failovers_list(core->failovers);
    for (guint i = records->len; i-- > 0;) {
        const HaFailover *other = records->pdata[i];
        gboolean current = other->state < HA_FAILOVER_DONE ||
                           (other->state == HA_FAILOVER_PARTIAL && other->ended_ms >= failover->heard_ms);
        const HaFailoverVm *entry = other->confirmed && current ? ha_sorted_find(other->vms, vm) : NULL;
        if (entry && !entry->recovered_ms)
            return entry;
    }
    return NULL;
}

gboolean ha_failover_arrival_awaits(HaCore *core, HaFailover *failover)
{
    const GPtrArray *arrivals = ha_recall_all(core->recall, &ARRIVALS);
    gboolean awaits = FALSE;
    for (guint i = 0; i < arrivals->len; i++) {
        const Arrival *arrival = arrivals->pdata[i];
        if (g_strcmp0(arrival->target, failover->node) != 0 || ha_sorted_find(failover->vms, arrival->name))
            continue;
        const HaFailoverVm *entry = entry_beside(core, failover, arrival->name);
        if (entry) {
            awaits |= !entry->why;
        } else if (ha_view_where(core->view, arrival->name).state == HA_VM_ABSENT) {
            ha_failover_vm(failover, arrival->name);
            awaits = TRUE;
        }
    }
    return awaits;
}
