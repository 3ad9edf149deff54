/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_rules - what the placement rules say (ha_placement.h): of a whole configuration (is it sound?), and of one VM on one node (may it be
 * there, what does it cost?). Pure; every planner and every request asks here.
 */
#ifndef HA_RULES_H
#define HA_RULES_H

#include "agent/core/model/ha_config.h"

typedef enum {
    HA_RULES_UNKNOWN,       /* a rule names a node or group that does not exist */
    HA_RULES_CYCLE,         /* groups wait for each other */
    HA_RULES_CONTRADICTION, /* two rules, both named, can't both hold */
    HA_RULES_UNSATISFIABLE, /* hard rules that the nodes can't meet */
    HA_RULES_IN_USE,        /* the group has VMs, or others wait for it */
    HA_RULES_BROKEN,        /* running VMs lie as the new rule forbids */
} HaRulesError;

#define HA_RULES_ERROR (ha_rules_error_quark())
GQuark ha_rules_error_quark(void);

/* A VM's group, and where it runs. */
typedef struct {
    char *vm;    /* first: sorted by it */
    char *group; /* HA_GROUP_DEFAULT need not be among the groups */
    char *node;  /* nullable: it does not run, or nobody knows where */
    guint32 failures; /* there, by Pacemaker's account */
} HaRulesMember;

HaRulesMember *ha_rules_member_new(const char *vm, const char *group, const char *node);
void ha_rules_member_free(HaRulesMember *member);

/**
 * ha_rules_check - are these groups, with these VMs, sound on these nodes?
 * @groups: HaGroup*, ascending name, no doubles.
 * @members: HaRulesMember*, every VM; their nodes don't matter here.
 * @nodes: char*, ascending: those that exist, up or not.
 *
 * Refused, each with both rules or names: groups and nodes that do not exist; cycles in `after`; a tier later than that
 * of a group that waits for it; node rules that exclude each other; more VMs hard apart than nodes allowed.
 */
gboolean ha_rules_check(const GPtrArray *groups, const GPtrArray *members, const GPtrArray *nodes, GError **error);

/** ha_rules_check_delete - may @group go? Not while it has VMs or another waits for it; "default" always stays. */
gboolean ha_rules_check_delete(const GPtrArray *groups, const GPtrArray *members, const char *group, GError **error);

/**
 * ha_rules_check_running - do the VMs that run already lie as @group's hard rules ask, and have they failed there no
 * more often than it allows? Pacemaker would move or stop the others as soon as the change is written.
 * @members: every VM, with its node; those of @group matter.
 */
gboolean ha_rules_check_running(const HaGroup *group, const GPtrArray *members, GError **error);

/** ha_rules_follow - add to @changes (HaChange*) what their removed and renamed VMs mean for the named rules. A rule that
 * is left with nothing to say is removed. */
void ha_rules_follow(const HaConfig *config, GPtrArray *changes);

/* ---- one VM on one node, while a plan is made ---- */

typedef struct HaRules HaRules;

/** ha_rules_new - @groups: borrowed, ascending; must outlive the result. No VM is anywhere yet. */
HaRules *ha_rules_new(const GPtrArray *groups);
/** ha_rules_of - the same for the groups and named rules of @config (borrowed), with its hosts' sites. */
HaRules *ha_rules_of(const HaConfig *config);
/** ha_rules_apart_by_host - from now on an anti-affinity by site lets the VMs share a site. */
void ha_rules_apart_by_host(HaRules *rules);
void ha_rules_free(HaRules *rules);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaRules, ha_rules_free)

/** ha_rules_put - @vm of @group is on @node now (NULL: nowhere), wherever it was. @group: nullable. */
void ha_rules_put(HaRules *rules, const char *vm, const char *group, const char *node);
/** ha_rules_leaving - @vm, put where it is going, is on @node still, and stays there if that fails: those that are hard
 * apart from it can go to neither. Until it is put anew. */
void ha_rules_leaving(HaRules *rules, const char *vm, const char *node);

/** ha_rules_exempt - from now on hard affinity and anti-affinity are only a cost for @vm, which has been put. */
void ha_rules_exempt(HaRules *rules, const char *vm);

