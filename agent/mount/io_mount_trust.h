/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_mount_trust - which file systems libvirt itself regards as shared: by their type, or by qemu.conf. */
#ifndef IO_MOUNT_TRUST_H
#define IO_MOUNT_TRUST_H

#include <glib.h>

#define IO_MOUNT_QEMU_CONF "/etc/libvirt/qemu.conf"

/** io_mount_type_is_trusted - does libvirt itself take the type for a shared one? If not, it refuses every live
 * migration of a VM with an image there. @libvirt: its version, as virGetVersion has it. */
gboolean io_mount_type_is_trusted(const char *type, gulong libvirt);
/** io_mount_is_listed - does qemu.conf's shared_filesystems name the path or a directory above it? @qemu_conf: text. */
gboolean io_mount_is_listed(const char *qemu_conf, const char *path);
/** io_mount_is_trusted - on a shared filesystem that libvirt takes for one, by its type or by qemu.conf. */
gboolean io_mount_is_trusted(const char *path);

#endif
