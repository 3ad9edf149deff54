/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_volume - make, fill, grow and remove disk images in a named pool, whatever its kind.
 *
 * Everything runs on this host, as root, and blocks until it is done. No function overwrites a file or a volume, and
 * one that fails leaves none behind. New images are usable by QEMU, also on an export with root_squash.
 *
 * Errors are CLI_ERRORs that begin with @title, the command. A command should call job_begin() first: Ctrl-C
 * then ends qemu-img but not hactl, and the unfinished volume is removed.
 */
#ifndef CLI_VOLUME_H
#define CLI_VOLUME_H

#include "agent/ops/pool/cli_pool_find.h"

typedef struct {
    char *path;         /* or URL */
    char *source_xml;   /* nullable: libvirt's <source>, of a network disk */
    gboolean block;     /* a block device, not a file */
    const char *format; /* static: "qcow2" or "raw" */
    HaPoolSpec *pool;
    char *identity; /* the backend's: tells this volume from a later one of the same name */
} CliVolume;

/** cli_volume_free - frees the struct; the volume stays. */
void cli_volume_free(CliVolume *volume);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliVolume, cli_volume_free)

/** cli_volume_room - is the pool usable here, and are @bytes free? Returns: FALSE with CLI_EXIT_REFUSED. */
gboolean cli_volume_room(const HaPoolSpec *pool, guint64 bytes, const char *title, GError **error);

/** cli_volume_is_thin - do the pool's volumes take space only as they are written? */
gboolean cli_volume_is_thin(const HaPoolSpec *pool);

/** cli_volume_is_file - are the pool's volumes files in a directory? Otherwise each is a raw disk of a fixed size. */
gboolean cli_volume_is_file(const HaPoolSpec *pool);
/** cli_volume_unit_bytes - the size of each of its volumes is a multiple of this. */
guint64 cli_volume_unit_bytes(const HaPoolSpec *pool);

/** cli_volume_plan - what a new volume would look like, for a dry run. Returns: (transfer full); nothing is created. */
CliVolume *cli_volume_plan(const HaPoolSpec *pool, const char *vm, const char *label, gboolean iso);

/**
 * cli_volume_create - an empty disk of @size_bytes: qcow2 in a directory, raw on LVM and RBD.
 * @vm, @label ("vda"): its name is made of them, with a number if that name is taken.
 *
 * A thin disk may be larger than the free space, but not larger than the pool.
 */
CliVolume *cli_volume_create(
    const HaPoolSpec *pool, const char *vm, const char *label, guint64 size_bytes, const char *title, GError **error);

/**
 * cli_volume_import - the same, with the content of another image.
 * @source_format: nullable: qemu-img detects it. @size_bytes: 0 for the source's size; less than that is refused.
 *
 * A source that refers to a backing file or a data file is refused, because a downloaded image could name any file of
 * this host there.
 */
CliVolume *cli_volume_import(const HaPoolSpec *pool, const char *vm, const char *label, const char *source_path,
    const char *source_format, guint64 size_bytes, const char *title, GError **error);

/** cli_volume_copy_raw - a raw copy of an ISO image or a cloud-init seed. */
CliVolume *cli_volume_copy_raw(const HaPoolSpec *pool, const char *vm, const char *label, const char *source_path,
    const char *title, GError **error);

/**
 * cli_volume_grow - make room for a disk to have @size_bytes. It never shrinks one.
 * @pool: nullable for an image file outside the named pools.
 * @running: a VM has the disk open. The caller then has libvirt resize it; for a file that is all there is to do.
 */
gboolean cli_volume_grow(const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes,
    gboolean running, const char *title, GError **error);

/** cli_volume_discard - remove a volume that this command has made and no VM has yet. If that fails, it prints a
 * warning with the volume's path. @volume: nullable; still to be freed. */
void cli_volume_discard(const CliVolume *volume, const char *title);

/** cli_volume_identity - as in CliVolume. Returns: (transfer full); NULL if the volume is missing or unreadable. */
char *cli_volume_identity(const HaPoolSpec *pool, const char *path);

/** cli_volume_exists - @ret_exists: set on success. */
gboolean cli_volume_exists(
    const HaPoolSpec *pool, const char *path, const char *title, gboolean *ret_exists, GError **error);

typedef struct {
    char *path;
    guint64 size_bytes;
    GStrv active_on; /* the hosts that have it active; NULL if the kind of pool has no such state */
} CliVolumeEntry;

typedef struct {
    GPtrArray *entries;              /* CliVolumeEntry* */
    guint64 free_bytes, total_bytes; /* both CLI_VOLUME_UNKNOWN if the storage does not say */
} CliVolumeList;

#define CLI_VOLUME_UNKNOWN G_MAXUINT64

void cli_volume_list_clear(CliVolumeList *list);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliVolumeList, cli_volume_list_clear)

/** cli_volume_list - of a pool whose volumes are no files. @ret_list: zeroed; to be cleared also after a failure. */
gboolean cli_volume_list(const HaPoolSpec *pool, const char *title, CliVolumeList *ret_list, GError **error);

/** cli_volume_set_aside - of such a pool: rename a volume to NAME.moved-DATE, so that no older definition starts from
 * it. @ret_where: (transfer full) its path afterwards; not set if it is gone. */
gboolean cli_volume_set_aside(
    const HaPoolSpec *pool, const char *path, const char *title, char **ret_where, GError **error);

/** cli_volume_remove - delete the file or volume @path of @pool. The caller must have made sure that nothing uses it.
 * @identity: nullable: refuse any other volume of that name.
 */
gboolean cli_volume_remove(
    const HaPoolSpec *pool, const char *path, const char *identity, const char *title, GError **error);

/** cli_volume_disk_xml - the <disk> element for it. @target: "vda". @bus: "virtio". Returns: (transfer full). */
char *cli_volume_disk_xml(const CliVolume *volume, const char *target, const char *bus);
/** cli_volume_cdrom_xml - the same as a read-only CD-ROM. */
char *cli_volume_cdrom_xml(const CliVolume *volume, const char *target, const char *bus);

#endif
