/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_rbd - the names that belong to an RBD pool. Pure.
 *
 * Each host has the monitors of the pool NAME in /etc/ceph/hactl-pool-NAME.conf, and its key in the libvirt secret
 * hactl-pool-NAME. Disks name these two and no monitor, so replacing a monitor or the key changes no definition. The
 * file's stem stands in for the monitors in the pool's path and storage key, rbd://hactl-pool-NAME/CEPH_POOL, which
 * keeps two Ceph clusters with equal pool names apart.
 */
#ifndef HA_RBD_H
#define HA_RBD_H

#include <glib.h>

#define HA_RBD_STEM "hactl-pool-"
#define HA_RBD_CONF_DIR "/etc/ceph"

/* A host's fact (ha_fact.h). Subject: one of its IP addresses, which Ceph may list as that of a lock's owner. */
#define HA_RBD_ADDRESS_FACT "rbd-address"

/** ha_rbd_path - the path and storage key of the pool @name. Returns: (transfer full). */
char *ha_rbd_path(const char *name, const char *ceph_pool);

/** ha_rbd_conf - the Ceph configuration file of the pool @name. Returns: (transfer full). */
char *ha_rbd_conf(const char *name);
/** ha_rbd_name_of_conf - the inverse. @file: nullable. Returns: (transfer full); NULL for any other file. */
char *ha_rbd_name_of_conf(const char *file);

/** ha_rbd_is_url - is @text (nullable) a storage key or a disk on Ceph, in a named pool or not? */
gboolean ha_rbd_is_url(const char *text);

/**
 * ha_rbd_split - take the path of a pool, or of one of its volumes, apart.
 * Returns: (transfer full) the pool's name, the Ceph pool and, of a volume, the image; NULL for anything else.
 */
GStrv ha_rbd_split(const char *path);
/** ha_rbd_is_pooled - would ha_rbd_split() accept @path (nullable)? */
gboolean ha_rbd_is_pooled(const char *path);

#endif
