/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_screen - the filter for all of hactl's output. It keeps escape sequences in files, names and other programs'
 * messages from reaching the terminal.
 *
 * hactl's own sequences begin with cli_screen_escape(), which nobody else can know.
 */
#ifndef CLI_SCREEN_H
#define CLI_SCREEN_H

#include <glib.h>

/** cli_screen_guard - from now on standard output and standard error. For the program's main; without it they are as
 * ever, and an escape is one. */
void cli_screen_guard(void);

/** cli_screen_log - also append every line of both streams to @fd, as a job's log has them (ha_job.h). */
void cli_screen_log(int fd);
/** cli_screen_replay - print such a line on its stream. */
void cli_screen_replay(const char *line);

/** cli_screen_escape - what stands for ESC in a sequence of our own. Returns: static. */
const char *cli_screen_escape(void);

/** cli_screen_turns - does @c turn the direction of what follows, so that a name reads as another? */
gboolean cli_screen_turns(gunichar c);

/* What of a stream is not decided yet: a character or a mark of which only a part has come. */
typedef struct {
    gboolean terminal; /* else characters that turn the direction pass: who reads a pipe wants the name as it is */
    GString *rest;
} CliScreen;

/**
 * cli_screen_filter - what may be written of @data.
 * Control characters but newline and tab, and what is no UTF-8, are named: "<U+001B>". A carriage return goes.
 * @screen: its rest is used up and set anew. @end: nothing follows. Pure.
 */
void cli_screen_filter(CliScreen *screen, const char *data, gsize len, gboolean end, GString *out);

#endif
