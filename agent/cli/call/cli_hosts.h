/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_hosts - follow the drain or undrain of the hosts that a command's arguments name, with one progress tracker
 * (CliTrack) for each host.
 */
#ifndef CLI_HOSTS_H
#define CLI_HOSTS_H

#include "agent/cli/cli_track.h"
#include "agent/cli/line/cli_verb.h"

/**
 * cli_hosts_follow - follow one host after the other, while the cluster works on all of them.
 * @plan: for all the hosts; NULL if nothing is to move, or if the drains were begun before.
 * @view: from before the request; it has every host.
 * Returns: the exit code of the first track that does not end well. Jobs before the last print their errors themselves.
 */
CliExit cli_hosts_follow(
    CliRun *run, CliTrackKind kind, const Hactl__Plan *plan, const Hactl__View *view, GError **error);

/** cli_hosts_print_begun - for --wait=no: say of each host that its track has begun. @plan: NULL if it was begun
 * before. */
void cli_hosts_print_begun(const CliRun *run, CliTrackKind kind, const Hactl__Plan *plan, const Hactl__View *view);

#endif
