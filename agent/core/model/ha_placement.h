/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_placement - one placement rule: VMs that run apart or together, or on certain hosts. Data and words.
 *
 * An admin's named rule is the cluster property hactl-placement-NAME. A group's affinity, only_on and prefer settings
 * take the same form (ha_placement_of_group), so that planners and checks know only one kind of rule.
 */
#pragma once

#include "agent/core/model/ha_group.h"

#define HA_PLACEMENT_PROPERTY "hactl-placement-"
#define HA_PLACEMENTS_MAX 500U
#define HA_PLACEMENT_VMS_MAX 200U
#define HA_PLACEMENT_GROUPS_MAX 16U

typedef enum {
    HA_PLACEMENT_APART,
    HA_PLACEMENT_TOGETHER,
    HA_PLACEMENT_ONLY_ON,
    HA_PLACEMENT_NOT_ON,
    HA_PLACEMENT_PREFER,
    HA_PLACEMENT_KINDS
} HaPlacementKind;

typedef struct {
    char *name; /* first: arrays of rules are sorted by it */
    HaPlacementKind kind;
    HaRuleStrength strength;
    HaApartBy apart_by;
    GPtrArray *vms, *groups;  /* char*, ascending: whom it applies to */
    GPtrArray *hosts, *sites; /* char*, ascending: of ONLY_ON, NOT_ON and PREFER */
    gboolean enabled;
    /* A hard rule about hosts whose VMs are still being migrated. Pacemaker knows it only as a preference, since it
     * would stop a VM that it cannot migrate. */
    gboolean pending;
    gboolean of_group; /* it is a setting of the group @name, and applies to that group */
} HaPlacement;

extern const HaRecord ha_placement_record;
extern const HaField *const ha_placement_fields; /* its settings: all rows but the name */

/** ha_placement_new - soft, enabled and empty. @kind: HA_PLACEMENT_KINDS while it is not known yet. */
HaPlacement *ha_placement_new(const char *name, HaPlacementKind kind);
HaPlacement *ha_placement_copy(const HaPlacement *rule);
void ha_placement_free(HaPlacement *rule);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPlacement, ha_placement_free)
/** ha_placement_list_new - Returns: (transfer full) an empty array that owns its rules. */
GPtrArray *ha_placement_list_new(void);
/** ha_placement_sort - put its lists in order, without duplicates. */
void ha_placement_sort(HaPlacement *rule);
/** ha_placement_equal - the same name and settings? `pending` is none. */
gboolean ha_placement_equal(const HaPlacement *a, const HaPlacement *b);

/** ha_placement_flaw - Returns: (transfer full) why its settings do not fit its kind, with the remedy; NULL if they do.
 */
char *ha_placement_flaw(const HaPlacement *rule);

/** ha_placement_format - the property's value: "KIND soft|hard [by=site] [disabled] [pending] vms=A,B groups= hosts=
 * sites=", with VM names escaped as in a URI. Returns: (transfer full). */
char *ha_placement_format(const HaPlacement *rule);
/** ha_placement_parse - the rule in a cluster property. Unknown words are ignored.
 * Returns: (transfer full); NULL for any other property, and for an unknown kind. */
HaPlacement *ha_placement_parse(const char *property, const char *value);

/** ha_placement_rename_vm - @new_name: NULL drops the VM. Returns: whether the rule named it. */
gboolean ha_placement_rename_vm(HaPlacement *rule, const char *old_name, const char *new_name);

#define HA_PLACEMENTS_OF_GROUP 3U

/** ha_placement_of_group - @which: 0 its affinity, 1 only_on, 2 prefer. @ret_rule: borrows from @group, and is not to
 * be freed. Returns: FALSE if the group has no such rule. */
gboolean ha_placement_of_group(const HaGroup *group, guint which, HaPlacement *ret_rule);

/* ---- what it means ---- */

/** ha_placement_relates - is it about VMs among each other, rather than about hosts? */
gboolean ha_placement_relates(const HaPlacement *rule);
/** ha_placement_binds - is it a hard affinity, whose VMs move as one? */
gboolean ha_placement_binds(const HaPlacement *rule);
/** ha_placement_by_site - is it an anti-affinity by site? */
gboolean ha_placement_by_site(const HaPlacement *rule);

/** ha_placement_side - each VM and each group that a rule names is one side of it. A VM that is named does not count
 * for its group. @group: NULL for the default. Returns: the side's number; -1 if the rule does not apply to @vm. */
gint ha_placement_side(const HaPlacement *rule, const char *vm, const char *group);
/** ha_placement_pairs - does the rule relate two different VMs on these sides? Anti-affinity separates the sides, or
 * the VMs of the group if it names nothing but one group. */
gboolean ha_placement_pairs(const HaPlacement *rule, gint side_a, gint side_b);
/** ha_placement_accepts - does a rule about hosts want its VMs on @node, which is in @site (nullable)? */
gboolean ha_placement_accepts(const HaPlacement *rule, const char *node, const char *site);
/** ha_placement_bans - is it a hard only-on or not-on that Pacemaker enforces? */
gboolean ha_placement_bans(const HaPlacement *rule);
/** ha_placement_score - what Pacemaker adds on the hosts that a rule about hosts accepts, unless it bans. */
gint ha_placement_score(const HaPlacement *rule);

/* ---- words; all but the first are (transfer full) ---- */

const char *ha_placement_kind_word(HaPlacementKind kind);
/** ha_placement_owner - "group web", "rule dbs". */
char *ha_placement_owner(const HaPlacement *rule);
/** ha_placement_title - "the hard anti-affinity of group web", "the soft not-on rule no-gpu". */
char *ha_placement_title(const HaPlacement *rule);
/** ha_placement_demand - "apart by site", "only on node1, site east". */
char *ha_placement_demand(const HaPlacement *rule);
/** ha_placement_subjects - "db1, @web". */
char *ha_placement_subjects(const HaPlacement *rule);
/** ha_placement_text - "db1, db2: hard, apart", with ", disabled" if it is. */
char *ha_placement_text(const HaPlacement *rule);
