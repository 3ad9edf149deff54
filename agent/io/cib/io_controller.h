/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_controller - requests to Pacemaker's controller. */
#ifndef IO_CONTROLLER_H
#define IO_CONTROLLER_H

#include <glib.h>

/**
 * io_controller_purge - have the controllers of all hosts forget @node, which is no member. Blocks.
 *
 * `crm_node --remove` hangs up right after this request, and a busy controller then drops it unread.
 */
gboolean io_controller_purge(const char *node, GError **error);

/**
 * io_controller_refresh - have Pacemaker forget what it knows of the VM @resource on @node, and probe it again. Blocks.
 *
 * `crm_resource --refresh` first reads the whole CIB, which takes seconds in a large cluster.
 */
gboolean io_controller_refresh(const char *resource, const char *node, GError **error);

/** io_controller_dc_state - such as "S_IDLE". Blocks. Returns: (transfer full); NULL if no DC answers. */
char *io_controller_dc_state(void);

#endif
