/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan - where VMs go: one target (ha_place_pick), or a whole node's (ha_plan_drain, ha_plan_return). Pure; the
 * daemon, --dry-run and the simulator call the same.
 */
#ifndef HA_PLAN_H
#define HA_PLAN_H

#include "agent/core/migration/ha_outlook.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/plan/ha_candidate.h"
#include "agent/core/plan/ha_promises.h"
#include "agent/core/model/ha_view.h"

/* One VM of a plan. */
typedef struct {
    char *vm;
    char *from;
    char *to; /* NULL when blocked */
    HaMoveMode mode;
    HaReason reason;
    HaBlock block; /* NONE when it can move */
    char *detail;  /* the sentence that explains the choice, or what blocks it */
    char *remedy;  /* nullable: what the admin can do about the block */
    guint64 mem_mib;        /* that it takes of the memory that VMs share */
    guint64 huge_pages_mib; /* that it takes of the huge pages instead */
    guint32 estimate_ms;   /* what is likely */
    HaOutlook outlook;     /* the same with its range; all 0 when blocked */
    gboolean copies;       /* disks that one host alone has go along */
    gboolean exempt;       /* from its group's hard affinity, which no placement keeps (ha_plan_override.h) */
    gboolean yields;       /* it cannot begin now, so other VMs choose first (ha_plan_setback.h) */
    gboolean suspendable;  /* it is blocked, and would not be with --suspend-rules */
    guint32 wave;          /* 1-based: moves of a wave are handed to Pacemaker together; 0 when blocked */
    GPtrArray *candidates; /* HaCandidate*, ascending node */
} HaPlanMove;

typedef struct {
    char *node;
    GPtrArray *moves; /* HaPlanMove*, in order of execution; blocked ones last, by name */
    GPtrArray *stops; /* char*, ascending: VMs that a drain shuts down (ha_park.h); they are none of the moves */
    GPtrArray *off;   /* char*, ascending: nodes that could be off after the moves (ha_plan_off.h) */
    guint n_blocked;
    guint32 estimate_ms; /* for the whole plan */
    char *why;           /* nullable: what the plan as a whole is for, with numbers */
} HaPlan;

/* A VM's failed migrations from its present host. */
typedef struct {
    guint failures;
    gboolean waits; /* its next attempt is not due */
} HaSetback;

typedef struct {
    guint32 moves_per_node;        /* at once, as source or target */
    guint32 moves_per_cluster;     /* at once */
    guint32 moves_per_wave;        /* handed to Pacemaker at once, per source */
    guint64 bandwidth_bytes_per_s; /* measured, for estimates */
    guint32 overhead_ms;           /* a move's fixed cost, for estimates */
    guint32 cap_mibps;             /* hactl.conf's limit for each move; 0: none */
    guint32 host_mibps;            /* the same for all moves that leave a host; 0: none */
    guint32 pause_ms;              /* hactl.conf's permitted pause; 0: HA_OUTLOOK_PAUSE_MS */
    const GPtrArray *notes;        /* nullable, borrowed: HaNote*: what moves before took */
    gboolean copies;               /* VMs may take along the disks that one host alone has */
    const char *instead;           /* nullable, borrowed: ha_policy_override's text for the only move */
    gboolean queue;                /* live moves begin in their order, each when a slot is free (ha_queue.h) */
    HaSetback (*setback)(gconstpointer data, const char *vm); /* nullable */
    gconstpointer setback_data;                               /* borrowed */
} HaLimits;

HaPlanMove *ha_plan_move_new(const char *vm, const char *from);
void ha_plan_move_free(HaPlanMove *move);
HaPlan *ha_plan_new(const char *node);
void ha_plan_free(HaPlan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPlan, ha_plan_free)

/**
 * ha_place_check - can this node take this VM now?
 * Hard limits in this order: self, offline, draining, standby, maintenance, banned, rules, no agent, libvirt, tried,
 * storage, bridge, processor, what else a live move would fail for, memory.
 * @tried: nullable, char*: nodes to pass over.
 * @ret_detail: nullable; (transfer full) on a refusal, may be NULL.
 */
HaBlock ha_place_check(const HaView *view, const char *vm, const char *node, const HaPromises *promises,
    const GPtrArray *tried, char **ret_detail);

