/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_replicas - can replicated storage that runs on the hosts themselves (Ceph, DRBD) spare a host?
 *
 * Each host asks its storage periodically, and reports the answer as facts. That is good enough to choose the next host
 * of an update, and for dry runs. A reboot needs an answer to a question that was asked after the reboot became due:
 * the answer names the update's step by HaUpdate.since_s, and the host has set Ceph's noout before it says yes.
 */
#ifndef HA_REPLICAS_H
#define HA_REPLICAS_H

#include "agent/core/model/ha_update.h"
#include "agent/core/model/ha_view.h"

typedef struct {
    gboolean present; /* the host runs Ceph OSDs or monitors, or has DRBD resources */
    char *why;     /* nullable: why the storage cannot spare the host, or why that is unknown; a clause without "; " */
    gint64 reboot; /* ha_replicas_reboot() when the storage was asked */
} HaReplicas;

/** ha_replicas_fill - a host's answer, into its report. */
void ha_replicas_fill(const HaReplicas *replicas, HaReport *report);

/** ha_replicas_reboot - the reboot that @update (nullable) has due for @node, which booted at @booted_s.
 * Returns: its HaUpdate.since_s; 0: none. */
gint64 ha_replicas_reboot(const HaUpdate *update, const char *node, gint64 booted_s);
/** ha_replicas_own_reboot - the same for this host, but 0 while the quorum cannot spare it. That wait has no limit, so
 * Ceph's noout must not be set for it. @view: with a config. */
gint64 ha_replicas_own_reboot(const HaView *view, const HaUpdate *update, gint64 booted_s);

/** ha_replicas_objection - why the update of @node must not begin. Returns: (transfer full) "WHAT; REMEDY"; NULL. */
char *ha_replicas_objection(const HaView *view, const char *node);

/**
 * ha_replicas_permit_reboot - may the host of @update, which is at HA_UPDATE_REBOOT, reboot now?
 * @ret_why: set on FALSE: (transfer full) "WHAT; REMEDY"; NULL: the host's answer is under way.
 */
gboolean ha_replicas_permit_reboot(const HaView *view, const HaUpdate *update, char **ret_why);

/** ha_replicas_advice - for the plan of a drain of @nodes (char*). Returns: (transfer full); NULL: they hold no
 * replicas. */
char *ha_replicas_advice(const HaView *view, const GPtrArray *nodes);

#endif
