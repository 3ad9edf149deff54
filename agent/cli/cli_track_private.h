/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_track_private - functions shared by the files of the progress tracker (cli_track). Calls go one way: the code
 * that detects the end calls the code that reads views and events, which calls the code that writes progress messages.
 */
#ifndef CLI_TRACK_PRIVATE_H
#define CLI_TRACK_PRIVATE_H

#include "agent/cli/cli_track.h"

#define CLI_TRACK_REMEDY_AGAIN "fix the cause, then run the command again"

/** cli_track_add_move - @from, @to: nullable. Returns: borrowed; it waits. */
CliTrackMove *cli_track_add_move(CliTrack *track, const char *vm, const char *from, const char *to);
/** cli_track_find_move - Returns: borrowed, NULL: the track has none of @vm. */
CliTrackMove *cli_track_find_move(const CliTrack *track, const char *vm);
/** cli_track_set_text - @text becomes a copy of @value, nullable. */
void cli_track_set_text(char **text, const char *value);

/** cli_track_observe, cli_track_observe_note - add to the move's evidence. @vm, @note: of its VM. */
void cli_track_observe(CliTrackMove *move, const Hactl__View *view, const Hactl__ViewVm *vm, gint64 now_ms);
void cli_track_observe_note(CliTrackMove *move, const Hactl__Note *note);
void cli_track_forget_evidence(CliTrackMove *move);
/** cli_track_arrival - how its VM has reached @node, by that evidence. */
CliArrival cli_track_arrival(const CliTrackMove *move, const char *node);

/** cli_track_learn_notes - the events of @view that are new to the track. */
void cli_track_learn_notes(CliTrack *track, const Hactl__View *view);
/** cli_track_learn - each VM's way as @view, which is sound, and its events have it; news of what has changed. */
void cli_track_learn(CliTrack *track, const Hactl__View *view, gint64 now_ms);

/** cli_track_tell - @text: (transfer full). @lasting: as CliNews has it. */
void cli_track_tell(CliTrack *track, CliColour colour, gboolean lasting, char *text);
/** cli_track_tell_move - it has come to its present state. @vm: nullable. */
void cli_track_tell_move(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm);
/** cli_track_tell_called_back - @note: of the move's end. @vm: nullable. */
void cli_track_tell_called_back(CliTrack *track, const Hactl__Note *note, const Hactl__ViewVm *vm);

#endif