/** ha_place_in_service - does this node take any VM at all: online, neither draining nor in standby or maintenance,
 * with its hactld and libvirt? */
gboolean ha_place_in_service(const HaView *view, const HaConfigNode *node);

/** ha_place_check_fixed - the same without memory, rules, what failed there, where the VM is and what processor it was
 * given: what stays so when hosts are lost. A storage that the node has not looked at yet, as after the first VM on it
 * was added, speaks not against it. Cheap: asks no other host. */
HaBlock ha_place_check_fixed(const HaView *view, const char *vm, const char *node, char **ret_detail);

/** ha_place_is_last_resort - is @node out of service for its hardware or a drain, but not in standby? Pacemaker still
 * restarts VMs there that no other host can take. */
gboolean ha_place_is_last_resort(const HaView *view, const HaConfigNode *node);

/** ha_place_check_recovery - as ha_place_check_fixed, but it accepts a host of last resort. */
HaBlock ha_place_check_recovery(const HaView *view, const char *vm, const char *node, char **ret_detail);

/** ha_place_check_home - the same for a node that is being put back into service: its drain and its standby do not
 * count. */
HaBlock ha_place_check_home(
    const HaView *view, const char *vm, const char *node, const HaPromises *promises, char **ret_detail);

/** ha_place_cpu - the key of the processor that @vm was given and a live move must find. Returns: borrowed; NULL: any
 * will do, or nobody can tell. */
const char *ha_place_cpu(const HaView *view, const char *vm);

/** ha_place_allows - could this node take this VM live if it had the memory, and the VM were not there already? */
gboolean ha_place_allows(const HaView *view, const char *vm, const char *node);

/** ha_place_check_live - would a live move of @vm, as it runs, fail at @node, whoever asks for it? What is merely unwise
 * does not count, nor what the host has not looked at yet. The resource agent refuses by it (ha_refusal.h).
 * Returns: HA_BLOCK_UNKNOWN: nobody can tell. @ret_detail: nullable. */
HaBlock ha_place_check_live(const HaView *view, const char *vm, const char *node, char **ret_detail);

/**
 * ha_place_pick - the node that should run a VM: of those that can, those whose hardware is not degraded; of these
 * those that a hard preference names; of these those in the site that its group's soft rules ask for, and then
 * those in the site where it runs; of these those that keep the loss of the most hosts survivable
 * (ha_promises_spare); then those that would not be crowded (CPU above 90 %); then the one that is least loaded
 * afterwards: memory full, plus CPU busy in steps of a tenth, plus soft rules against it (ha_rules_cost). CPU is what
 * its VMs took over five minutes, their peaks included (ha_busy.h), in coarse steps, so that a plan made a moment later
 * is the same plan; while nothing was measured it does not count. Then the fewest vcpus per core, then the lowest name.
 * In a drain (ha_promises_close), a live move takes a node that is up to 5 % more loaded if the plan sends less to it.
 * @ret_candidates: nullable; (transfer full) HaCandidate* of every node, ascending.
 * Returns: borrowed from the view's config; NULL when none can.
 */
const char *ha_place_pick(
    const HaView *view, const char *vm, HaPromises *promises, const GPtrArray *tried, GPtrArray **ret_candidates);

/** ha_place_any - can some node run it? Cheaper than a choice. */
gboolean ha_place_any(const HaView *view, const char *vm, const HaPromises *promises);

/** ha_plan_may_restart - may @vm be stopped and started elsewhere: by what an admin permits, or its group's evacuation
 * mode? @permit: nullable. */
gboolean ha_plan_may_restart(const HaView *view, const char *vm, const HaPermit *permit);

/** ha_plan_leaves - does @vm leave with the wish to empty @node? For the sake of failing hardware only VMs whose group
 * says so do, and none is shut down. */
gboolean ha_plan_leaves(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node);

/** ha_plan_movable - can this VM be moved live at all, wherever to? @ret_detail: nullable, (transfer full). */
HaBlock ha_plan_movable(const HaView *view, const char *vm, char **ret_detail);

/** ha_plan_movable_with - the same where, with @copies, disks that one host alone has may go along. */
HaBlock ha_plan_movable_with(const HaView *view, const char *vm, gboolean copies, char **ret_detail);

