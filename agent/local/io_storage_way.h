/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_storage_way - decide how a host tests that it can reach a given storage. The only interpretation of the storage
 * keys in HaNeeds, shared by hactld's probe every few seconds and the resource agent's probe before a start. Pure.
 */
#ifndef IO_STORAGE_WAY_H
#define IO_STORAGE_WAY_H

#include <glib.h>
#include <sys/types.h>

#define IO_STORAGE_CEPH_CONF "/etc/ceph/ceph.conf"

typedef enum {
    IO_STORAGE_BY_PATH,   /* something of a certain type has to be there */
    IO_STORAGE_BY_SERVER, /* one of its addresses has to answer */
    IO_STORAGE_BY_CEPH,   /* an RBD pool: a login and a read have to succeed (io_rados.h) */
    IO_STORAGE_BY_HOST,   /* the host itself has it or not: io_host_probe.h */
    IO_STORAGE_NOT_KNOWN, /* of a later version */
} IoStorageWayKind;

typedef struct {
    IoStorageWayKind kind;
    const char *path; /* BY_PATH: in the key, or static */
    mode_t type;      /* BY_PATH: S_IFDIR, S_IFBLK, S_IFSOCK, S_IFREG */
    char **addresses; /* BY_SERVER: "HOST:PORT" each, owned */
} IoStorageWay;

/** io_storage_way - @key: as in HaNeeds.storage; has to outlive the way. @ret_way: io_storage_way_clear. */
void io_storage_way(const char *key, IoStorageWay *ret_way);
void io_storage_way_clear(IoStorageWay *way);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(IoStorageWay, io_storage_way_clear)

/** io_storage_way_wrong - is what was found at the path of another type? @mode: st_mode. Returns: (transfer full) the
 * reason; NULL when it is as it has to be. */
char *io_storage_way_wrong(const IoStorageWay *way, guint32 mode);

#endif
