/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_secret - find the secrets (keys and passwords) that libvirt stores on this host. @name: a uuid, or TYPE/USAGE. The
 * lookups block. */
#ifndef IO_SECRET_H
#define IO_SECRET_H

#include <glib.h>
#include <libvirt/libvirt.h>

/** io_secret_find - Returns: virSecretFree; NULL with libvirt's last error. */
virSecretPtr io_secret_find(virConnectPtr conn, const char *name);

/**
 * io_secret_file - where libvirt keeps its value, in base64: of a private one it tells nobody, and a file keeps it off
 * a command line.
 * Returns: (transfer full); NULL with the remedy in @error.
 */
char *io_secret_file(const char *name, GError **error);

/** io_secret_store_ceph - make the private Ceph secret @usage have this @uuid and @key (base64), in place of any other.
 * With NULL for both, it is deleted. */
gboolean io_secret_store_ceph(const char *usage, const char *uuid, const char *key, GError **error);

/** io_secret_is_stored - is there such a file for @secret? An ephemeral secret has none. */
gboolean io_secret_is_stored(virSecretPtr secret);

#endif
