/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_libvirt_volume - the paths of the volumes in libvirt's storage pools. Blocks. */
#ifndef IO_LIBVIRT_VOLUME_H
#define IO_LIBVIRT_VOLUME_H

#include <gio/gio.h>
#include <libvirt/libvirt.h>

/** io_libvirt_volumes_resolve - io_definition_resolve_volumes with the pools of @conn. */
GBytes *io_libvirt_volumes_resolve(virConnectPtr conn, GBytes *xml, GError **error);

#endif
