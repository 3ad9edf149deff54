/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_lvm_group - the volume group of an LVM pool, as LVM reports it. Pure, except for cli_lvm_group_read. */
#ifndef CLI_LVM_GROUP_H
#define CLI_LVM_GROUP_H

#include "agent/io/storage/io_lvm.h"

#define CLI_LVM_CLUSTER_TAG "hactl-cluster=" /* then the name of the cluster that owns the group */

typedef struct {
    char *name, *uuid;
    guint64 size_bytes;
    GPtrArray *extents; /* char*: ranges as LVM writes and takes them, such as "/dev/sdb:20-35" */
} CliLvmVolume;

typedef struct {
    char *name; /* NULL: the device has no volume group, and the rest is empty */
    char *uuid;
    char *cluster;   /* nullable: of CLI_LVM_CLUSTER_TAG */
    guint64 version; /* LVM's sequence number, which every change raises */
    guint64 extent_bytes, size_bytes, free_bytes;
    GPtrArray *volumes; /* CliLvmVolume* */
} CliLvmGroup;

void cli_lvm_group_free(CliLvmGroup *group);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliLvmGroup, cli_lvm_group_free)

/** cli_lvm_group_read - whichever volume group is on @device. Returns: (transfer full); NULL with @error. */
CliLvmGroup *cli_lvm_group_read(const char *pool, const char *device, GError **error);
/** cli_lvm_group_parse - the same from the report: a line for each segment, or one without a volume's columns. */
CliLvmGroup *cli_lvm_group_parse(const char *report, GError **error);

/** cli_lvm_group_find - Returns: borrowed; NULL: there is no volume of this name. */
const CliLvmVolume *cli_lvm_group_find(const CliLvmGroup *group, const char *name);
/** cli_lvm_group_extents - how many extents hold @bytes. */
guint64 cli_lvm_group_extents(const CliLvmGroup *group, guint64 bytes);
/** cli_lvm_group_lacks - Returns: (transfer full) "WHAT; REMEDY" if @bytes do not fit into the group, else NULL. */
char *cli_lvm_group_lacks(const CliLvmGroup *group, const char *pool, guint64 bytes);
/** cli_lvm_group_covers - does @mapping lie within a volume of the group? If not, it points at space that is free, or
 * that belongs to another volume. */
gboolean cli_lvm_group_covers(const CliLvmGroup *group, const IoLvmMapping *mapping);

#endif
