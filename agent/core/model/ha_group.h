/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_group - the policy that a group gives its VMs. Data and words; what follows from it is decided elsewhere.
 *
 * In the CIB a group is `template hactl-group-NAME`, with its rules as ordinary constraints (docs/internals/architecture.md). A
 * VM belongs to one group, "default" if none was named.
 */
#ifndef HA_GROUP_H
#define HA_GROUP_H

#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_field.h"

#define HA_GROUP_DEFAULT "default"
#define HA_GROUPS_MAX 1000u
#define HA_GROUP_AFTER_MAX 16u /* groups that one waits for */
#define HA_TIER_MIN 1u         /* recovered first */
#define HA_TIER_MAX 5u
#define HA_TIER_DEFAULT 3u
#define HA_RESTARTS_MAX 100u
#define HA_RESTART_WINDOW_MAX_S (7u * 86400u)
#define HA_READY_WAIT_S 60u /* a start waits so long for its guest to be ready, then goes on all the same */
#define HA_READY_DELAY_MAX_S 600u

typedef enum {
    HA_RULE_SOFT, /* obeyed while it can be */
    HA_RULE_HARD, /* no plan breaks it; what Pacemaker makes of it: docs/groups.md */
    HA_RULE_STRENGTHS
} HaRuleStrength;

/* What a drain, or an evacuation for hardware's sake, may do with the VMs. */
typedef enum {
    HA_EVACUATE_LIVE,         /* move live, or stay */
    HA_EVACUATE_LIVE_RESTART, /* move live; what can't is stopped and started elsewhere */
    HA_EVACUATE_NEVER,        /* never touched; the drain names it and stays partial */
    HA_EVACUATE_STOP,         /* shut down with the drain, started again with the undrain (ha_park.h) */
    HA_EVACUATIONS
} HaEvacuation;

/* How the group's VMs lie to each other. */
typedef enum {
    HA_AFFINITY_NONE,
    HA_AFFINITY_TOGETHER, /* on one node */
    HA_AFFINITY_APART,    /* each on a node of its own */
    HA_AFFINITIES
} HaAffinity;

/* What an anti-affinity keeps the VMs apart by. */
typedef enum { HA_APART_BY_HOST, HA_APART_BY_SITE, HA_APART_BYS } HaApartBy;

typedef enum {
    HA_BALANCE_AUTO,    /* moved for balance */
    HA_BALANCE_SUGGEST, /* named in suggestions, moved by the admin */
    HA_BALANCE_NEVER,
    HA_BALANCES
} HaBalance;

/* Do the VMs return to their preferred hosts by themselves (ha_failback.h)? */
typedef enum { HA_FAILBACK_NO, HA_FAILBACK_YES, HA_FAILBACKS } HaFailback;

#define HA_FAILBACK_DELAY_DEFAULT_S 300u
#define HA_FAILBACK_DELAY_MIN_S 30u
#define HA_FAILBACK_DELAY_MAX_S 86400u

/* What hactl does when a host of such a VM reports a hardware warning. */
typedef enum {
    HA_ALERT_EVACUATE, /* moves off as the evacuation mode permits */
    HA_ALERT_REPORT,   /* said, not acted upon */
    HA_ALERTS
} HaAlertPolicy;

/* The timeout of Pacemaker's start operation, without the wait for a ready guest. */
#define HA_START_DEFAULT_S 120u
#define HA_START_MIN_S 60u
#define HA_START_MAX_S 1800u

/* What a guest has to shut down. Pacemaker's own stop of it has so long, and HA_SHUTDOWN_FORCE_S more for harder ways. */
#define HA_SHUTDOWN_DEFAULT_S 280u
#define HA_SHUTDOWN_MIN_S 10u
#define HA_SHUTDOWN_MAX_S 14400u
#define HA_SHUTDOWN_FORCE_S 20u

