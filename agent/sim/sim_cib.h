/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_cib - the CIB's picture for a core, and a core's changes to it: conditional on the term, all or nothing. */
#ifndef SIM_CIB_H
#define SIM_CIB_H

#include "agent/sim/sim_world.h"

/** sim_cib_picture - what @node's hactld reads. (transfer full) */
HaConfig *sim_cib_picture(const Sim *sim, guint node);
/** sim_cib_probe - Pacemaker forgets the history of @vm on @nodes, a bit mask, and probes it there. */
void sim_cib_probe(Sim *sim, guint vm, guint nodes);
/** sim_cib_unpin - remove its pin or mark. */
void sim_cib_unpin(SimVm *vm);

#endif
