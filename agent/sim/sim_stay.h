/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_stay - where each VM has run, and how it got there. The truth checks compare hactl's statements with this. */
#ifndef SIM_STAY_H
#define SIM_STAY_H

#include "agent/sim/sim_world.h"

#define SIM_STAY_LASTS G_MAXINT64

/* One VM on one host, without interruption. */
typedef struct {
    guint node;
    gint64 from_ms, until_ms; /* SIM_STAY_LASTS: the VM is still there */
    gboolean booted;          /* it began with a boot, not with a live migration or with the simulation */
} SimStay;

typedef struct SimStays SimStays;

SimStays *sim_stays_new(void);
void sim_stays_free(SimStays *stays);

/** sim_stay_record - bring the record of @vm up to date. Returns: TRUE if the VM has booted since the last call. */
gboolean sim_stay_record(Sim *sim, guint vm);
/** sim_stay_nth - @back: 0 for the newest stay, 1 for the one before. Returns: borrowed, NULL if there is none. */
const SimStay *sim_stay_nth(const Sim *sim, guint vm, guint back);
/** sim_stay_now - Returns: borrowed, NULL if the VM runs nowhere. */
const SimStay *sim_stay_now(const Sim *sim, guint vm);
/** sim_stay_was_on - has @vm run on @node at any time after @since_ms? @live: only stays that began without a boot. */
gboolean sim_stay_was_on(const Sim *sim, guint vm, guint node, gint64 since_ms, gboolean live);

#endif
