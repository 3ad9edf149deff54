/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_manifest - a group, a manifest, and what applying a manifest would do.
 */
#ifndef WIRE_MANIFEST_H
#define WIRE_MANIFEST_H

#include "agent/core/requests/ha_apply.h"
#include "agent/wire/wire_record.h"

#define WIRE_MANIFEST_BYTES_MAX (400u * 1024u) /* of a request's: about 4,000 VMs */

extern WireType wire_group, wire_placement, wire_pool_spec, wire_manifest, wire_apply;

/** wire_manifest_build - a Result: what the cluster is. Returns: (transfer full) a whole frame, last. */
GBytes *wire_manifest_build(const HaManifest *manifest);

/**
 * wire_apply_build - a Result: what applying would do.
 * @missing: char*, borrowed: hashes that the cluster has to be given first.
 * Returns: (transfer full) a whole frame, last.
 */
GBytes *wire_apply_build(const HaApply *apply, const GPtrArray *missing);
/** wire_apply_upgrade - fill in the fields that the plan of an older hactld has only in its texts. */
void wire_apply_upgrade(Hactl__Apply *apply);

#define WIRE_POOL_KINDS_RELEASED (HA_POOL_KIND_CLONE + 1)

/** wire_pool_kind - the kind of a pool's message, also one that hactl 1.0 does not know. */
HaPoolKind wire_pool_kind(const Hactl__PoolSpec *message);

#endif
