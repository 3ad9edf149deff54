/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_coupling - what an administrator's mandatory colocation and order constraints mean for a plan.
 *
 * Pacemaker obeys them whatever hactl pins. A plan that ignored them would have VMs moved back and forth, or restarted
 * during what was announced as a live migration.
 */
#ifndef HA_COUPLING_H
#define HA_COUPLING_H

#include "agent/core/plan/ha_plan.h"

/** ha_coupling_find - Returns: borrowed, nullable: the first of @vm's couplings of that kind. */
static inline const HaConfigCoupling *ha_coupling_find(const HaConfigVm *vm, HaCouplingKind kind)
{
    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *coupling = vm->couplings->pdata[i];
        if (coupling->kind == kind)
            return coupling;
    }
    return NULL;
}

/**
 * ha_coupling_holds_standby - would the standby that ends a drain of @node restart @vm? It stops the resources there,
 * and with them the VMs that are ordered after them, on whichever host.
 * @permit: nullable; a VM that may be restarted holds nothing up.
 *
 * A VM on failing hardware migrates first, and holds up the standby afterward.
 * Returns: (transfer full) the detail of an HA_BLOCK_ORDERED, or NULL.
 */
char *ha_coupling_holds_standby(
    const HaView *view, const HaConfigVm *vm, const HaConfigNode *node, const HaPermit *permit);

/** ha_coupling_block_drain - block those VMs in @plan, adding the ones that run elsewhere. @node: nullable. */
void ha_coupling_block_drain(const HaView *view, const HaConfigNode *node, const HaPermit *permit, HaPlan *plan);

/**
 * ha_coupling_way_out - the remedy for a @vm that a drain or an evacuation leaves behind with HA_BLOCK_ORDERED.
 * Returns: (transfer full) a sentence with the constraint's id; NULL if no order keeps the VM on its host.
 */
char *ha_coupling_way_out(const HaView *view, const HaConfigVm *vm);

#endif
