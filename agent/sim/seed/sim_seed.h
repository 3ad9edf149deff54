/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_seed - what a seed stands for: a cluster, its groups, what goes wrong in it, what its admins ask; then everything
 * is healed and must come to rest. A quarter of the seeds are calm instead: a drain and a return have to be what was
 * planned. A tenth lose every hactld for good before a host dies: Pacemaker has to recover its VMs alone. In one of 23
 * the leader's hactld stands still, and nothing else goes wrong: admins are answered all the same.
 */
#ifndef SIM_SEED_H
#define SIM_SEED_H

#include "agent/sim/sim_world.h"

#define SIM_HOSTS_MIN 3u
#define SIM_HOSTS_MAX 8u

typedef struct {
    guint hosts; /* SIM_HOSTS_MIN to SIM_HOSTS_MAX */
    SimPlant plant;
    gboolean plain; /* without groups: what the seed was before there were any */
    gboolean uncounted; /* as Sim has it */
    gboolean sites;     /* two sites of equal size and a third vote: sim_site_seed.h */
    gboolean life;      /* ordinary events, and the progress check: sim_life_seed.h */
    gboolean rules;     /* named placement rules: sim_named_seed.h */
    const SimReference *reference; /* nullable: that cluster under load, whatever else is set: sim_load_seed.h */
    gboolean verbose;
    SimClient *client;  /* nullable */
    gboolean no_movers; /* Pacemaker carries out all migrations */
} SimSeedOptions;

/** sim_seed_cluster - the cluster of @seed, before sim_start. Returns: (transfer full). */
Sim *sim_seed_cluster(guint64 seed, const SimSeedOptions *options);
/** sim_seed_run - a whole run. Returns: (transfer full); failed and failure say how it ended. */
Sim *sim_seed_run(guint64 seed, const SimSeedOptions *options);

#endif
