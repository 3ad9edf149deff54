/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_postcopy - check whether QEMU on this host may receive a post-copy migration. It has to handle page faults in the
 * kernel (userfaultfd), which Linux permits to root, to all users (vm.unprivileged_userfaultfd), or to users who may
 * open /dev/userfaultfd.
 */
#ifndef IO_POSTCOPY_H
#define IO_POSTCOPY_H

#include <glib.h>

/** io_postcopy_read - the fact of ha_ground_postcopy.h; none where the kernel does not tell. @root: "" but in tests:
 * before /proc, /etc and /dev. */
void io_postcopy_read(const char *root, GPtrArray *facts);

/** io_postcopy_look - of this host (IoFactsLook). */
void io_postcopy_look(GPtrArray *facts);

#endif
