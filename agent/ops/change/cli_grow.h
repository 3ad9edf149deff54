/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_grow - may a disk grow, and to which size? Pure. */
#ifndef CLI_GROW_H
#define CLI_GROW_H

#include "agent/disk/dk_domain.h"

typedef struct {
    guint64 bytes;
    gboolean relative; /* it was typed as +SIZE */
} CliGrowSize;

/** cli_grow_parse - "60G" or "+20G". Returns: FALSE with CLI_EXIT_USAGE. */
gboolean cli_grow_parse(const char *text, CliGrowSize *ret_size, GError **error);

/** cli_grow_target - the size that a disk of @current bytes is to have; it may be the same.
 * Returns: FALSE with CLI_EXIT_REFUSED if it would shrink. */
gboolean cli_grow_target(CliGrowSize size, guint64 current, guint64 *ret_bytes, GError **error);

/**
 * cli_grow_check - can hactl grow @disk?
 * @in_pool: it lies in a named pool. @running: a running VM has it open.
 * Returns: FALSE with CLI_EXIT_REFUSED.
 */
gboolean cli_grow_check(const DkDisk *disk, gboolean in_pool, gboolean running, GError **error);

#endif
