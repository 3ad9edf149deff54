/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground - the table of health checks that hactld runs on everything that VMs, hosts and the cluster depend on. Each
 * check is one row. Pure.
 *
 * A check reports findings, and may keep VMs off a host. `hactl status`, `hactl check`, the planner, the metrics and
 * the events all read this table. It covers things that will break at a certain date, at a boot or after a rename, as
 * well as things that have already failed.
 *
 * A new row is a file ha_ground_NAME.c with its HaGround, a line in ha_ground_rows.h, and an entry in ha_problem*.c.
 * If hosts have to find something out for it, a probe in agent/io/host/io_facts_looks.c adds an HaFact with the row's
 * id to their reports.
 */
#ifndef HA_GROUND_H
#define HA_GROUND_H

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_view.h"
#include "agent/core/problem/ha_finding.h"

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
    const char *id; /* of the problem (ha_problem.h), and of the hosts' facts about it */

    /* Each is nullable, and adds to @concerns what it finds (ha_finding_add). */
    /** judge_fact - called for each fact with the row's id, of each host that reports. */
    void (*judge_fact)(
        const HaGround *self, const HaView *view, const HaReport *host, const HaFact *fact, GPtrArray *concerns);
    /** judge_host - called for each host that reports. */
    void (*judge_host)(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns);
    /** judge - called once. The view has a config. */
    void (*judge)(const HaGround *self, const HaView *view, GPtrArray *concerns);
    gboolean alone; /* they need no more than ha_ground_judge_alone has */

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

/** ha_ground_judge - all rows. Returns: (transfer full) HaFinding*, errors first, else in the rows' order; empty
 * without a config. */
GPtrArray *ha_ground_judge(const HaView *view);

/**
 * ha_ground_judge_alone - the rows that a host can judge while its hactld is down.
 * @view: only now_s and config, which is nullable. @host: only node, full and facts. Returns: as ha_ground_judge.
 */
GPtrArray *ha_ground_judge_alone(const HaView *view, const HaReport *host);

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

/** ha_ground_report - of the config's node @i. Returns: borrowed; NULL: it is not reporting. */
static inline const HaReport *ha_ground_report(const HaView *view, guint i)
{
    return ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
}

/** ha_ground_remedy_of - of a fact whose text is "WHAT; REMEDY": what to do on that host. @ret_what: (transfer full).
 */
static inline HaRemedy ha_ground_remedy_of(const HaReport *host, const HaFact *fact, char **ret_what)
{
    return ha_remedy_join(
        ha_remedy("on %s: ", host->node), ha_remedy_received(ha_remedy_split(fact->text, HA_SPLIT_LAST, ret_what)));
}

#endif
