/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_find - look up the cluster's named pools (ha_pool_spec.h). @title is the command, with which errors begin.
 */
#ifndef CLI_POOL_FIND_H
#define CLI_POOL_FIND_H

#include "agent/cli/cli_pool_all.h"

/**
 * cli_pool_find_in - the pool of this name. Pure.
 * @name: nullable: the only pool.
 * Returns: (transfer full); NULL with CLI_EXIT_UNKNOWN, or with CLI_EXIT_USAGE if there are several to choose from.
 */
HaPoolSpec *cli_pool_find_in(const Hactl__View *view, const char *name, const char *title, GError **error);
/** cli_pool_find - the same, with a view from hactld. */
HaPoolSpec *cli_pool_find(const char *name, const char *title, GError **error);

/** cli_pool_plain_path - @path without ".." and doubled slashes; a URL as it is. Pure. Returns: (transfer full). */
char *cli_pool_plain_path(const char *path);

/** cli_pool_of_path_in - the pool that holds a file or volume. Pure. Returns: (transfer full); NULL if none does. */
HaPoolSpec *cli_pool_of_path_in(const Hactl__View *view, const char *path);
/** cli_pool_of_path - the same, with a view from hactld. Returns: NULL with CLI_EXIT_UNKNOWN if no pool holds it. */
HaPoolSpec *cli_pool_of_path(const char *path, const char *title, GError **error);

#endif
