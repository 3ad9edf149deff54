/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_group_start - the client-side check that the hosts support a group's start_s and failback (ha_group_start.h).
 * An older leader would not refuse them.
 */
#ifndef CLI_GROUP_START_H
#define CLI_GROUP_START_H

#include "agent/core/model/ha_group.h"

/**
 * cli_group_start_supported - call it before @groups are sent. It asks hactld only if one of them has such a key.
 * Returns: FALSE with CLI_EXIT_REFUSED and the host, or with the error of that call.
 */
gboolean cli_group_start_supported(const HaGroup *const *groups, guint n_groups, const char *title, GError **error);

#endif
