/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_balance - should VMs be moved for the load's sake, and which? Pure: a problem (who is where, how busy) and what
 * was seen before go in, a decision with its numbers comes out. The leader (ha_balance_round.c), --dry-run and the
 * trace replay ask the same.
 *
 * By itself it moves what saves work: where a node may soon have less of a resource than its VMs ask for, and the
 * work saved outweighs what the moves cost. It never swings: every move lessens what may be lost, and a VM that was
 * moved stays for a while. An admin's request levels the load.
 * Rule R20: docs/internals/states.md.
 */
#ifndef HA_BALANCE_H
#define HA_BALANCE_H

#include "agent/core/plan/ha_relieve.h"
#include "agent/core/util/ha_quiet.h"

#define HA_BALANCE_LEVEL_MIN 1u /* conservative */
#define HA_BALANCE_LEVEL_MAX 5u /* aggressive */
#define HA_BALANCE_LEVEL_DEFAULT 3u

/* What a level means. */
typedef struct {
    const char *word;
    guint32 trigger_permille; /* the busiest node's load over the mean, from which on it is called uneven */
    guint32 target_permille;  /* what an admin's request levels it to */
    guint32 lasting_s;        /* so long must work have been in danger */
    guint32 moves_max;        /* a round */
    guint32 cooldown_s;       /* a VM that was moved stays so long */
    guint32 worth_permille;   /* a move must save so many times the work that it costs */
} HaBalanceLevel;

/** ha_balance_level - @level: HA_BALANCE_LEVEL_MIN..MAX. Static. */
const HaBalanceLevel *ha_balance_level(guint level);

/* What is remembered between two decisions; zeroed at first. Losing it costs one wait. */
typedef struct {
    gint64 since_s; /* work is in danger since; 0: it is not */
    gint64 uneven_s; /* likewise: the memory is uneven */
    HaScarcityTrend trend;
} HaBalanceState;

typedef enum {
    HA_BALANCE_LEVEL_ENOUGH, /* no work is in danger */
    HA_BALANCE_NOT_BUSY,     /* nor here, though the load is uneven */
    HA_BALANCE_WAITS,        /* it has not lasted yet */
    HA_BALANCE_QUIET,        /* quiet hours */
    HA_BALANCE_NO_WAY,       /* nothing that may move would help */
    HA_BALANCE_NOT_WORTH,    /* the moves cost more than they gain */
    HA_BALANCE_MOVES,
    HA_BALANCE_VERDICTS
} HaBalanceVerdict;

typedef struct {
    HaBalanceVerdict verdict;
    HaSolution *solution; /* nullable; of at most moves_max moves when MOVES */
    gboolean evens_memory; /* then before and after are of the allocated memory, not of the CPU */
    gboolean scarce;       /* as in HaRelief */
    HaSolveLoad before, after;
    HaShortage shortage; /* that the first move relieves, or else the worst */
    guint64 gain_core_s; /* of the work that may be lost in the next half hour, what the moves save */
    guint64 cost_core_s; /* spent on sending memory */
    gint64 wait_s;       /* WAITS: ask again then */
} HaBalanceDecision;

void ha_balance_decision_clear(HaBalanceDecision *decision);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaBalanceDecision, ha_balance_decision_clear)

/**
 * ha_balance_decide - the automatic decision.
 * @problem: VMs that may not be moved now (policy, cooldown: ha_balance_level(level)->cooldown_s) are fixed in it.
 * @level: HA_BALANCE_LEVEL_MIN..MAX. @quiet: nullable.
 * @state: what was remembered; updated.
 * @now_s: Unix time.
 */
HaBalanceDecision ha_balance_decide(
    const HaProblem *problem, guint level, const HaQuiet *quiet, HaBalanceState *state, gint64 now_s);

/** ha_balance_decide_memory - the same for even memory, where an admin has set that (ha_even.h). */
HaBalanceDecision ha_balance_decide_memory(
    const HaProblem *problem, guint level, const HaQuiet *quiet, HaBalanceState *state, gint64 now_s);

/** ha_balance_ask - an admin asks now, so there is no waiting and there are no quiet hours. A shortage of memory, disk
 * or network is relieved first; without one, the CPU load is leveled at any cost, with moves that gain something. */
HaBalanceDecision ha_balance_ask(const HaProblem *problem, guint level);
/** ha_balance_ask_memory - an admin asks for even memory. */
HaBalanceDecision ha_balance_ask_memory(const HaProblem *problem, guint level);

/** ha_balance_sentence - the decision in words, with its numbers. @host: the name of its shortage's node.
 * Returns: (transfer full). */
char *ha_balance_sentence(const HaBalanceDecision *decision, guint level, const char *host);

#endif
