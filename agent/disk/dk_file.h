/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_file - the image files of a storage move: create the target, and retire the source that it replaces.
 *
 * Until the copy has become the VM's disk, the marker file .NAME.hactl-copy beside the target holds the copy's id. A
 * target is removed only if it has that marker. The marker is stored with the data, so that all hosts see the same
 * state.
 */
#ifndef DK_FILE_H
#define DK_FILE_H

#include "agent/disk/dk_copy.h"

/**
 * dk_file_make - an empty file that was not there, with its mark.
 * @name: where that is taken, a number goes before its ending.
 * @like: nullable: whose mode it gets, and whose owner where libvirt changes no owners. Otherwise it belongs to QEMU's
 * user.
 * Returns: (transfer full) its path; NULL also when QEMU could not open it.
 */
char *dk_file_make(const char *dir, const char *name, const char *id, const char *like, GError **error);

/** dk_file_room - of the file system that @path lies on. Returns: FALSE with errno. */
gboolean dk_file_room(const char *path, guint64 *ret_free_bytes, guint64 *ret_total_bytes);

/** dk_file_is_squashed - is root denied access to this image, as on an export with root_squash? */
gboolean dk_file_is_squashed(const char *path);

/** dk_file_drop_cache - drop this host's cached size and pages of an image, which are outdated if another host has
 * written to it since. @address: anything but a path is ignored. */
void dk_file_drop_cache(const char *address);
/** dk_file_drop_chain_cache - the same, with the images below it: a merge rewrites their data and their headers. */
void dk_file_drop_chain_cache(const char *address, const char *format);

/** dk_file_chain_is_in - are the image @path and all its backing files in @dir, so that a move there has nothing to do?
 */
gboolean dk_file_chain_is_in(const char *path, const char *format, const char *dir);

/** dk_file_is_shared - can other hosts write to it? True of block devices and of files on shared file systems. */
gboolean dk_file_is_shared(const char *address);

/** dk_file_share_source - where only QEMU's user can write the target, see that it can read the source too, as it could
 * after a start of the VM. */
gboolean dk_file_share_source(const DkCopy *copy, GError **error);

/** dk_file_drop - remove the target, if it still is no disk. Returns: FALSE when it is in the way still. */
gboolean dk_file_drop(const DkCopy *copy, GError **error);

/** dk_file_keep - it is a disk from here on. */
gboolean dk_file_keep(const DkCopy *copy, GError **error);

/** dk_file_give_up - the source. @ret_where: (transfer full) nullable: under which name it lies on. One that isn't
 * there is a success. */
gboolean dk_file_give_up(const DkCopy *copy, gint64 now_s, char **ret_where, GError **error);

#endif
