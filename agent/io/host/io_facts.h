/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_facts - run the probes of this host whose results go into its reports for the health checks
 * (agent/core/ground/ha_ground.h).
 *
 * Each probe (IoFactsLook) runs in its own thread at its own interval, and may block. A probe that hangs is not waited
 * for, runs again only after it has returned, and is itself reported as a fact.
 */
#ifndef IO_FACTS_H
#define IO_FACTS_H

#include "agent/core/model/ha_report.h"

typedef struct {
    const char *name;               /* static, at most 15 bytes: of its thread */
    guint every_s;                  /* above 0 */
    void (*look)(GPtrArray *facts); /* in the thread: adds HaFact*, as many as there are now */
} IoFactsLook;

/** io_facts_looks - those of hactld: the table in io_facts_looks.c. */
const IoFactsLook *io_facts_looks(guint *ret_n);

typedef struct IoFacts IoFacts;

/**
 * io_facts_new - begin to look, at once and then at each look's pace.
 * @looks: borrowed, static. @overdue_ms: a look that takes longer hangs. @changed: nullable; a look found something
 * else than before.
 */
IoFacts *io_facts_new(
    const IoFactsLook *looks, guint n, guint overdue_ms, void (*changed)(gpointer data), gpointer data);
/** io_facts_free - @facts: nullable. */
void io_facts_free(IoFacts *facts);

/** io_facts_again - look now, or right after a run in progress: what @look (its name) is about was just changed. */
void io_facts_again(IoFacts *facts, const char *look);

/** io_facts_looked - has each look come back at least once, or hangs? */
gboolean io_facts_looked(const IoFacts *facts);

/** io_facts_fill - what is known now, into a report. */
void io_facts_fill(const IoFacts *facts, HaReport *report);

#endif
