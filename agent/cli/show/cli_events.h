/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_events - filter events by the VMs, hosts and groups that an admin has named. */
#ifndef CLI_EVENTS_H
#define CLI_EVENTS_H

#include "agent/cli/line/cli_options.h"
#include "proto/hactl.pb-c.h"

/**
 * cli_events_names - names of VMs, hosts and groups, as typed; of a group its VMs too.
 * Returns: (transfer full) char*, none when nothing was typed; NULL with CLI_EXIT_UNKNOWN for a word that names
 * nothing, not even in past events, and the nearest one that does.
 */
GPtrArray *cli_events_names(const CliOptions *options, GError **error);

/** cli_events_is_about - does it tell of one of them? @names: char*; none: of anything. */
gboolean cli_events_is_about(const Hactl__Note *note, const GPtrArray *names);

#endif
