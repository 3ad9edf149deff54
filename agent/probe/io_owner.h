/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_owner - make QEMU's user the owner of a VM's images, instead of leaving that to libvirt (io_definition_owner.h
 * explains why).
 *
 * The work is done in a child process (io_child.h). These functions wait for it, and iterate the default main context
 * meanwhile.
 */
#ifndef IO_OWNER_H
#define IO_OWNER_H

#include "agent/definition/io_definition_owner.h"

/**
 * io_owner_take - give the writable images of a domain, with their backing files, to QEMU's user.
 * @choose: which disks; io_definition_owner_is_shared but in tests.
 * @until_us: monotonic; no answer is awaited for longer.
 * @remarks: gets a line for each disk that is left to libvirt: one that does not answer, is missing, or has a format or
 * a backing chain that is not understood.
 *
 * Nothing is done where libvirt changes no owners, or QEMU runs as root.
 * Returns: (transfer full) @xml with a label on each disk that was given. NULL with @error when QEMU's user cannot open
 * an image and root cannot change its owner.
 */
char *io_owner_take(const char *xml, IoOwnerChoice choose, gint64 until_us, GString *remarks, GError **error);

#endif
