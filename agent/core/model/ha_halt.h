/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_halt - the cluster-wide conditions that keep Pacemaker from acting on any VM, whatever is requested. A pure query
 * of the CIB.
 */
#ifndef HA_HALT_H
#define HA_HALT_H

#include "agent/core/model/ha_config.h"

typedef enum {
    HA_HALT_NONE,
    HA_HALT_DISARMED,    /* `hactl disarm` */
    HA_HALT_NO_DEVICE,   /* stonith-enabled, and no fence device at all, nor a watchdog */
    HA_HALT_MAINTENANCE, /* maintenance-mode */
    HA_HALT_STOP_ALL,    /* stop-all-resources */
    HA_HALT_SHUTDOWN,    /* `hactl shutdown` */
} HaHalt;

/**
 * ha_halt_of - does Pacemaker start VMs at all?
 *
 * Any primitive of the class stonith counts as a device, also one that is disabled, banned everywhere or failed: VMs
 * then start, and only those of a lost host wait. Source: Pacemaker's lib/pengine/complex.c and unpack.c
 * (pe_flag_have_stonith_resource), lib/pacemaker/pcmk_sched_primitive.c; 2.1.5 and 3.0.1 agree.
 */
HaHalt ha_halt_of(const HaConfig *config);

/** ha_halt_without - the same, were the fence device @name not there. */
HaHalt ha_halt_without(const HaConfig *config, const char *name);

/** ha_halt_text - one sentence: why, and what of it. @ret_remedy: nullable. Both static. @halt: not NONE. */
const char *ha_halt_text(HaHalt halt, const char **ret_remedy);

#endif
