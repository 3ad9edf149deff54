/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_busy - progress messages for slow operations: anything that takes longer than CLI_BUSY_MUTE_MS is named on
 * standard error, with the time that it may take. A separate thread prints them, so blocking calls are covered too.
 */
#ifndef CLI_BUSY_H
#define CLI_BUSY_H

#include <glib.h>

#define CLI_BUSY_MUTE_MS 2500

typedef struct CliBusy CliBusy;

/**
 * cli_busy_new - @title: the command, e.g. "join". @at_most_s: what is done ends by then, whatever becomes of it; 0: it
 * is not known. Returns: (transfer full) says nothing until cli_busy_with.
 */
CliBusy *cli_busy_new(const char *title, gint64 at_most_s);
/** cli_busy_free - nothing is waited for any more. @busy: nullable. */
void cli_busy_free(CliBusy *busy);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliBusy, cli_busy_free)

/** cli_busy_with - "waiting for WHAT". Call it as often as you like: the same is said once. @what: nullable; nothing.
 */
void cli_busy_with(CliBusy *busy, const char *what);

/** cli_busy_soon - it is known that this takes long: say it at once. */
void cli_busy_soon(CliBusy *busy);

/** cli_busy_line - what is said. @left_s: 0: not known. Returns: (transfer full). Pure. */
char *cli_busy_line(const char *title, const char *what, gint64 left_s);

/** cli_busy_is_news - does @line differ from the previous call's? A command that polls has a new CliBusy each time. */
gboolean cli_busy_is_news(const char *line);

#endif
