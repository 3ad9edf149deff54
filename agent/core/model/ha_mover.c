/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_mover.h"

#include "agent/core/model/ha_anchor.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/util/ha_sorted.h"

#define IDS_PER_EPOCH 10000
#define SOON_S 10U
#define SLOTS_MIN 2U /* one migration uses the link while the other starts its QEMU */
#define SLOTS_MAX 8U
#define SLOT_CORES 4U   /* a migration keeps about one core busy, and the guests need the others */
#define SLOT_MIBPS 280U /* four on 10 Gbit/s */

gboolean ha_mover_is_supported(const HaView *view)
{
    gboolean recorded = ha_config_find_setting(view->config->properties, HA_MOVER_PROPERTY) != NULL;

    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        last = last ? last : ha_view_parting(view, node);
        if (last ? !ha_facts_find(last->report->facts, HA_MOVER_FACT, "") : !recorded)
            return FALSE;
    }
    return view->config->nodes->len > 0;
}

gboolean ha_mover_is_used(const HaView *view)
{
    return view->config && ha_option_of(view->config, HA_OPTION_MOVES) == HA_OPTION_MOVES_HACTL &&
           ha_mover_is_supported(view);
}

/* Pacemaker would stop the clone on the target without waiting for a VM that it does not know to be there. */
static gboolean needs_clone(const HaConfig *config, const char *vm)
{
    for (guint i = 0; i < config->clones->len; i++)
        if (ha_clone_forms(config->clone_orders, vm, ((const HaClone *)config->clones->pdata[i])->id, FALSE) &
            (HA_CLONE_STOP_MANDATORY | HA_CLONE_STOP_OPTIONAL))
            return TRUE;
    return FALSE;
}

/* An adoption is a start for Pacemaker, and would restart the resources that are coupled to the VM. */
const char *ha_mover_source(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    const HaConfigNode *host = where.report ? ha_config_find_node(view->config, where.node) : NULL;

    for (guint i = 0; i < vm->places->len; i++) {
        HaOp pending = ((const HaConfigPlace *)vm->places->pdata[i])->pending;
        if (pending == HA_OP_MIGRATE_TO || pending == HA_OP_MIGRATE_FROM)
            return NULL;
    }
    if (vm->kept_on && !vm->kept_mark.id) /* only a pin overwrites a pin */
        return NULL;
    if (vm->coupled || needs_clone(view->config, vm->name))
        return NULL;
    return host && !host->standby && !vm->pin && ha_mover_is_used(view) ? host->node : NULL;
}

/* An older source would never release it, and an older target would let Pacemaker stop a VM that has arrived. */
static gboolean supports_anchor(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_MOVER_FACT, "") : NULL;

    return fact && fact->value >= HA_ANCHOR_SUPPORT && !view->config->old_schema;
}

void ha_mover_mark(const HaView *view, GPtrArray *changes)
{
    const HaConfig *config = view->config;
    gint64 id = (gint64)config->epoch * IDS_PER_EPOCH;

    for (guint i = 0; i < config->vms->len; i++)
        id = MAX(id, ((const HaConfigVm *)config->vms->pdata[i])->mark.id);
    for (guint i = 0; i < changes->len; i++) {
        HaChange *change = changes->pdata[i];
        gboolean migrates = change->kind == HA_CHANGE_PIN_SET && change->mode == HA_MOVE_LIVE;
        const char *from = migrates ? ha_mover_source(view, ha_config_find_vm(config, change->vm)) : NULL;
        if (!from || g_str_equal(from, change->node))
            continue;
        g_autofree char *mark = ha_mark_format(++id, from, change->node);
        gboolean anchored = supports_anchor(view, from) && supports_anchor(view, change->node);
        change->name = anchored ? ha_anchor_add(mark) : g_steal_pointer(&mark);
    }
}

HaMarkPhase ha_mover_phase(const HaView *view, const HaConfigVm *vm, const char **ret_reason)
{
    const HaReport *report = vm->mark.id ? ha_view_report(view, vm->mark.from) : NULL;
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_MOVER_FACT, vm->name) : NULL;

    return ha_mark_phase_parse(fact && fact->value == vm->mark.id ? fact->text : NULL, ret_reason);
}

gboolean ha_mover_ends_soon(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);

    if (!where.report || !g_str_equal(where.node, vm->mark.from))
        return TRUE;
    const HaMigration *copy = &where.report->migration;
    guint64 net_bytes_per_s = copy->bandwidth_bytes_per_s - MIN(copy->dirty_bytes_per_s, copy->bandwidth_bytes_per_s);
    return copy->postcopy || (copy->total_bytes && copy->remaining_bytes <= net_bytes_per_s * SOON_S);
}

guint ha_mover_slots(guint cores, guint64 link_mibps)
{
    guint64 slots = MIN(cores / SLOT_CORES, link_mibps / SLOT_MIBPS);

    return (guint)CLAMP(slots, SLOTS_MIN, SLOTS_MAX);
}
