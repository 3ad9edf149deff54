/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_transient - the command line that runs a program as a transient systemd service, for io_run or io_tool_run.
 *
 * The program receives its arguments and environment unchanged. They must be UTF-8, as D-Bus requires.
 *
 * The service manager expands $NAME, ${NAME} and $$ in a service's arguments, so each $ is doubled here; systemd 252
 * has no --expand-environment=no. It expands nothing in the environment or the description, and % only in unit files.
 * When systemd saves the unit it escapes each $ again, so a restart after a daemon-reload gets such an argument wrong.
 * Scopes are not supported: there systemd-run starts the program itself, and would pass on the doubled $.
 * Source: systemd 252 and 257, run.c, bus_set_transient_exec_command() and replace_env_argv().
 */
#pragma once

#include <glib.h>

#define IO_TRANSIENT_OPTIONS_MAX 8

/* How the program runs on a host without systemd. */
typedef enum {
    IO_TRANSIENT_REQUIRED, /* not at all: the command fails */
    IO_TRANSIENT_CHILD,    /* as the caller's child */
    IO_TRANSIENT_DETACHED, /* in a session of its own, with the caller's pipes */
    IO_TRANSIENT_SILENT,   /* in a session of its own, with /dev/null for input and output */
} IoTransientFallback;

typedef struct {
    const char *name;        /* nullable: systemd chooses one. It escapes characters that a unit name cannot have */
    const char *description; /* nullable */
    gboolean wait;           /* the command lasts as long as the program, and has its input, output and exit code */
    const char *options[IO_TRANSIENT_OPTIONS_MAX]; /* further ones of systemd-run, passed as they are; NULL: none */
    IoTransientFallback fallback;
} IoTransient;

/**
 * io_transient_command - the command line for this host.
 * @words: NULL-terminated: any NAME=VALUE for the environment, the program, and its arguments.
 * Returns: (transfer full).
 */
GStrv io_transient_command(const IoTransient *unit, const char *const *words);

/** io_transient_command_for - the same for a host with or without @systemd. Pure. */
GStrv io_transient_command_for(const IoTransient *unit, const char *const *words, gboolean systemd);
