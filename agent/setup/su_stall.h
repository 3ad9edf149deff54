/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_stall - make the next process that opens a file wait for a moment, by a lease (fcntl(2)).
 *
 * The kernel ends the lease with this process, so a command that is killed blocks nobody.
 */
#pragma once

#include <glib.h>

typedef struct SuStall SuStall;

/** su_stall_new - Returns: (transfer full); NULL if the file stays open elsewhere, or has no leases. */
SuStall *su_stall_new(const char *path, guint delay_ms, GError **error);
/** su_stall_has_begun - has a process tried to open the file? */
gboolean su_stall_has_begun(const SuStall *stall);
/** su_stall_free - a delay that has begun is completed. */
void su_stall_free(SuStall *stall);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuStall, su_stall_free)
