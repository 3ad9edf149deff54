/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_lvm_change - exclusive access to a pool's volume group: only one command in the cluster may change it at a time.
 *
 * A command takes this host's lock (cli_lvm_turn.h), then the lock in the CIB (cli_lvm_mark.h), and then asks every
 * member which volumes it has active. Their answers also prove that they were in this host's partition after the CIB
 * lock was written. That matters with two hosts, where both sides of a split have quorum and a CIB of their own. So a
 * host that is lost and not yet fenced blocks every change, whether or not it held the lock.
 */
#ifndef CLI_LVM_CHANGE_H
#define CLI_LVM_CHANGE_H

#include "agent/ops/pool/cli_lvm_group.h"
#include "agent/ops/pool/cli_lvm_hosts.h"
#include "agent/ops/pool/cli_lvm_turn.h"

typedef struct {
    char *title, *pool, *device;
    CliLvmTurn *turn;
    char *mark;         /* nullable: this command's value, from the first attempt to write it */
    guint64 expected;   /* the version that the last change left; 0: unknown */
    CliLvmHosts *hosts; /* as they were after the mark was written, with their active volumes */
    CliLvmGroup *group; /* as last read */
    gboolean dirty;     /* a command has run since */
    gboolean hangs;     /* a command has timed out, and may still be running */
} CliLvmChange;

/**
 * cli_lvm_change_begin - wait for the right, for three minutes at most, and read the group.
 * @title: the command. @id: the group's UUID; NULL while the pool is being added, to accept whatever is on @device.
 *
 * With an @id, it warns if the group was changed outside hactl, and removes what killed commands have left.
 * Returns: (transfer full); NULL with a CLI_ERROR that begins with @title.
 */
CliLvmChange *cli_lvm_change_begin(
    const char *title, const char *pool, const char *device, const char *id, GError **error);
/** cli_lvm_change_end - give the right back. A failure is a warning: the next change takes the mark over. */
void cli_lvm_change_end(CliLvmChange *change);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliLvmChange, cli_lvm_change_end)

/** cli_lvm_change_run - an LVM command, as for io_lvm_run. cli_lvm_change_read - update `group`. */
gboolean cli_lvm_change_run(CliLvmChange *change, const char *const *words, GError **error);
gboolean cli_lvm_change_read(CliLvmChange *change, GError **error);
/** cli_lvm_change_remove - lvremove, without any check. */
gboolean cli_lvm_change_remove(CliLvmChange *change, const char *volume, GError **error);

/** cli_lvm_change_warn - say so if @group is not at the version that hactl's last change left. @expected: 0: unknown.
 */
void cli_lvm_change_warn(const char *title, const CliLvmGroup *group, guint64 expected);

#endif
