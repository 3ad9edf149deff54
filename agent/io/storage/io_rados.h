/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_rados - may a Ceph client blocklist others? It asks the monitors through librados, which QEMU's RBD driver brings.
 */
#ifndef IO_RADOS_H
#define IO_RADOS_H

#include <glib.h>

/* Each member is nullable; Ceph's defaults then apply. */
typedef struct {
    const char *user; /* without "client." */
    const char *key_file;
    const char *monitors; /* as Ceph's mon_host */
    const char *conf;     /* path */
} IoRadosLogin;

/** io_rados_may_blocklist - changes nothing in Ceph. Blocks for up to 20 s. Returns: FALSE if there is no answer. */
gboolean io_rados_may_blocklist(const IoRadosLogin *login, gboolean *ret_may, GError **error);

#endif
