/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_lvm_turn - the host-local lock on a pool's volume group: which command on this host may change the group, and
 * whether that command has ended.
 *
 * A file holds the command's token, and the command holds a lock on the file. So does each LVM process that it starts,
 * which may outlive it, for example with a write that hangs. The kernel drops the locks when all have ended, and a
 * reboot removes the file.
 */
#ifndef CLI_LVM_TURN_H
#define CLI_LVM_TURN_H

#include <glib.h>

typedef struct {
    int fd;
    char *token;  /* random, of hexadecimal digits */
    GStrv before; /* for io_lvm_run: executes a command only while this turn lasts, and makes it part of the turn */
} CliLvmTurn;

/** cli_lvm_turn_take - @directory: normally ST_LVM_LOCKS.
 * Returns: (transfer full); NULL with @error, which is G_IO_ERROR_BUSY while another command has its turn. */
CliLvmTurn *cli_lvm_turn_take(const char *directory, const char *pool, GError **error);
void cli_lvm_turn_free(CliLvmTurn *turn);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliLvmTurn, cli_lvm_turn_free)

/** cli_lvm_turn_await - wait at most @for_ms for the end of the turn with @token.
 * @ret_ended: nothing of that turn runs, and nothing of it can start any more. */
gboolean cli_lvm_turn_await(
    const char *directory, const char *pool, const char *token, gint64 for_ms, gboolean *ret_ended, GError **error);

#endif
