/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_pools - the cluster's VMs need more pools than a host can probe and report. */
#ifndef HA_GROUND_POOLS_H
#define HA_GROUND_POOLS_H

/* The fact's id. Value: how many pools the host leaves out. Earlier versions leave them out without saying so. */
#define HA_GROUND_POOLS "too-many-pools"

#endif
