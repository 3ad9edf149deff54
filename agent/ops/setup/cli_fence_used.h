/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_fence_used - ask the hosts which device has fenced one of them (ha_fence_used.h). */
#ifndef CLI_FENCE_USED_H
#define CLI_FENCE_USED_H

#include <glib.h>

typedef struct CliFenceUsed CliFenceUsed;

/** cli_fence_used_new - before @node is fenced. Both strings are borrowed. Returns: NULL if a host cannot be asked. */
CliFenceUsed *cli_fence_used_new(const char *title, const char *node, GError **error);
void cli_fence_used_free(CliFenceUsed *used);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliFenceUsed, cli_fence_used_free)

/** cli_fence_used_name - after the fencing has succeeded.
 * Returns: (transfer full) "device n3", or "the watchdog" if the host has no other device. NULL with CLI_EXIT_FAILED if
 * one of its devices has failed, or if none has worked. */
char *cli_fence_used_name(const CliFenceUsed *used, GError **error);

#endif
