/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_discovery - on which hosts Pacemaker probes a VM. Pure.
 *
 * By default Pacemaker probes every VM on every host, whenever the VM is added or the host joins, and keeps a record of
 * each probe. Each record is two updates of the CIB, and each update costs every host time in proportion to the whole
 * CIB. In a large cluster that starves Pacemaker's daemons until pacemakerd kills them.
 *
 * There, one constraint limits the probes of a VM to the two hosts that its meta attributes name: the host that runs
 * it, and the previous host or the target of its move. A VM without these attributes is probed everywhere.
 * docs/internals/states.md, rule R41.
 */
#ifndef HA_DISCOVERY_H
#define HA_DISCOVERY_H

#include "agent/core/model/ha_view.h"

#define HA_DISCOVERY_PAIRS_MAX 300u /* VMs times hosts up to which hactl-probes=auto leaves the probes alone */
#define HA_DISCOVERY_NOWHERE "-"    /* no host's name begins so */

/** ha_discovery_is_limited - should the probes be limited once the cluster has @n_added more VMs? */
gboolean ha_discovery_is_limited(const HaView *view, guint n_added);

/**
 * ha_discovery_keep - what makes the constraint and the VMs' attributes fit the cluster as it is.
 * @changes: HaChange*, appended to. Call it only while Pacemaker is moving no VM.
 */
void ha_discovery_keep(const HaView *view, GPtrArray *changes);

/**
 * ha_discovery_follow - what has to be written together with @changes: new VMs get their attributes, and the target of
 * a pin is probed before the VM migrates there, as it is in a small cluster.
 * @changes: HaChange*, appended to.
 */
void ha_discovery_follow(const HaView *view, GPtrArray *changes);

/** ha_discovery_awaits - is Pacemaker's probe of @vm on @node under way, or due because the VM now names that host? */
gboolean ha_discovery_awaits(const HaView *view, const HaConfigVm *vm, const char *node);

/**
 * ha_discovery_misleads - does the record of an old migration of @vm name a target that has no history of it? Without
 * a probe there, Pacemaker takes that migration for unfinished as soon as the target is online, and restarts the VM.
 *
 * Returns: borrowed; the host on which @vm is at rest, if so; else NULL.
 */
const char *ha_discovery_misleads(const HaView *view, const HaConfigVm *vm);

#endif
