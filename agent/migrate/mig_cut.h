/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_cut - end QEMU's connections to a target that has fallen silent.
 *
 * An abort waits for the writes of a disk's copy that are under way, and QEMU hears none while it sends the last of the
 * memory. TCP gives a lost host up after a quarter of an hour, and until the migration has ended Pacemaker fences
 * nobody. QEMU's monitor may hang with it, so its sockets are shut down from outside.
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
