/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pending - the work that is already under way when a drain or a return is planned. The plan leaves out a VM whose
 * earlier move has not ended, and knows nothing of jobs. Pure. */
#pragma once

#include "agent/cli/cli_track.h"

typedef struct {
    CliTrackKind kind;
    GPtrArray *vms;  /* Hactl__ViewVm*, borrowed from the view: they may have to move too */
    GPtrArray *jobs; /* HaJob*: running on the drained hosts */
} CliPending;

/** cli_pending_of - @kind: CLI_TRACK_DRAIN or CLI_TRACK_RETURN. @nodes: NULL-terminated. @view: must outlive it. */
CliPending cli_pending_of(CliTrackKind kind, char *const *nodes, const Hactl__Plan *plan, const Hactl__View *view);
void cli_pending_clear(CliPending *pending);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliPending, cli_pending_clear)

/** cli_pending_show - the last sections of the plan. */
void cli_pending_show(const CliStyle *style, const CliPending *pending, GString *out);
/** cli_pending_json - add the members "under_way" and "jobs" to an open object. */
void cli_pending_json(JsonBuilder *json, const CliPending *pending);
