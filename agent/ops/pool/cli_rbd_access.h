/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_rbd_access - what a host needs to use an RBD pool: Ceph's settings, a client's name and its key. It is read from
 * the admin's files, stored on each host (ha_rbd.h), and passed from host to host. Errors are CLI_ERRORs of the form
 * "WHAT; REMEDY", and never contain the key.
 */
#ifndef CLI_RBD_ACCESS_H
#define CLI_RBD_ACCESS_H

#include "agent/core/settings/ha_pool_spec.h"

#define CLI_RBD_CONF_DEFAULT "/etc/ceph/ceph.conf"
#define CLI_RBD_KEYRING_DEFAULT "/etc/ceph/ceph.client.libvirt.keyring"

typedef struct {
    char *settings; /* lines "NAME = VALUE" */
    char *user;     /* without "client." */
    char *key;      /* base64 */
} CliRbdAccess;

void cli_rbd_access_free(CliRbdAccess *access);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliRbdAccess, cli_rbd_access_free)

/** cli_rbd_access_take_keyring - set the user and the key. @text: a keyring with one client. @file: its name. Pure. */
gboolean cli_rbd_access_take_keyring(CliRbdAccess *access, const char *text, const char *file, GError **error);
/** cli_rbd_access_take_conf - set the settings that this user needs, and no others: a ceph.conf may hold secrets, and
 * QEMU must be able to read the copy. Pure. */
gboolean cli_rbd_access_take_conf(CliRbdAccess *access, const char *text, const char *file, GError **error);

/** cli_rbd_access_read - @conf, @keyring: nullable: as in @present (nullable), or else the default files.
 * Returns: (transfer full). */
CliRbdAccess *cli_rbd_access_read(const char *conf, const char *keyring, const CliRbdAccess *present, GError **error);

/** cli_rbd_access_conf - the pool's configuration file. Pure. Returns: (transfer full). */
char *cli_rbd_access_conf(const CliRbdAccess *access, const HaPoolSpec *pool);

/** cli_rbd_access_format, cli_rbd_access_parse - one text with the key, for another host. Pure. Both: (transfer full).
 */
char *cli_rbd_access_format(const CliRbdAccess *access);
CliRbdAccess *cli_rbd_access_parse(const char *text, GError **error);

/** cli_rbd_access_stored - Returns: (transfer full); NULL unless this host has that of this very pool. */
CliRbdAccess *cli_rbd_access_stored(const HaPoolSpec *pool);
/** cli_rbd_access_store - write the file and libvirt's secret, in place of any others of the pool's name. */
gboolean cli_rbd_access_store(const CliRbdAccess *access, const HaPoolSpec *pool, GError **error);
/** cli_rbd_access_delete - delete both. Idempotent. */
gboolean cli_rbd_access_delete(const char *name, GError **error);

#endif
