/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_policy - a migration policy: how the VMs of the groups that name it are moved live.
 *
 * Data and words. In the CIB a policy is the property `hactl-migration-NAME`, and its values are parameters of
 * the groups that name it (agent/io/cib/io_cib_policy.h); the resource agent obeys them at the next migration.
 */
#ifndef HA_POLICY_H
#define HA_POLICY_H

#include "agent/core/model/ha_config.h"
#include "agent/core/settings/ha_ladder.h"
#include "agent/core/settings/ha_transport.h"
#include "agent/core/util/ha_field.h"

#define HA_POLICY_DEFAULT                                                                                              \
    "default" /* what hactl.conf says on each host, unless the cluster has a policy of that name */
#define HA_POLICY_PROPERTY "hactl-migration-" /* the name of its property begins so */
#define HA_POLICIES_MAX 100u
#define HA_POLICY_BANDWIDTH_MAX_MIBPS 1000000u
#define HA_POLICY_DOWNTIME_MIN_MS 10u
#define HA_POLICY_DOWNTIME_MAX_MS 60000u
#define HA_POLICY_DEADLINE_MIN_S 30u
#define HA_POLICY_DEADLINE_MAX_S 86400u

typedef struct {
    char *name;              /* first: arrays of policies are sorted by it */
    guint32 bandwidth_mibps; /* 0: what hactl.conf says */
    guint32 downtime_ms;     /* the interruption permitted at first; 0: what hactl.conf says */
    guint32 downtime_max_ms; /* and at the end; 0: the agent's own limit */
    guint32 deadline_s;      /* given up after it, the VM stays; 0: the operation's timeout alone */
    gboolean auto_converge;  /* QEMU may slow the guest so that the migration ends */
    HaLadderName like;       /* the built-in policy whose steps it takes */
    HaTransport transport;
} HaPolicy;

extern const HaRecord ha_policy_record;
extern const HaField *const ha_policy_fields; /* its settings: all rows but the name */

/** ha_policy_new - no limits, auto_converge. @name: copied. */
HaPolicy *ha_policy_new(const char *name);
HaPolicy *ha_policy_copy(const HaPolicy *policy);
void ha_policy_free(HaPolicy *policy);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPolicy, ha_policy_free)

gboolean ha_policy_equal(const HaPolicy *a, const HaPolicy *b);

/**
 * ha_policy_format - the CIB's text: "bandwidth_mibps=100 downtime_ms=300 ...", every key.
 * Returns: (transfer full).
 */
char *ha_policy_format(const HaPolicy *policy);
/** ha_policies_read - those of the cluster. Returns: (transfer full) HaPolicy*, ascending name. */
GPtrArray *ha_policies_read(const HaConfig *config);

/** ha_policy_parse - the inverse. Unknown keys are passed over, missing ones are ha_policy_new's. Returns: (transfer
 * full). */
HaPolicy *ha_policy_parse(const char *name, const char *text);

/**
 * ha_policy_builtin - the text of a built-in policy, which holds where the cluster has none of that name.
 * Returns: static; NULL when @name is none.
 */
const char *ha_policy_builtin(const char *name);

/** ha_policy_or_default - @text, or for NULL and "" that of the built-in policy `default`, which is not in the CIB. */
const char *ha_policy_or_default(const char *text);

/**
 * ha_policy_override - what one move is to do instead of what its group says: a text that outranks the group's when it
 * is read after it.
 * @policy: nullable: the name of one. @transport: nullable: a word.
 *
 * Returns: (transfer full); NULL, with @ret_why (transfer full), when one of them does not exist.
 */
char *ha_policy_override(const HaConfig *config, const char *policy, const char *transport, char **ret_why);

/**
 * ha_policy_of_vm - what a move of @vm goes by.
 * @instead: nullable: ha_policy_override's text, which outranks what its group says.
 * Returns: (transfer full); NULL: what hactl.conf says alone.
 */
HaPolicy *ha_policy_of_vm(const HaConfig *config, const char *vm, const char *instead);

/** ha_policy_insists - the transport that @instead names, nullable; HA_TRANSPORT_AUTO: any will do. What a group's
 * policy names gives way where hosts lack it; what somebody typed for one move does not. */
HaTransport ha_policy_insists(const char *instead);

/** ha_policy_unread - the first pair that means nothing. Returns: (transfer full); NULL: all are understood. */
char *ha_policy_unread(const char *text);

#endif
