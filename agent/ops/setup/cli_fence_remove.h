/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_fence_remove - have the leader remove a fence device that hactl added. */
#ifndef CLI_FENCE_REMOVE_H
#define CLI_FENCE_REMOVE_H

#include <glib.h>

/** cli_fence_remove - @name: without HA_FENCE_PREFIX. @force: even if a host can then no longer be fenced. */
gboolean cli_fence_remove(const char *name, gboolean force, const char *title, GError **error);

#endif