/** ha_rules_exclude - does a hard rule about hosts keep @vm off @node? @ret_detail: as below. */
gboolean ha_rules_exclude(const HaRules *rules, const char *vm, const char *group, const char *node, char **ret_detail);

/**
 * ha_rules_forbid - does a hard rule keep @vm off @node, given where the others are?
 * @ret_detail: nullable; (transfer full) on TRUE: "group web: only on node1, node2"; "rule dbs: apart from db2".
 */
gboolean ha_rules_forbid(const HaRules *rules, const char *vm, const char *group, const char *node, char **ret_detail);

/** ha_rules_violated - the same for hard affinity and anti-affinity alone. @ret_rule: borrows; the first such rule. */
gboolean ha_rules_violated(
    const HaRules *rules, const char *vm, const char *group, const char *node, HaPlacement *ret_rule);

/** ha_rules_discourage - the soft rules that @vm on @node would violate, except for preferred hosts.
 * Returns: (transfer full) "the soft affinity rule shop (together with db1 on node2)"; NULL if there are none. */
char *ha_rules_discourage(const HaRules *rules, const char *vm, const char *group, const char *node);

/* What soft rules think of a node; less is better. */
typedef struct {
    guint hard; /* hard prefer, and the hard affinity of an exempt VM: outranks every load */
    guint site; /* soft rules about sites: outrank every load, and the wish to stay in a site */
    guint soft; /* in the scores' unit (ha_types.h): 100 is weighed as a tenth of the node's memory */
} HaRulesCost;

HaRulesCost ha_rules_cost(const HaRules *rules, const char *vm, const char *group, const char *node);

/* ---- the rules of one VM, wherever the others are; @vm: of @config, or NULL, which has none ---- */

/** ha_rules_for - its group's rules, then the named ones. */
HaPlacementIter ha_rules_for(const HaConfig *config, const HaConfigVm *vm);
/** ha_rules_has - has it a rule of this kind, soft or hard? */
gboolean ha_rules_has(const HaConfig *config, const HaConfigVm *vm, HaPlacementKind kind);
/** ha_rules_relate - has it an affinity or anti-affinity? */
gboolean ha_rules_relate(const HaConfig *config, const HaConfigVm *vm);
/** ha_rules_hard_affinity - has it a hard one? */
gboolean ha_rules_hard_affinity(const HaConfig *config, const HaConfigVm *vm);
/** ha_rules_affinity_text - the titles of those, joined by "or". Returns: (transfer full). */
char *ha_rules_affinity_text(const HaConfig *config, const HaConfigVm *vm);

/** ha_rules_binding - has it a hard affinity? @ret_rule: borrows; one rule, the same for all VMs that move as one. */
gboolean ha_rules_binding(const HaConfig *config, const HaConfigVm *vm, HaPlacement *ret_rule);
/** ha_rules_bond - Returns: borrowed; the same pointer for all VMs that move as one, NULL without a hard affinity. */
const char *ha_rules_bond(const HaConfig *config, const HaConfigVm *vm);

/** ha_rules_stickiness - what holds it in place against all rules that have a finite score. @vm: not NULL. */
guint32 ha_rules_stickiness(const HaConfig *config, const HaConfigVm *vm);
/** ha_rules_group_stickiness - the same for a VM of @group (nullable) without named rules. */
guint32 ha_rules_group_stickiness(const HaGroup *group);

/** ha_rules_wants - do its only-on and not-on rules, hard or soft, leave @node to it? */
gboolean ha_rules_wants(const HaConfig *config, const HaConfigVm *vm, const char *node);
/** ha_rules_ban - does a hard one make Pacemaker keep it off @node? */
gboolean ha_rules_ban(const HaConfig *config, const HaConfigVm *vm, const char *node);
/** ha_rules_prefers - does one of its prefer rules name @node, or has it none? */
gboolean ha_rules_prefers(const HaConfig *config, const HaConfigVm *vm, const char *node);
/** ha_rules_score - what its rules about hosts add to Pacemaker's score of @node, bans apart. */
gint ha_rules_score(const HaConfig *config, const HaConfigVm *vm, const char *node);

#endif
