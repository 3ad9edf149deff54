/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_policy - who decides in a replay: loads in, moves out, every five minutes. */
#ifndef SIM_POLICY_H
#define SIM_POLICY_H

#include "agent/sim/replay/sim_traces.h"

/* What a policy sees. All hosts are alike. Borrowed. */
typedef struct {
    guint step, n_hosts, n_vms;
    guint cores;
    guint64 mem_mib, vm_mem_mib; /* of a host, of a VM; the latter is 0 where memory is overcommitted */
    const guint *at;             /* a host for each VM */
    const gdouble *load;         /* cores each VM asked for in the last five minutes */
    const SimTraces *traces;     /* what is to come: only foresight looks */
    gdouble scale;
    const gdouble *capacity; /* [HA_RESOURCES] of a host; 0: not part of this replay */
} SimPolicyView;

typedef struct {
    guint vm, to;
} SimPolicyMove;

typedef struct {
    guint n_hosts, n_vms;
    guint level; /* of ha_balance_level(): how eager hactl's own policy is */
} SimPolicySetup;

typedef struct {
    const char *word, *summary;
    gpointer (*begin)(const SimPolicySetup *setup);
    /* step - @moves: SimPolicyMove, in order of execution; one that finds no room is not made. */
    void (*step)(gpointer state, const SimPolicyView *view, GArray *moves);
    void (*end)(gpointer state);
} SimPolicy;

/** sim_policies - all there are. @ret_n: how many. Static. */
const SimPolicy *sim_policies(guint *ret_n);

/** sim_foresight_step - SimPolicy.step of a planner that knows the next hour. */
void sim_foresight_step(gpointer state, const SimPolicyView *view, GArray *moves);

/** sim_policy_use - what @vm asked for in the last five minutes. */
gdouble sim_policy_use(const SimPolicyView *view, guint vm, HaResource resource);
/** sim_policy_host_load - the same for each host. @ret_load: n_hosts of them. */
void sim_policy_host_load(const SimPolicyView *view, HaResource resource, gdouble *ret_load);

#endif
