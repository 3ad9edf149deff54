/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_remote - run a step of a setup command as root on any host of the cluster, without ssh.
 *
 *   hactl --> this host's hactld --(corosync)--> that host's hactld --> hactl __task NAME
 *
 * The tasks are listed in agent/ops/setup/cli_task_rows.h. Only root may ask for one. No quorum or leader is needed,
 * but the host must remain a corosync member until the task has ended, or its result is lost.
 */
#ifndef CLI_REMOTE_H
#define CLI_REMOTE_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

/**
 * cli_remote_run - run @task on @node, which may be this host, and wait for it.
 * @title: the command, for errors. @input: nullable; UTF-8, at most 256 KiB. @timeout_s: 1 to 3600.
 * @ret_output: nullable; (transfer full) what the task wrote, "" for nothing.
 * Returns: FALSE with a CLI_ERROR: "TITLE: NODE: the task's own error", with the task's exit code.
 */
gboolean cli_remote_run(const char *title, const char *node, const char *task, const char *input, guint timeout_s,
    char **ret_output, GError **error);

/** cli_remote_unable - is there a corosync member that cannot run tasks? Pure.
 * Returns: (transfer full) a sentence with its remedy; NULL if all can. */
char *cli_remote_unable(const Hactl__View *view);

/** cli_remote_lacking - the same for another ability. @lack: what to say of a version without it. */
char *cli_remote_lacking(const Hactl__View *view, gboolean (*able)(const Hactl__ViewNode *node), const char *lack);

#endif
