/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_checkpoints - a VM keeps the checkpoints of its incremental backups wherever it runs (io_checkpoints.h). Nothing
 * here fails an action: the VM matters more than its next backup. */
#pragma once

#include "agent/migrate/mig_host.h"
#include "resource-agents/common/ra_env.h"

/** ra_checkpoints_restore - the VM runs here: define the cluster's checkpoints, and delete those whose bitmaps a crash
 * has spoilt. Once for each QEMU process; what can't be finished now is taken up by the next monitor. */
void ra_checkpoints_restore(const RaEnv *env, MigHost *host);

/** ra_checkpoints_settle - the VM is about to stop or leave: wait some seconds at most until hactld has told the others
 * of its latest checkpoint. */
void ra_checkpoints_settle(const RaEnv *env);
