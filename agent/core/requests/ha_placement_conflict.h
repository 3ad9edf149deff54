/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_placement_conflict - placement rules that cannot all hold, wherever the VMs run. Pure. */
#pragma once

#include "agent/core/model/ha_config.h"

/**
 * ha_placement_conflict - finds VMs that are to be both together and apart, also through other VMs; VMs that are to be
 * together, or a single one, with no host left; a hard affinity between groups that leave a host differently; a hard
 * anti-affinity with more sides than hosts or sites. Soft rules count like hard ones in the first two. It does not
 * solve the whole placement problem.
 * @config: has named rules.
 * Returns: (transfer full) the first conflict, with the rules that cause it and a remedy; NULL if there is none.
 */
char *ha_placement_conflict(const HaConfig *config);
