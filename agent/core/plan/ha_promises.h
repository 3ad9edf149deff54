/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_promises - what a plan under way has already given away: each choice counts those before it. */
#ifndef HA_PROMISES_H
#define HA_PROMISES_H

#include "agent/core/model/ha_view.h"
#include "agent/core/settings/ha_transport.h"

/* Memory that a plan has already promised, a node each: later picks count it. Also the nodes that a VM is not to be
 * given again. */
typedef struct HaPromises HaPromises;
HaPromises *ha_promises_new(void);
void ha_promises_free(HaPromises *promises);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPromises, ha_promises_free)
void ha_promises_add(HaPromises *promises, const char *node, guint64 mem_mib);
/** ha_promises_take - a VM leaves @node in an earlier move of the same plan. */
void ha_promises_take(HaPromises *promises, const char *node, guint64 mem_mib);
/**
 * ha_promises_overlook, _count - for the ranking alone, a VM that runs on @node already is not there, or is there
 * again. So a plan that is made anew half-way ranks the nodes as it did at the start: what --dry-run printed is what is
 * done.
 */
void ha_promises_overlook(HaPromises *promises, const char *node, guint64 mem_mib, guint32 vcpus);
void ha_promises_count(HaPromises *promises, const char *node, guint64 mem_mib);
/** ha_promises_busy - for the ranking alone, VMs that come to @node (or leave it, below 0) take so much CPU
 * (ha_load_counted). */
void ha_promises_busy(HaPromises *promises, const char *node, gint64 load_permille);
/** ha_promises_expected_on - where @vm runs or is about to: the target of its migration, or the host on which Pacemaker
 * restarts it. Returns: borrowed, nullable. */
const char *ha_promises_expected_on(const HaView *view, const HaConfigVm *vm, HaWhere where);
/** ha_promises_obey - from now on the rules of @view's groups count, with the VMs where they are (or are pinned to).
 * @view: borrowed, must outlive @promises. */
void ha_promises_obey(HaPromises *promises, const HaView *view);
/** ha_promises_spare - from now on picks prefer nodes with which the loss of any hactl-spare-hosts hosts can be made
 * up for, or of as many as can be kept. @leaving: nullable, a host that is about to be empty. @view:
 * borrowed, must outlive @promises. */
void ha_promises_spare(HaPromises *promises, const HaView *view, const char *leaving);
/** ha_promises_move - for the rules, @vm will be on @node; NULL: it is about to be placed, and is nowhere till then. */
void ha_promises_move(HaPromises *promises, const char *vm, const char *node);
/** ha_promises_exempt - its group's hard affinity keeps @vm off no node. After ha_promises_obey. */
void ha_promises_exempt(HaPromises *promises, const char *vm);
/** ha_promises_against - the soft rules that @vm on @node (nullable) would violate, after ha_promises_obey.
 * @verb: "will run on". Returns: (transfer full) a sentence; NULL if there are none. */
char *ha_promises_against(const HaPromises *promises, const char *vm, const char *verb, const char *node);
/** ha_promises_demand - the next picks have to find room for so much more: VMs that have to follow. 0: none. */
void ha_promises_demand(HaPromises *promises, guint64 mem_mib);

/** ha_promises_lead - ha_place_pick only chooses a host that can also run @followers (char*; borrowed until the next
 * call; NULL for none). Their memory is ha_promises_demand's. */
void ha_promises_lead(HaPromises *promises, const GPtrArray *followers);
/** ha_promises_start - the next picks are stopped and started anew, which needs no processor like the last one's. */
void ha_promises_start(HaPromises *promises, gboolean started);
/** ha_promises_close - @node is about to be emptied, and takes nothing. @node: borrowed, must outlive @promises. */
void ha_promises_close(HaPromises *promises, const char *node);
/** ha_promises_forgive - from now on a VM's failures bar no node: they are about to be cleaned up. */
void ha_promises_forgive(HaPromises *promises);
/** ha_promises_insist - from now on live moves need hosts that have @transport. */
void ha_promises_insist(HaPromises *promises, HaTransport transport);

gint64 ha_promises_get(const HaPromises *promises, const char *node);

#endif
