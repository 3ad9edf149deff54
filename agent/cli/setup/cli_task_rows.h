/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_task_rows - what one host's hactl may have another host do (agent/cli/cli_remote.h). ROW(NAME, FUNCTION) declares
 *
 *     gboolean FUNCTION(const char *input, GString *output, GError **error);
 *
 * in cli_task.h. @input is "" if there is none. The caller gets @output, after whatever the function has printed. Hosts
 * of different versions call each other, so a released task keeps its name, its input and its output.
 */
ROW("version", cli_task_version)
ROW("corosync-test", cli_task_corosync_test)
