/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_tool - run a command from a main loop, without waiting for it: bounded in time and in output.
 *
 * Code that can wait uses io_run.h instead.
 */
#ifndef IO_TOOL_H
#define IO_TOOL_H

#include <glib.h>

#define IO_TOOL_OUTPUT_BYTES_MAX (64u * 1024u * 1024u)

typedef enum {
    IO_TOOL_EXITED,    /* it ran to its end; exit_code says how */
    IO_TOOL_TIMED_OUT, /* killed at the deadline */
    IO_TOOL_BROKEN,    /* could not be started, was killed by a signal, or wrote more than IO_TOOL_OUTPUT_BYTES_MAX */
} IoToolOutcome;

typedef struct {
    IoToolOutcome outcome;
    int exit_code;     /* 0..255, on IO_TOOL_EXITED */
    const char *out;   /* standard output, a string */
    const char *err;   /* standard error, a string */
    const char *error; /* what went wrong, for an admin, beginning with the program's name; NULL when it exited with 0 */
} IoToolResult;

/* Called once, from the main loop. @result: borrowed for the call. */
typedef void (*IoToolDone)(const IoToolResult *result, gpointer data);

typedef struct IoTool IoTool;

/**
 * io_tool_run - start a command, with LC_ALL=C.
 * @argv: ended by NULL. As in a shell, leading NAME=VALUE words are added to the environment (other users cannot see
 *        them), and the program is looked up in PATH.
 * @input: nullable; its standard input, else empty.
 * @timeout_ms: above 0; at its end the process is killed (SIGKILL), but not its children.
 *
 * @done is not called before the process is gone, so a caller that runs one at a time never has two.
 * Returns: borrowed handle, valid until @done was called.
 */
IoTool *io_tool_run(const char *const *argv, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data);

/** io_tool_run_in - the same on a @context that a thread blocks on, with the handling of unkillable processes that
 * io_run.h describes. */
IoTool *io_tool_run_in(
    GMainContext *context, const char *const *argv, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data);

/** io_tool_cancel - kill it; @done is not called any more. */
void io_tool_cancel(IoTool *tool);

#endif
