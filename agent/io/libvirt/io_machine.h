/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_machine - QEMU's machine types, as libvirt on this host knows them. Blocks. */
#ifndef IO_MACHINE_H
#define IO_MACHINE_H

#include <gio/gio.h>

/**
 * io_machine_name - the full name of a definition's machine type, where that is an alias ("q35") or none.
 * @uri: libvirt's. @xml: terminated.
 * Returns: (transfer full); NULL without an error when it has its full name already.
 */
char *io_machine_name(const char *uri, const char *xml, GError **error);

/**
 * io_machine_lack - does QEMU here lack a machine type?
 * @wish: "ARCH/TYPE"; an empty ARCH is the host's own. libvirt has asked QEMU once, and knows until the program
 * changes. Returns: (transfer full) "WHAT; REMEDY"; NULL when it is there, or nobody can tell.
 */
char *io_machine_lack(const char *uri, const char *wish);

#endif
