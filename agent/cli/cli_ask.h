/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_ask - have an admin type a name before something that can't be undone.
 */
#ifndef CLI_ASK_H
#define CLI_ASK_H

#include <glib.h>

/**
 * cli_ask_name - print what is at stake on standard error and read a line of standard input.
 * @stake: lines, each ended.
 * Returns: TRUE when the line is @name; FALSE with CLI_EXIT_REFUSED.
 */
gboolean cli_ask_name(const char *what, const char *stake, const char *name, GError **error);

/** cli_ask_vm - the same for a VM's name. */
gboolean cli_ask_vm(const char *what, const char *stake, const char *name, GError **error);

/** cli_ask_count - the same for the number of VMs that are at stake. */
gboolean cli_ask_count(const char *what, const char *stake, guint n, GError **error);

/** cli_ask_job - the same for a job's ID. */
gboolean cli_ask_job(const char *what, const char *stake, const char *id, GError **error);

#endif
