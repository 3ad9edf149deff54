/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_settle - resolve a migration that may have left a VM of this host running on two hosts (mig_settle.h), when the
 * process that ran the migration is gone: the agent was killed or timed out, or an admin ran `virsh migrate`.
 *
 * The marker file RUN_DIR/moves/ID names the target host. migrate_to creates it, and removes it when the outcome is
 * known; for an admin's own migration, hactld creates it (agent/io/libvirt/io_doubt.h). Only one process at a time
 * resolves a given VM (lock file RUN_DIR/settle/ID).
 */
#pragma once

#include "agent/migrate/mig_outcome.h"
#include "resource-agents/common/ra_env.h"

/** ra_settle_leave - it is about to go to @node. Returns: a descriptor that keeps others from settling it, to be
 * closed; -1: until @until_us (monotonic) somebody else did, or it can't be had. */
int ra_settle_leave(const RaEnv *env, const char *node, gint64 until_us);

/** ra_settle_is_marked - costs next to nothing. */
gboolean ra_settle_is_marked(const RaEnv *env);

/** ra_settle_done - it is clear where the VM is. */
void ra_settle_done(const RaEnv *env);

/** ra_settle_is_fenced - is @node lost, and its fencing on record? */
gboolean ra_settle_is_fenced(const char *node);

/** ra_settle_held - Returns: (transfer full) the host that it may run on, while it is held here for that; else NULL. */
char *ra_settle_held(const RaEnv *env);

/** ra_settle_reason - why it stands still, for an admin. @node: as of ra_settle_held. Returns: (transfer full). */
char *ra_settle_reason(const char *node);

/**
 * ra_settle_now - find out where the VM is, and end the copy that must not run.
 * @until_us: monotonic; give up then.
 * Returns: FALSE when it is not clear still, or it still migrates. At once TRUE for a VM that is in no doubt.
 */
gboolean ra_settle_now(const RaEnv *env, gint64 until_us);

/** ra_settle_end - end this host's copy, which may be the older one, without a word to its guest. */
void ra_settle_end(const RaEnv *env);

/**
 * ra_settle_ended - a migration has ended with @outcome. If it did so before the switchover, it has left no second copy
 * to be killed. hactld is then told that an end of the VM's QEMU around this time is real (io_doubt.h).
 */
void ra_settle_ended(const RaEnv *env, MigOutcome outcome, gboolean switched);