/* What becomes of a VM that somebody shut down from inside. */
typedef enum {
    HA_SHUTDOWN_RESTART, /* Pacemaker starts it again */
    HA_SHUTDOWN_STAY_OFF,
    HA_ON_SHUTDOWNS
} HaOnShutdown;

#define HA_BACKUP_EVERY_MAX_H 8760U
#define HA_BACKUP_KEEP_MAX 1000U

/* For how long a pool is lost before on_storage_loss acts. It takes up to 20 s to find out that a VM hangs. */
#define HA_STORAGE_DELAY_DEFAULT_S 30u
#define HA_STORAGE_DELAY_MIN_S 20u
#define HA_STORAGE_DELAY_MAX_S 3600u

/* What becomes of a VM that hangs or stands still on a disk error because its host alone has lost its storage (ha_storage_lost.h). */
typedef enum {
    HA_STORAGE_RESTART, /* stopped there, and started on a host that reaches the storage */
    HA_STORAGE_WAIT,    /* it goes on when the storage is back */
    HA_STORAGE_FENCE,   /* its host is fenced, with all that runs there */
    HA_ON_STORAGE_LOSSES
} HaOnStorageLoss;

/* What becomes of a VM whose guest answers no longer (ha_guest_ill.h). */
typedef enum {
    HA_UNHEALTHY_REPORT, /* it is told */
    HA_UNHEALTHY_RESTART,
    HA_ON_UNHEALTHIES
} HaOnUnhealthy;

/* Is a guest's memory written to a file before it is restarted? */
typedef enum { HA_DUMP_NO, HA_DUMP_YES, HA_HEALTH_DUMPS } HaHealthDump;

#define HA_HEALTH_DELAY_MAX_S 3600u
#define HA_HEALTH_EVERY_MIN_S 5u
#define HA_HEALTH_EVERY_MAX_S 3600u
#define HA_HEALTH_MISSES_MAX 100u
#define HA_HEALTH_RESTARTS_MAX 20u
#define HA_HEALTH_WINDOW_MIN_S 60u
#define HA_HEALTH_WINDOW_MAX_S (7u * 86400u)

/* When a VM of the group counts as up for those who wait for the group. */
typedef enum {
    HA_READY_STARTED, /* QEMU runs */
    HA_READY_AGENT,   /* the guest agent answers */
    HA_READY_TCP,     /* a TCP port of the guest accepts */
    HA_READIES
} HaReady;

typedef struct {
    char *name; /* first: arrays of groups are sorted by it */
    guint32 tier;
    guint32 restarts;         /* on the same host before the VM moves on: Pacemaker's migration-threshold - 1 */
    guint32 restart_window_s; /* failures older than this are forgotten, 0: none: failure-timeout */
    HaEvacuation evacuation;
    HaAffinity affinity;
    HaRuleStrength affinity_strength;
    HaApartBy apart_by;
    GPtrArray *only_on; /* char*, ascending: nodes; empty: any */
    HaRuleStrength only_on_strength;
    GPtrArray *prefer;              /* char*, ascending: nodes */
    GPtrArray *prefer_site;         /* char*, ascending: sites whose hosts are preferred as well */
    HaRuleStrength prefer_strength; /* hard: whatever the load says, while one of them can take it */
    HaFailback failback;
    guint32 failback_delay_s;       /* for how long a preferred host has to be healthy first */
    GPtrArray *after;               /* char*, ascending: groups that have to be ready first */
    HaReady ready;
    guint32 ready_port;    /* TCP only */
    guint32 ready_delay_s; /* after the condition is met */
    char *migration;       /* name of the migration policy; "default" */
    HaAlertPolicy alert;
    HaBalance balance;
    HaOnShutdown on_shutdown;
    HaOnStorageLoss on_storage_loss;
    guint32 storage_loss_delay_s;
    guint32 start_s;
    guint32 shutdown_s; /* what a guest has to shut down, before it is switched off */
    GPtrArray *health;  /* char*, ascending: how its guests are looked at (ha_probe.h); empty: nobody looks */
    guint32 health_delay_s, health_every_s, health_misses; /* after the start; how often; in a row */
    HaOnUnhealthy on_unhealthy;
    guint32 health_restarts, health_window_s; /* at most so many within so long */
    HaHealthDump health_dump;
    guint32 backup_every_h; /* 0: never */
    guint32 backup_keep;    /* chains; 0: all */
} HaGroup;

