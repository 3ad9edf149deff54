/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_lvm - the names of an LVM pool (docs/lvm.md). Pure.
 *
 * The pool "san" is the volume group hactl-pool-san, so a disk's path says which pool it is in, without the CIB.
 */
#ifndef HA_LVM_H
#define HA_LVM_H

#include <glib.h>

#define HA_LVM_GROUP "hactl-pool-"            /* then the pool's name; also in the hook and in the udev rule */
#define HA_LVM_PROPERTY "hactl-lvm-"          /* then the pool's name: the lock on its volume group */
#define HA_LVM_UNFINISHED "hactl-unfinished-" /* then a token: a volume that is being zeroed or filled */

/** ha_lvm_path, ha_lvm_mapping - Returns: (transfer full) "/dev/hactl-pool-san/vm-web1-vda", and the device mapper's
 * name for it, "hactl--pool--san-vm--web1--vda". */
char *ha_lvm_path(const char *pool, const char *volume);
char *ha_lvm_mapping(const char *pool, const char *volume);

/**
 * ha_lvm_parse - is @path a volume of an LVM pool, as /dev/GROUP/VOLUME or below /dev/mapper?
 * @path: nullable. @ret_pool, @ret_volume: nullable; (transfer full).
 */
gboolean ha_lvm_parse(const char *path, char **ret_pool, char **ret_volume);

/** ha_lvm_key - Returns: (transfer full) the storage key (ha_needs.h) that all volumes of @pool share. */
char *ha_lvm_key(const char *pool);
/** ha_lvm_pool_of_key - Returns: the pool's name, borrowed from @key; NULL for any other key. */
const char *ha_lvm_pool_of_key(const char *key);

/**
 * ha_lvm_volume_name - a name that LVM accepts, whatever the VM is called. Different VMs can get the same one.
 * @attempt: from 1; later attempts get a number. Returns: (transfer full) "vm-web1-vda", "vm-web1-vda.2".
 */
char *ha_lvm_volume_name(const char *vm, const char *label, guint attempt);

#endif
