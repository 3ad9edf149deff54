/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_plan - what the verbs that move VMs print before they begin.
 */
#ifndef CLI_PLAN_H
#define CLI_PLAN_H

#include "agent/cli/cli_track.h"
#include "agent/cli/line/cli_verb.h"
#include "agent/wire/wire_control.h"

/** cli_plan_at_rest - cli_client_plan(), but it waits up to 20 s for blockers that end by themselves. */
WireResult *cli_plan_at_rest(Hactl__Request *request, const char *title, GError **error);

/** cli_plan_print_dry - the plan, as text or JSON. Returns: CLI_EXIT_PARTIAL when it has blockers, else CLI_EXIT_DONE.
 */
CliExit cli_plan_print_dry(const CliRun *run, const char *title, const Hactl__Plan *plan);

/** cli_plan_print - the plan as text; nothing with --json. */
void cli_plan_print(const CliRun *run, const char *title, const Hactl__Plan *plan);

/** cli_plan_print_hosts - the plan of a drain or return of the hosts in @run's arguments, with what @view has under way
 * there. JSON only for --dry-run. Returns: as cli_plan_print_dry(). */
CliExit cli_plan_print_hosts(
    const CliRun *run, CliTrackKind kind, const char *title, const Hactl__Plan *plan, const Hactl__View *view);

/** cli_plan_print_begun - after a request with --wait=no: how to follow it; with --json the track as it stands. */
CliExit cli_plan_print_begun(const CliRun *run, const char *verb, const char *subject, const Hactl__Plan *plan);

/** cli_plan_print_text - printf; nothing with --json. */
void cli_plan_print_text(const CliRun *run, const char *format, ...) G_GNUC_PRINTF(2, 3);

/** cli_plan_print_track - a track as JSON. */
void cli_plan_print_track(const CliTrack *track);

#endif
