/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_follow - watch the cluster until a track has ended, with progress; then say how it went.
 */
#ifndef CLI_FOLLOW_H
#define CLI_FOLLOW_H

#include "agent/cli/cli_track.h"
#include "agent/cli/line/cli_verb.h"

/**
 * cli_follow - watch @track to its end, or to the timeout, or to Ctrl-C.
 * @run: its style and --json, --timeout.
 *
 * Ctrl-C leaves the cluster at work. A lost hactld is waited for.
 * Prints the closing table or JSON. Returns: the exit code; @error says what is left to be done.
 */
CliExit cli_follow(CliRun *run, CliTrack *track, GError **error);
/** cli_follow_to_end - only the watching. Returns: FALSE if hactld stays away. */
gboolean cli_follow_to_end(CliRun *run, CliTrack *track, GError **error);
/** cli_follow_conclude - only the exit code of a track that has ended, and its @error. Pure. */
CliExit cli_follow_conclude(const CliTrack *track, GError **error);

#define CLI_FOLLOW_VM_S 330 /* where no time was asked for: a guest's to shut down by default, and some */

/**
 * CliFollowTest - is it so? @ret_text: (transfer full), set when it is so, a line for the admin: where it runs.
 */
typedef gboolean (*CliFollowTest)(const Hactl__View *view, const char *vm, char **ret_text);

/**
 * cli_follow_vm - watch until @test holds for a VM. If Pacemaker's start of a running VM is still pending, that is
 * awaited too (cli_start_wait.h).
 * @title: "vm start web1", for errors.
 * @before: nullable: the view from before the command: a failure that it has is no answer to it. For a VM that it does
 * not have, the first view of the wait counts.
 * @timeout_s: of the whole wait.
 * @ret_text: (transfer full).
 *
 * Returns: FALSE with CLI_EXIT_TIMEOUT (what the view says of the VM is in the message), CLI_EXIT_FAILED or
 * CLI_EXIT_INTERRUPTED.
 */
gboolean cli_follow_vm(const char *title, const char *vm, const Hactl__View *before, CliFollowTest test,
    gint64 timeout_s, char **ret_text, GError **error);

#endif
