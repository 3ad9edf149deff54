/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_lvm_volume - create, grow and remove the volumes of an LVM pool. Errors are CLI_ERRORs that begin with @title.
 *
 * New space is first a volume of its own, named HA_LVM_UNFINISHED..., which is zeroed and filled while other commands
 * may change the group. Only then does it get its name, or become the end of the volume that grows. So no guest ever
 * sees another's old data, zeroing never overwrites what a guest has written, and a command that dies at any point
 * leaves either a finished volume, or an unfinished one that the next change removes.
 */
#ifndef CLI_LVM_VOLUME_H
#define CLI_LVM_VOLUME_H

#include "agent/ops/pool/cli_volume_backend.h"

/** cli_lvm_volume_create - a thick volume of @size_bytes, rounded up to whole MiB, and inactive on return.
 * @fill: nullable. @ret_uuid: (transfer full). Returns: (transfer full) its path, which no other volume had. */
char *cli_lvm_volume_create(const char *title, const HaPoolSpec *pool, const char *vm, const char *label,
    guint64 size_bytes, CliVolumeFill fill, gpointer data, char **ret_uuid, GError **error);

/** cli_lvm_volume_grow - to at least @size_bytes, on every host that has it active. It never shrinks. */
gboolean cli_lvm_volume_grow(
    const char *title, const HaPoolSpec *pool, const char *path, guint64 size_bytes, GError **error);

/** cli_lvm_volume_remove - refuses while a host has it active, or may have. It does not look at VMs' definitions.
 * @uuid: nullable: it must still be that volume. @fresh: this command created it. One that is gone is a success. */
gboolean cli_lvm_volume_remove(
    const char *title, const HaPoolSpec *pool, const char *path, const char *uuid, gboolean fresh, GError **error);

/** cli_lvm_volume_set_aside - rename it to NAME.moved-DATE, so that no older definition starts from it. An active
 * volume keeps its name. @ret_where: (transfer full) its path afterwards; not set if it is gone. */
gboolean cli_lvm_volume_set_aside(
    const char *title, const HaPoolSpec *pool, const char *path, char **ret_where, GError **error);

#endif
