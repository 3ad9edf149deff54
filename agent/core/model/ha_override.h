/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_override - when may VMs leave a host against their groups' hard affinity or anti-affinity? Pure.
 *
 * A recovery overrides these rules anyway, so a live migration that prevents one does too. It does so only if no
 * placement keeps the rule (ha_plan_override.h), and the leader repairs the rule afterward. A hard only_on always
 * holds.
 */
#ifndef HA_OVERRIDE_H
#define HA_OVERRIDE_H

#include "agent/core/model/ha_config.h"

typedef enum {
    HA_OVERRIDE_NONE,
    HA_OVERRIDE_SHUTDOWN, /* the host is shutting down */
    HA_OVERRIDE_HARDWARE, /* its hardware is failing, whether or not an admin drains it too */
    HA_OVERRIDE_DRAIN,    /* hactl drain --suspend-rules */
    HA_OVERRIDE_UPDATE,   /* hactl update --suspend-rules, and it is this host's turn */
} HaOverride;

/** ha_override_asked - for a drain of @node with @permit (nullable). @node: nullable, may be unknown. */
HaOverride ha_override_asked(const HaConfig *config, const char *node, const HaPermit *permit);

/** ha_override_of - for the drain, evacuation or shutdown of @node that is in progress, if any. */
HaOverride ha_override_of(const HaConfig *config, const char *node);

/** ha_override_cause - "the hardware of node3 is failing". @override: not NONE. Returns: (transfer full). */
char *ha_override_cause(HaOverride override, const char *node);

/**
 * ha_override_remedy - the command that suspends the rules, with the options of @permit (nullable), in a sentence.
 * @nodes: char*, those that are drained together. If it is the host whose update is in progress, the command is that
 * update's. Returns: (transfer full).
 */
char *ha_override_remedy(const HaConfig *config, const GPtrArray *nodes, const HaPermit *permit);

#define HA_OVERRIDE_UPDATE_REMEDY "run 'hactl update --suspend-rules' to suspend the rule during the update"

#endif
