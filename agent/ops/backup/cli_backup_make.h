/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_backup_make - back up one VM from this host, in a job that has begun. */
#pragma once

#include "agent/ops/backup/cli_backup_dir.h"

/**
 * cli_backup_make - then delete the chains that the VM's group no longer keeps.
 * @vm: of @view; it is on this host, or stopped. @title: the command, for warnings.
 * Returns: (transfer full) a sentence; NULL with a CLI_ERROR.
 */
char *cli_backup_make(
    const Hactl__View *view, const Hactl__ViewVm *vm, gboolean full, const char *title, GError **error);

/** cli_backup_group - Returns: borrowed; NULL if @view lacks the VM's group. */
const Hactl__Group *cli_backup_group(const Hactl__View *view, const Hactl__ViewVm *vm);