extern const HaRecord ha_group_record;
extern const HaField *const ha_group_fields; /* its settings: all rows but the name */

/** ha_group_new - the defaults: tier 3, 2 restarts in 600 s, live, no rules, ready when started, balance auto. @name:
 * copied. */
HaGroup *ha_group_new(const char *name);
HaGroup *ha_group_copy(const HaGroup *group);
void ha_group_free(HaGroup *group);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaGroup, ha_group_free)

/** ha_group_sort - put its lists in their order, without doubles. After filling one. */
void ha_group_sort(HaGroup *group);

/** ha_group_equal - the same name and policy? */
gboolean ha_group_equal(const HaGroup *a, const HaGroup *b);

/** ha_group_health_equal - are their guests looked at the same way? */
gboolean ha_group_health_equal(const HaGroup *a, const HaGroup *b);

/** ha_group_apart_by_site - are its VMs to run in different sites? @group: nullable. */
gboolean ha_group_apart_by_site(const HaGroup *group);
/** ha_group_has_preference - does it name preferred hosts or sites? */
gboolean ha_group_has_preference(const HaGroup *group);
/** ha_group_names_failback - does a failback setting differ from its default? */
gboolean ha_group_names_failback(const HaGroup *group);
/** ha_group_names_sites - has it a setting that only a hactl with sites understands? */
gboolean ha_group_names_sites(const HaGroup *group);

/* Each enumeration's words, in the CIB, in YAML and on the command line. _parse: outputs untouched and FALSE for an
 * unknown word. */
const char *ha_rule_strength_word(HaRuleStrength strength);
gboolean ha_rule_strength_parse(const char *word, HaRuleStrength *ret_strength);
const char *ha_evacuation_word(HaEvacuation evacuation);
gboolean ha_evacuation_parse(const char *word, HaEvacuation *ret_evacuation);
const char *ha_affinity_word(HaAffinity affinity);
gboolean ha_affinity_parse(const char *word, HaAffinity *ret_affinity);
const char *ha_apart_by_word(HaApartBy by);
gboolean ha_apart_by_parse(const char *word, HaApartBy *ret_by);
const char *ha_balance_word(HaBalance balance);
gboolean ha_balance_parse(const char *word, HaBalance *ret_balance);
const char *ha_failback_word(HaFailback failback);
gboolean ha_failback_parse(const char *word, HaFailback *ret_failback);
const char *ha_alert_policy_word(HaAlertPolicy alert);
gboolean ha_alert_policy_parse(const char *word, HaAlertPolicy *ret_alert);
const char *ha_on_shutdown_word(HaOnShutdown on_shutdown);
gboolean ha_on_shutdown_parse(const char *word, HaOnShutdown *ret_on_shutdown);
const char *ha_on_storage_loss_word(HaOnStorageLoss on_storage_loss);
gboolean ha_on_storage_loss_parse(const char *word, HaOnStorageLoss *ret_on_storage_loss);
const char *ha_on_unhealthy_word(HaOnUnhealthy on_unhealthy);
gboolean ha_on_unhealthy_parse(const char *word, HaOnUnhealthy *ret_on_unhealthy);
const char *ha_health_dump_word(HaHealthDump dump);
gboolean ha_health_dump_parse(const char *word, HaHealthDump *ret_health_dump);
const char *ha_ready_word(HaReady ready);
gboolean ha_ready_parse(const char *word, HaReady *ret_ready);

#endif
