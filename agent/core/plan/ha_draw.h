/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_draw - whether an admin's location constraints make Pacemaker move a VM away from a host, once hactl no longer
 * pins it there. They do if another host's score exceeds that host's by more than the VM's stickiness.
 *
 * This is an estimate that leaves out colocations. It serves to plan, and to name the constraint; only crm_simulate
 * decides whether a pin can be removed without a move (docs/internals/states.md, rule R4).
 */
#pragma once

#include "agent/core/model/ha_view.h"

typedef struct {
    const char *node;         /* where Pacemaker would move the VM; NULL if the constraints let it stay */
    const HaConfigTie *cause; /* with @node: the constraint that weighs most */
} HaDraw;

/** ha_draw_from - @node: where @vm runs, or would run. Returns: its members are borrowed from the view. */
HaDraw ha_draw_from(const HaView *view, const HaConfigVm *vm, const char *node);

/**
 * ha_draw_check - is a move of @vm to @node pointless, because Pacemaker would move the VM away again?
 * @ret_detail: nullable; (transfer full) "WHAT; REMEDY", set only on HA_BLOCK_NODE_BANNED.
 */
HaBlock ha_draw_check(const HaView *view, const HaConfigVm *vm, const char *node, char **ret_detail);

/**
 * ha_draw_choose - the target for the VM @name: the candidate that Pacemaker would move it on to, or else @picked.
 * @candidates: HaCandidate*. Returns: borrowed.
 */
const char *ha_draw_choose(const HaView *view, const char *name, const GPtrArray *candidates, const char *picked);
