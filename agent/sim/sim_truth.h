/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_truth - the entry points and the state of the checks that hactl's statements are true.
 *
 *   sim_claims    events and drain states that say "completed" or "empty" agree with the simulated hosts
 *   sim_restarts  every restart of a VM has an event
 *   sim_dry_run   a dry run gives the verdict of the real request
 *   sim_loss      what `hactl capacity` predicts for the loss of a host is what then happens
 *
 * The first three only observe: they draw no random numbers and change no run. What the client makes of all this, such
 * as exit statuses and remedies, is checked in tests/sim/admin.
 */
#ifndef SIM_TRUTH_H
#define SIM_TRUTH_H

#include "agent/sim/sim_world.h"

/* Statements may lag behind the hosts by this much: reports, pictures of the CIB and writes all take time. */
#define SIM_TRUTH_LAG_MS 10000

typedef struct {
    gint64 moved_ms;         /* when its last move was said to have ended */
    guint drained_from;      /* the host that this move has emptied, plus 1; 0 if it had another reason */
    gint64 explained_ms;     /* the last event that explains a restart, not used up by one; 0 none */
    gint64 down_ms, boot_ms; /* of a restart that has no event yet; 0 none */
    guint witness;           /* the host that had to report why it went down; SIM_NOBODY: that host was lost */
} SimTruthVm;

typedef struct {
    gint64 blind_ms;       /* when it last could not see the cluster, or could not be heard */
    gint64 drained_ms;     /* when its last drain or evacuation was said to have begun */
    gint64 unclean_ms;     /* when Pacemaker last had it unclean */
    gint64 lost_ms;        /* when it was last said to be lost */
    gint64 heard_ms;       /* and to have last responded. What went down before belongs to an earlier loss */
    gint64 failed_over_ms; /* when its last failover was said to have ended */
} SimTruthNode;

struct SimTruth {
    SimTruthVm vms[SIM_VMS_MAX];
    SimTruthNode nodes[SIM_NODES_MAX];
    guint64 last_note; /* leaders repeat older ones for hosts that join */
    gint64 looked_ms;
    gint64 unled_ms;  /* when there last was no leader with a term, and so nobody to raise events */
    GPtrArray *asked; /* sim_dry_run.c: requests that the leader has not decided yet */
};

SimTruth *sim_truth_new(void);
void sim_truth_free(SimTruth *truth);

/** sim_truth_step - after every event of the simulation. */
void sim_truth_step(Sim *sim);
/** sim_truth_effect - the core of @node asks for @effect. */
void sim_truth_effect(Sim *sim, guint node, const HaEffect *effect);
/** sim_truth_sees - has @node been a quorate member with hactld, libvirt and Pacemaker ever since @since_ms? */
gboolean sim_truth_sees(const Sim *sim, guint node, gint64 since_ms);

#endif
