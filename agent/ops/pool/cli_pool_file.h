/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_pool_file - this host's access to a pool that is a directory.
 *
 * Such a pool holds an empty marker file, .hactl-pool-ID, whose random name only one host has created. A host that sees
 * the marker therefore has the same storage, and not a bare mount point. Errors are "WHAT; REMEDY".
 */
#ifndef CLI_POOL_FILE_H
#define CLI_POOL_FILE_H

#include "agent/core/settings/ha_pool_spec.h"

#include <sys/stat.h>

typedef enum { CLI_POOL_FILE_CREATED, CLI_POOL_FILE_EXISTS, CLI_POOL_FILE_FAILED } CliPoolFile;

/** cli_pool_file_create - an empty file that QEMU's user can write to. @ret_file: set if it was created. @error: set if
 * that failed. */
CliPoolFile cli_pool_file_create(const char *path, struct stat *ret_file, GError **error);

/* The following functions give up after 20 s if the storage hangs, and leave a thread behind. */

/** cli_pool_file_inspect - is the pool's path a directory on a shared file system? */
gboolean cli_pool_file_inspect(const HaPoolSpec *pool, GError **error);

/** cli_pool_file_mark - create the marker. @ret_created: FALSE if it was there already. */
gboolean cli_pool_file_mark(const HaPoolSpec *pool, gboolean *ret_created, GError **error);
/** cli_pool_file_unmark - remove the marker, if it is there. */
gboolean cli_pool_file_unmark(const HaPoolSpec *pool, GError **error);

/** cli_pool_file_verify - does this host see the marker? TRUE for a pool without an ID. */
gboolean cli_pool_file_verify(const HaPoolSpec *pool, GError **error);

/** cli_pool_file_test - can root find the marker, can QEMU's user write to it, and can this host create images? */
gboolean cli_pool_file_test(const HaPoolSpec *pool, GError **error);

/** cli_pool_file_check_direct - does @path lead through no symbolic link? Does not touch shared file systems. */
gboolean cli_pool_file_check_direct(const char *path, GError **error);

#endif
