/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_doubt - resolve migrations with an unknown outcome, which may have left a VM running on two hosts. This host's
 * resource agent is called with `settle` in a separate process, and destroys the instance that must not run
 * (resource-agents/vm/ra_settle.h describes the files).
 */
#ifndef IO_DOUBT_H
#define IO_DOUBT_H

#include "agent/core/model/ha_report.h"
#include "agent/io/libvirt/io_agent.h"

#define IO_DOUBT_AGENTS_MAX 16u /* at once; the others are settled when it is their turn */

typedef struct IoDoubt IoDoubt;

/** io_doubt_new - @run_dir, @agent: copied. Returns: (transfer full). */
IoDoubt *io_doubt_new(const char *run_dir, const char *agent);
/** io_doubt_free - @doubt: nullable. Ends the agents that it has called; a VM that is held stays so. */
void io_doubt_free(IoDoubt *doubt);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoDoubt, io_doubt_free)

/** io_doubt_leaves - note that @vm goes to @node, unless its agent sees to that itself. */
void io_doubt_leaves(IoDoubt *doubt, const char *vm, const char *node);

/** io_doubt_over - it goes nowhere any more: the note goes, unless its agent sees to that itself. */
void io_doubt_over(IoDoubt *doubt, const char *vm);

/** io_doubt_target - Returns: (transfer full) where it goes, by the note; NULL: there is none. */
char *io_doubt_target(const IoDoubt *doubt, const char *vm);

/** io_doubt_held - Returns: (transfer full) the host that it may run on, while it is held here for that; else NULL. */
char *io_doubt_held(const IoDoubt *doubt, const char *vm);

/**
 * io_doubt_hides - may @end be that of a copy which a migration has left behind? Then it is not reported.
 *
 * That holds for an end before that of the VM's last doubt, unless the guest shut down by itself, or the resource agent
 * has found that the migration ended before the switchover (ra_settle_ended()).
 */
gboolean io_doubt_hides(const IoDoubt *doubt, const HaReportEnd *end);

/**
 * io_doubt_settle - have the agent settle it, unless one is at it. May be repeated.
 * @definition: nullable: its hash.
 * @seen_on: nullable: another host, which says that it runs there.
 */
void io_doubt_settle(IoDoubt *doubt, const char *vm, const char *definition, const char *seen_on);

#endif
