/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_apply_pass - the state and functions that the parts of ha_apply share while they compare a manifest with the
 * cluster. Internal to ha_apply.
 */
#ifndef HA_APPLY_PASS_H
#define HA_APPLY_PASS_H

#include "agent/core/requests/ha_apply.h"

#define HA_APPLY_GROUPS "groups"
#define HA_APPLY_VMS "vms"
#define HA_APPLY_POOLS "pools"

typedef struct {
    const HaView *view;
    const HaConfig *config;
    const HaManifest *manifest;
    HaApplyFlags flags;
    GPtrArray *policies; /* HaPolicy*, ascending: what the cluster has */
    GPtrArray *late;     /* HaChange*: what goes, after everything that is set */
    HaApply *apply;
} HaApplyPass;

/** ha_apply_say - add a line. @name: nullable: it is about the whole section. @text: (transfer full).
 * Returns: borrowed. */
HaApplyLine *ha_apply_say(HaApplyPass *pass, HaApplyKind kind, const char *section, const char *name, char *text);
/** ha_apply_refuse_vm - add a refusal. @text: (transfer full). Returns: borrowed. */
HaApplyLine *ha_apply_refuse_vm(HaApplyPass *pass, const char *vm, char *text);
/** ha_apply_set - add a change. @change: (transfer full). */
void ha_apply_set(HaApplyPass *pass, HaChange *change);
/** ha_apply_is_removed - does the VM, or the group, go? @kind: HA_CHANGE_VM_REMOVE, HA_CHANGE_GROUP_DELETE. */
gboolean ha_apply_is_removed(const HaApplyPass *pass, HaChangeKind kind, const char *name);

/** ha_apply_touches - does @group get another policy, or VMs that were elsewhere? */
gboolean ha_apply_touches(const HaApplyPass *pass, const char *group);

/** ha_apply_hosts - set the sites of the hosts that the manifest names; leave or clear those of the others. */
void ha_apply_hosts(HaApplyPass *pass);
/** ha_apply_check_sites - refuse what breaks a rule about sites. @groups, @members: as they will be. */
void ha_apply_check_sites(HaApplyPass *pass, const GPtrArray *groups, const GPtrArray *members);

/** ha_apply_site_after - the site that @node will have. Returns: borrowed, nullable. */
const char *ha_apply_site_after(const HaApplyPass *pass, const char *node);

/** ha_apply_rules - add, change, leave or remove the named placement rules, after all VMs and groups. */
void ha_apply_rules(HaApplyPass *pass);
/** ha_apply_check_rules - refuse what ha_placement_check.h does. @groups, @members: as they will be. */
void ha_apply_check_rules(HaApplyPass *pass, const GPtrArray *groups, const GPtrArray *members);

/** ha_apply_pools - the named pools that the manifest adds. ha_apply_leave_pools - after the VMs: the others. */
void ha_apply_pools(HaApplyPass *pass);
void ha_apply_leave_pools(HaApplyPass *pass);
/** ha_apply_adds_pool_of - is @path (nullable) in a pool that the manifest adds? Until that is mounted, it looks local.
 */
gboolean ha_apply_adds_pool_of(const HaApplyPass *pass, const char *path);
/** ha_apply_export_pools - the cluster's pools, as an admin would type them. */
void ha_apply_export_pools(const HaConfig *config, HaManifest *manifest);

/** ha_apply_vms - add and change the VMs that the manifest names; leave or remove the others. */
void ha_apply_vms(HaApplyPass *pass);

/** ha_apply_groups_after - the groups that there will be. Returns: (transfer full) borrowed HaGroup*, ascending name.
 */
GPtrArray *ha_apply_groups_after(const HaApplyPass *pass);
/** ha_apply_groups_used - those that will have a VM. Returns: (transfer full) char*, ascending. */
GPtrArray *ha_apply_groups_used(const HaApplyPass *pass);
/** ha_apply_check_after - refuse what the cluster could not be as a whole: its rules, disks, uuids. @groups: as
 * ha_apply_groups_after has them. */
void ha_apply_check_after(HaApplyPass *pass, const GPtrArray *groups);
/** ha_apply_check_size - refuse growth beyond the supported numbers of VMs and pools. */
void ha_apply_check_size(HaApplyPass *pass);

#endif
