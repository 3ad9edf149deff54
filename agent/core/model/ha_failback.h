/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_failback - which VMs belong on their preferred hosts, and which an admin has migrated elsewhere. Pure.
 *
 * The VM's meta attribute hactl-placed names the host to which an admin has migrated it. While a further migration by
 * an admin may still fail, it names that target too.
 */
#pragma once

#include "agent/core/model/ha_config.h"

/* Who asks for these moves. Their reason is HA_REASON_BALANCE, since released versions reject any new one. */
#define HA_FAILBACK_BY "failback"
#define HA_FAILBACK_PLACED_META "hactl-placed"

/** ha_failback_is_away - does @vm have failback, and is @node (nullable) a host that it does not prefer? This is the
 * only function through which failback learns a VM's preferred hosts. */
gboolean ha_failback_is_away(const HaConfig *config, const HaConfigVm *vm, const char *node);

/** ha_failback_moves - is the pin of @vm (nullable) that of a failback? */
gboolean ha_failback_moves(const HaConfigVm *vm);

/** ha_failback_placed - the host on which an admin wants @vm, which runs on @node: that one, or the host that a drain
 * has taken it from. Returns: borrowed; NULL if there is none, or if the VM prefers it anyway. */
const char *ha_failback_placed(const HaConfig *config, const HaConfigVm *vm, const char *node);

/** ha_failback_place - add to @changes what records an admin's migration of @vm from @from to @to, if anything. */
void ha_failback_place(
    const HaConfig *config, const HaConfigVm *vm, const char *from, const char *to, GPtrArray *changes);