/** ha_plan_can_leave - can it leave its node, live or by a restart that its group permits? */
gboolean ha_plan_can_leave(const HaView *view, const char *vm);

/** ha_plan_drain - empty @node. Where some VM fits nowhere, the places of all that leave are sought together; then VMs
 * of other nodes make room first if that can be: moves from elsewhere, of reason balance, in the first waves.
 * If that fails too, hard affinity is overridden where ha_override.h allows it.
 * @permit: nullable, for VMs that can't move live.
 * @tried: nullable callback data-free map vm -> GPtrArray of nodes (GHashTable). */
HaPlan *ha_plan_drain(
    const HaView *view, const HaLimits *limits, const char *node, const HaPermit *permit, GHashTable *tried);

/** ha_plan_drain_on - the same for a drain that has begun. @aims: nullable, vm -> node: what was chosen for it then;
 * kept where it still can take the VM. */
HaPlan *ha_plan_drain_on(const HaView *view, const HaLimits *limits, const char *node, const HaPermit *permit,
    GHashTable *tried, GHashTable *aims);

/** ha_plan_drain_all - empty several at once: none of them takes the others' VMs. @view: has all of them drained
 * (ha_suppose_close). @nodes: char*, at least one; of more than one the plan names none as its
 * own. */
HaPlan *ha_plan_drain_all(
    const HaView *view, const HaLimits *limits, const GPtrArray *nodes, const HaPermit *permit, GHashTable *tried);

/** ha_plan_return - bring home every VM whose hactl-home is @node, and the VMs that have to stay together with
 * it. Same arguments. */
HaPlan *ha_plan_return(const HaView *view, const HaLimits *limits, const char *node, GHashTable *tried);

/** ha_plan_migrate - one VM. @to: nullable. One move, blocked or not. */
HaPlan *ha_plan_migrate(const HaView *view, const HaLimits *limits, const char *vm, const char *to, GHashTable *tried);

/** ha_plan_estimate_ms - how long a live migration of @mem_mib will take, of a VM that nothing is known of. */
guint32 ha_plan_estimate_ms(const HaLimits *limits, guint64 mem_mib);

/** ha_plan_outlook - how long @vm will take from @from to @to: by what it uses and writes of its memory, its group's
 * policy, and what moves before took. @mem_mib: what counts as used where its host does not tell. */
HaOutlook ha_plan_outlook(
    const HaView *view, const HaLimits *limits, const char *vm, const char *from, const char *to, guint64 mem_mib);

/** ha_plan_bandwidth - the best of the last moves to or from @node. Returns: bytes a second; 0: not measured. */
guint64 ha_plan_bandwidth(const HaView *view, const HaLimits *limits, const char *node);

/** ha_plan_touched_bytes - what a migration sends in its first pass. The resident size does not include huge pages.
 * @report: nullable. */
guint64 ha_plan_touched_bytes(const HaReportVm *report, guint64 mem_mib, gboolean huge_pages);
/** ha_plan_passes - ha_outlook_passes of a VM whose target is not chosen yet; quick enough for every VM.
 * @policy, @report: the VM's; nullable. @bandwidth: ha_plan_bandwidth of its host. */
double ha_plan_passes(
    const HaLimits *limits, const HaPolicy *policy, const HaReportVm *report, guint64 bytes, guint64 bandwidth);

/** ha_plan_foresee - put that into @move, which has its target and its detail. For a move between sites the detail is
 * extended by the sites and the bandwidth that the estimate assumes, and by a warning if it is likely to miss its
 * deadline_s. */
void ha_plan_foresee(const HaView *view, const HaLimits *limits, HaPlanMove *move);

/**
 * ha_plan_overrun - a live move is better not begun if even the full speed of the link and of its limits cannot send the
 * memory in use, and the disks, in time: by its policy's deadline_s, within migrate_to's day, or before its host is off.
 * What earlier moves measured is no reason: they may have been small, or have shared the link.
 * Returns: (transfer full) the detail of a HA_BLOCK_NODE_MOVE; NULL: nothing against it.
 */
char *ha_plan_overrun(
    const HaView *view, const HaLimits *limits, const char *vm, const char *from, const char *to, guint64 mem_mib);

#endif
