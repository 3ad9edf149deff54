/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_cut - close QEMU's migration connections to a target that has stopped responding.
 *
 * An abort waits for the pending writes of a disk copy, and QEMU handles no abort while it sends the last of the
 * memory. TCP takes 15 minutes to time out on a lost host, and Pacemaker fences no host until the migration has ended.
 * QEMU's monitor may hang too, so the sockets are shut down from outside the process.
 */
#pragma once

#include <glib.h>

typedef struct MigCut MigCut;

/**
 * mig_cut_new - before the migration begins: the connections that QEMU has by now are left alone.
 * @uuid: nullable. @host: where memory and disks go; a name or an address. @qemu_dir: NULL: MIG_QEMU_DIR.
 * Returns: (transfer full); NULL: there is no such process, or no such host.
 */
MigCut *mig_cut_new(const char *vm, const char *uuid, const char *host, const char *qemu_dir);
void mig_cut_free(MigCut *cut);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(MigCut, mig_cut_free)

/** mig_cut_silent - end those on which nothing has come for @silent_ms. Returns: how many. */
guint mig_cut_silent(const MigCut *cut, guint silent_ms);
