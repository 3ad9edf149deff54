/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground - what every VM, host and the cluster stand on: one list of it, a row each. Pure.
 *
 * A row says who finds it out and how often, what it warns of, and what it forbids at once. `hactl status`, `hactl
 * check` and the planner read this list and have none of their own beside it for what stands here. What ends by a date,
 * a boot or a rename belongs here as much as what has failed.
 *
 * A new row: a file ha_ground_NAME.c with its HaGround, a line in ha_ground_rows.h, a test in
 * tests/unit/test_ground_NAME.c, and a row in docs/health.md (unit.ground holds the two together). What hosts have to
 * find out for it is a look in agent/io/host/io_facts_looks.c, which adds an HaFact with the row's id to the host's
 * report.
 */
#ifndef HA_GROUND_H
#define HA_GROUND_H

#include "agent/core/model/ha_view.h"

typedef enum {
    HA_GROUND_ERROR,   /* VMs are, or will be, in danger: stopped, lost, not recovered */
    HA_GROUND_WARNING, /* works, and worse than it could */
    HA_GROUND_NOTE,    /* good to know: `hactl check` alone tells */
    HA_GROUND_SEVERITIES
} HaGroundSeverity;

/* What a row has to say of one thing. */
typedef struct {
    const char *id;    /* the row's */
    const char *title; /* the row's */
    HaGroundSeverity severity;
    char *subject; /* a node's or a VM's name, "cluster" */
    char *text;    /* what is wrong: one sentence, lower case, no full stop */
    char *remedy;  /* what to do; every command in it was typed */
} HaConcern;

/* A VM that runs on one host and is to come live to another. */
typedef struct {
    const HaView *view;   /* with a config */
    const HaReport *from; /* nullable: no hactld reports from there */
    const HaReport *to;   /* a fresh one */
    const HaNeeds *needs; /* of the VM */
    const char *instead;  /* nullable: what this move does instead of what its group says (ha_policy_override) */
} HaGroundMove;

typedef struct HaGround HaGround;
struct HaGround {
    const char *id;    /* part of the interface: in JSON and in reports; never renamed */
    const char *title; /* "a host's own disk is full". Of a host's error also a key in stored events (ha_concern.c) */
    const char *who;   /* finds it out: "every host", "the leader" */
    guint every_s;     /* how often */

    /** judge - add what there is to say (ha_ground_say). The view has a config. */
    void (*judge)(const HaGround *self, const HaView *view, GPtrArray *concerns);

    /**
     * forbids - nullable; why @host may not take this VM now, by a start or a move. A VM that runs there stays.
     * @host: a fresh report. @needs: of the VM. Must be quick: asked for each VM and host of a plan.
     * Returns: (transfer full) a clause for the plan; NULL: nothing is against it.
     */
    char *(*forbids)(const HaView *view, const HaReport *host, const HaNeeds *needs);

    /**
     * forbids_move - nullable; why a live move would fail, where a start there needs none of this. As quick.
     * What it looks at beside @to's facts and the VM's needs has to be in ha_ground_move_key.
     * Returns: (transfer full) "WHAT; REMEDY", NULL: nothing is against it.
     */
    char *(*forbids_move)(const HaGroundMove *move);

    /** warns_move - nullable; what an admin should know before it, which does not keep it from moving. Likewise. */
    char *(*warns_move)(const HaGroundMove *move);
};

/** ha_ground_rows - the list, in the order in which it is read. */
const HaGround *const *ha_ground_rows(guint *ret_n);

/** ha_ground_judge - all rows. Returns: (transfer full) HaConcern*, errors first, else in the rows' order; empty
 * without a config. */
GPtrArray *ha_ground_judge(const HaView *view);

/** ha_ground_forbids - the first row that is against @host for this VM. @needs: borrowed. Returns: (transfer full),
 * NULL: none. */
char *ha_ground_forbids(const HaView *view, const HaReport *host, const HaNeeds *needs);

/** ha_ground_forbids_move - the first row that is against it. Returns: (transfer full) "WHAT; REMEDY"; NULL: none. */
char *ha_ground_forbids_move(const HaGroundMove *move);

/** ha_ground_warns_move - every row that has something to say. Returns: (transfer full) char*, "WHAT; REMEDY". */
GPtrArray *ha_ground_warns_move(const HaGroundMove *move);

/** ha_ground_move_key - VMs whose @from gives the same text, and whose needs are alike, can move live to the same
 * hosts.
 * @from: nullable. Returns: borrowed. */
const char *ha_ground_move_key(const HaReport *from);

/** ha_ground_say - for judge(). @remedy: copied. */
void ha_ground_say(GPtrArray *concerns, const HaGround *ground, HaGroundSeverity severity, const char *subject,
    const char *remedy, const char *format, ...) G_GNUC_PRINTF(6, 7);

/** ha_ground_each_host - have judge() look at each host that reports. */
typedef void (*HaGroundLook)(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns);
void ha_ground_each_host(const HaGround *self, const HaView *view, HaGroundLook look, GPtrArray *concerns);

/** ha_ground_split - a fact's text that is "WHAT; REMEDY". @ret_what: (transfer full). Returns: borrowed, the remedy;
 * "" when it has none. */
const char *ha_ground_split(const HaFact *fact, char **ret_what);

void ha_concern_free(HaConcern *concern);

#endif
