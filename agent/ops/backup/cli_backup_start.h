/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_backup_start - begin the backup of a VM on a host. The task "backup-start" runs `hactl __backup` there, as a job.
 */
#pragma once

#include <glib.h>

/** cli_backup_start - Returns: (transfer full) the job's ID, once this host knows the job. */
char *cli_backup_start(const char *node, const char *vm, gboolean full, const char *title, GError **error);
