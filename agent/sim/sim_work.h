/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_work - which migration hactl is expected to perform for a VM, according to the simulator's own state, and whether
 * it is possible. Pure.
 */
#ifndef SIM_WORK_H
#define SIM_WORK_H

#include "agent/sim/sim_world.h"

typedef enum {
    SIM_WORK_NONE,
    SIM_WORK_DRAIN,
    SIM_WORK_EVACUATION,
    SIM_WORK_SHUTDOWN, /* its host is being shut down */
    SIM_WORK_RETURN,
    SIM_WORK_REPAIR, /* of a hard rule */
    SIM_WORK_BALANCE,
    SIM_WORK_FAILBACK,
    SIM_WORK_FINISH, /* it has arrived, and its move is still in the CIB */
    SIM_WORKS
} SimWorkKind;

typedef struct {
    SimWorkKind kind;
    guint from;    /* where the VM runs */
    guint targets; /* bit mask: the hosts that would do */
    guint despite; /* SimDespite: what is no obstacle to this work */
} SimWork;

/** sim_work_of - @returns: the VM is still owed a return that has ended without it. */
SimWork sim_work_of(const Sim *sim, guint vm, gboolean returns);
/** sim_work_is_possible - @despite: SimDespite, in addition to the work's own. */
gboolean sim_work_is_possible(const Sim *sim, guint vm, const SimWork *work, guint despite);
/** sim_work_noun - Returns: static, such as "drain". */
const char *sim_work_noun(SimWorkKind kind);

#endif
