/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_config - what the CIB says, decoded: the wanted state, and Pacemaker's own account of what is.
 *
 * io_cib_decode.c fills it from the CIB's XML and decides nothing; the core only reads it. Everything hactl writes
 * goes the other way as an HaChange (below), one conditional transaction a list.
 */
#ifndef HA_CONFIG_H
#define HA_CONFIG_H

#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_clone.h"
#include "agent/core/model/ha_disarm.h"
#include "agent/core/model/ha_fence_device.h"
#include "agent/core/model/ha_group.h"
#include "agent/core/model/ha_mark.h"
#include "agent/core/model/ha_placements.h"
#include "agent/core/util/ha_zone.h"

/* The wish an admin left on a node: node attribute `hactl-drain`. */
typedef enum {
    HA_WISH_NONE,
    HA_WISH_DRAIN,  /* empty it, then standby; stays so over reboots */
    HA_WISH_RETURN, /* bring home the VMs whose hactl-home is this node, then forget the wish */
} HaWishKind;

/* Why a host whose hardware is failing is not emptied now (ha_evacuate.h). */
typedef enum {
    HA_HOLD_NONE,
    HA_HOLD_COMMON,  /* several hosts warned within minutes */
    HA_HOLD_TURN,    /* others are being emptied */
    HA_HOLD_FENCING, /* some node can't be fenced */
} HaHold;

#define HA_PERMIT_VMS_MAX 64u /* they stand in a node's attribute */

/* What an admin permits for VMs that can't move live. NULL: nothing. */
typedef struct {
    gboolean restart;    /* each may be stopped and started elsewhere */
    GPtrArray *restarts; /* nullable: char*: these alone may */
    gboolean copies;     /* disks that one host alone has go along */
    gboolean suspends_rules; /* hard affinity and anti-affinity may be overridden (ha_override.h) */
} HaPermit;

typedef struct {
    HaWishKind kind;
    gboolean restart;  /* VMs that can't move live may be stopped and started */
    GPtrArray *restarts; /* nullable: char*: these alone may, without @restart */
    gboolean copies;     /* VMs take along the disks that this host alone has */
    gboolean suspends_rules; /* as in HaPermit */
    gint64 since_s;    /* Unix time */
    gint64 deadline_s; /* Unix time, 0 none: after it nothing more is begun */
    char *by;          /* who asked: "root@node1" */
    char *why;         /* nullable: an admin's note for the others; any text without control characters */
    gboolean leaving;  /* no admin's: the host is being shut down (ha_host_leaves.h). It is never written to the CIB */
    gboolean hardware; /* nor this one: the host's hardware is failing (ha_evacuate.h) */
    gboolean site;     /* of hardware: its whole site is being left (ha_site_leave.h) */
    gboolean uplinks;  /* of hardware: only some of the VMs' networks are lost (ha_uplink_loss.h) */
    gboolean stays;    /* HA_WISH_NONE: its last drain was ended without a return: who left it is at home where it is, until
                          an admin asks for the return after all */
    gboolean resumes;  /* HA_WISH_NONE: its last return left VMs away, which come home as soon as they can */
    HaHold hold;       /* of hardware */
} HaWish;

/* A pending action of Pacemaker on a VM: the history entry with op-status -1. */
typedef enum {
    HA_OP_NONE,
    HA_OP_START,
    HA_OP_STOP,
    HA_OP_MIGRATE_TO,
    HA_OP_MIGRATE_FROM,
    HA_OP_MONITOR,
    HA_OP_OTHER,
} HaOp;

typedef struct {
    char *node;
    guint32 node_id;
    HaNodeState state; /* from node_state: in_ccm, crmd, join, expected */
    gboolean standby;  /* node attribute, permanent or transient */
    gboolean maintenance;
    HaWish wish;         /* an admin's, as the CIB has it */
    HaWish imposed;      /* the cluster's own, found anew each step: a shutdown's (ha_host_leaves.h) or the hardware's
                            (ha_evacuate.h). Its `by` is static */
    guint64 mem_mib;     /* <utilization> memory; 0 when not set */
    gint health;         /* #health-hactl, 0 when not set */
    GPtrArray *alerts;   /* HaAlert*: hactl-alerts */
    HaHealthGrade grade; /* what they make of it now (ha_evacuate.h) */
    gboolean is_dc;
    gboolean heard; /* a member of corosync's membership, as Pacemaker has it */
    gboolean stopping; /* Pacemaker there has been asked to shut down */
    gboolean adrift;   /* it has not fully joined the DC, though the CIB does not say that it is stopping or no member */
    gboolean pending;  /* adrift, although its controller runs */
    gboolean down;     /* Pacemaker has fenced it or shut it down, and it has not joined since */
    gboolean unjoined; /* it is not online for that reason alone; found anew each step (ha_gap.h) */
    char *site;     /* nullable: node attribute hactl-site, in lower case (ha_site.h) */
} HaConfigNode;

/* Meta hactl-off: a VM's guest is asked to shut down; Pacemaker is told later (ha_guest_off.h). */
typedef struct {
    gint64 since_s; /* 0: it is not */
    gint64 until_s; /* then it is switched off */
    char *by;       /* nullable */
    char *with;     /* nullable: the node with whose drain: then it is parked, or moved */
    char *to;       /* nullable, only beside @with: the node where it starts again */
} HaOff;

#define HA_MIGRATION_LIMIT 2 /* the migration-limit of `hactl init` */
#define HA_FAILURES_MAX 1000000u /* Pacemaker's INFINITY */

/* Pacemaker's account of one VM on one node, out of lrm_resource. */
typedef struct {
    char *node;
    gboolean active; /* the last finished start/migrate_from/monitor/stop says it is there */
    HaOp pending;
    gboolean failed_migrate_to; /* its newest migrate_to on this node failed and is not cleaned up */
    gboolean failed;            /* some other action failed and is not cleaned up */
    gboolean found_stopped;     /* its newest failure on record, old or not, is a monitor that found it not running */
    char *exit_reason;          /* nullable: of the failure */
    char *start_refusal;        /* nullable: why its last start there failed; stands after the stop that follows, as
                                   Pacemaker's bar does */
    char *failure_key;          /* nullable: tells the newest failure there from every other */
    char *leaving_for;          /* nullable: the target of its pending migrate_to */
    char *left_for;             /* nullable: the target of a successful migrate_to that is still on record there */
    guint32 failures;           /* fail counts: HA_FAILURES_MAX stands for a start that failed */
} HaConfigPlace;

/* What an administrator's location constraint says about a VM and a host. No pin outweighs the score INFINITY. */
typedef struct {
    char *node;             /* first: sorted by it */
    char *constraint;       /* nullable: its id */
    gint64 from_s, until_s; /* Unix time; 0: no limit. `crm_resource --lifetime` sets one */
    gint score;             /* in HaConfigVm.scored; otherwise 0 */
} HaConfigTie;

typedef enum {
    HA_COUPLING_WITH,   /* the VM must run on the same host as another VM */
    HA_COUPLING_APART,  /* the VM must run on a different host than another VM */
    HA_COUPLING_AFTER,  /* the VM is restarted whenever another resource, which cannot migrate live, changes its host */
    HA_COUPLING_ON_TOP, /* likewise, and the two must run on the same host */
    HA_COUPLING_WITH_RESOURCE,  /* the VM must run on the same host as a resource that is not a VM */
    HA_COUPLING_APART_RESOURCE, /* the VM must run on a different host than such a resource */
} HaCouplingKind;

/* What an administrator's mandatory colocation or order constraint says about a VM (ha_coupling.h). */
typedef struct {
    HaCouplingKind kind;
    char *constraint; /* its id */
    char *other;      /* the other VM's name, or the other resource's id */
    char *node;       /* nullable: where that resource is active; not set for a VM */
    /* What keeps the resource of a colocation from making way for the VM, or from following it: */
    GPtrArray *banned, *tied; /* nullable; HaConfigTie*, as in HaConfigVm */
    gboolean unmanaged;
    gboolean sticky; /* its stickiness is INFINITY */
    char *restarts;  /* nullable: a VM that an order constraint restarts when the resource moves */
} HaConfigCoupling;

typedef struct {
    char *name;       /* libvirt domain's; the primitive has its id (ha_vm_name.h) */
    char *definition; /* sha256 */
    char *group;      /* nullable: by tag hactl-vms-NAME, or template hactl-group-NAME */
    guint64 mem_mib;
    guint32 vcpus;
    gint priority;
    gboolean wanted_running; /* target-role not Stopped */
    gboolean managed;        /* is-managed not false, no maintenance */
    gboolean maintenance;    /* its own meta attribute */
    gboolean live;           /* allow-migrate */
    gboolean exempt;         /* from hard affinity and anti-affinity; only in a supposed view (ha_suppose.h) */
    char *home;              /* nullable: meta hactl-home */
    char *placed;            /* nullable: meta hactl-placed, where an admin has migrated it (ha_failback.h) */
    char *parked;            /* nullable: meta hactl-parked, the node with whose drain it was stopped (ha_park.h) */
    char *unwell;            /* nullable: meta hactl-unwell, when hactl restarted it for its guest (ha_guest_ill.h) */
    char *disk_host;         /* nullable: meta hactl-disk-host (ha_disk_host.h) */
    char *away;              /* nullable: meta hactl-away, the libvirt URI that it was sent to, out of the cluster */
    char *probe_on;          /* nullable: meta hactl-probe-on (ha_discovery.h) */
    char *probe_also;        /* nullable: meta hactl-probe-also */
    HaMonitor monitor;
    HaOff off;
    char *pin;           /* nullable: node of rsc_location hactl-pin-NAME, or the target of its mark */
    HaMark mark;
    char *kept_on;       /* nullable: the VM rests there, and the pin of its completed move has to stay. The core sets it */
    HaMark kept_mark;    /* and this at each step, in place of @pin and @mark (ha_move_kept.h) */
    gboolean coupled;    /* an admin's mandatory order or colocation names it */
    HaReason pin_reason; /* meta hactl-move */
    HaMoveMode pin_mode;
    gint64 pin_since_s;
    char *pin_by;      /* nullable */
    GPtrArray *places; /* HaConfigPlace*, ascending node; only nodes with a history of it */
    GPtrArray *banned; /* HaConfigTie*, ascending node: with the score -INFINITY */
    GPtrArray *tied;   /* HaConfigTie*, ascending node: with INFINITY */
    GPtrArray *scored; /* HaConfigTie*, ascending node: with a finite score. Those of one host add up */
    GPtrArray *couplings; /* HaConfigCoupling* */
    guint32 threshold; /* migration-threshold: so many failures bar a node; 0: none do */
} HaConfigVm;

/* A cluster property, or a default of resources' meta attributes. */
typedef struct {
    char *name; /* first: sorted by it */
    char *value;
} HaConfigSetting;

typedef struct {
    guint64 admin_epoch, epoch, num_updates;
    gboolean quorate;          /* have-quorum */
    char *dc;                  /* nullable: node name */
    guint64 term;              /* 0: none yet */
    char *term_owner;          /* nullable */
    guint32 moves_per_node;    /* property migration-limit when > 0, else 0 */
    gboolean limit_is_ours;    /* that property is still as `hactl init` wrote it */
    guint32 moves_per_cluster; /* property hactl-moves-per-cluster, 0 when not set */
    gboolean fencing;          /* stonith-enabled is not false, and there is a device or a watchdog */
    gboolean maintenance;      /* maintenance-mode, by an admin's own hand */
    HaDisarm disarm;           /* what stands in the CIB, also when its time is over */
    gboolean disarmed;         /* it holds now: each step of the core looks at the clock (ha_disarmed.h) */
    gboolean stonith_enabled;  /* stonith-enabled is not false */
    gboolean fence_watchdog;   /* nodes reset themselves: have-watchdog and stonith-watchdog-timeout */
    gboolean has_watchdog;     /* have-watchdog alone: Pacemaker takes it for a fence device (ha_halt.h) */
    gint32 watchdog_wait_s;    /* stonith-watchdog-timeout; 0: not set; negative: twice SBD_WATCHDOG_TIMEOUT */
    guint32 fencing_timeout_s; /* stonith-timeout */
    guint32 priority_delay_s;  /* priority-fencing-delay */
    gboolean times_watchdog;   /* Pacemaker adds the watchdog's wait to a fencing's timeout (2.1.8) */
    gboolean fencing_renamed;  /* fencing-enabled is set, and outranks stonith-enabled (Pacemaker 3.0.2) */
    gboolean stop_all;         /* stop-all-resources */
    gboolean allow_unfenced;   /* property hactl-allow-unfenced: automatic features run where fencing is missing */
    gboolean unfencing;        /* a meta attribute provides or requires is "unfencing" */
    GPtrArray *fences;         /* HaFenceDevice*, ascending name */
    GPtrArray *fence_levels;   /* HaFenceLevel*: of nodes with a fencing topology */
    GPtrArray *fence_results;  /* HaFenceResult*: what is on record */
    GPtrArray *nodes;          /* HaConfigNode*, ascending name */
    GPtrArray *vms;            /* HaConfigVm*, ascending name */
    GPtrArray *properties;     /* HaConfigSetting*, ascending name: crm_config */
    GPtrArray *defaults;       /* HaConfigSetting*, ascending name: rsc_defaults, what bears no rule */
    GPtrArray *groups;         /* HaGroup*, ascending name; "default" is there even before its first VM */
    HaPlacements *placements;  /* NULL: there is no named rule; ha_config_sort reads them from the properties */
    GPtrArray *clones;         /* HaClone*, ascending id */
    GPtrArray *clone_orders;   /* HaCloneOrder*, ascending vm */
    HaZone zone;               /* the time zone that hactl-update-window names; whoever reads the CIB adds it */
    gboolean by_template;      /* rules or copies of a policy are in an outdated form; HA_CHANGE_POLICY_COPY converts them */
    gboolean probes_limited;   /* the constraint hactl-probes exists (ha_discovery.h) */
    gboolean defaults_damaged; /* somebody has changed the defaults that the VMs of such a cluster rely on */
    gboolean old_schema;       /* validate-with is older than pacemaker-3.4, which those defaults need */
} HaConfig;

HaConfig *ha_config_new(void);
void ha_config_free(HaConfig *config);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaConfig, ha_config_free)

HaConfigNode *ha_config_node_new(const char *node);
void ha_config_node_free(HaConfigNode *node);
HaConfigVm *ha_config_vm_new(const char *name);
void ha_config_vm_free(HaConfigVm *vm);
/** ha_config_vm_couple - append a coupling; the strings are copied. Returns: borrowed. */
HaConfigCoupling *ha_config_vm_couple(HaConfigVm *vm, HaCouplingKind kind, const char *constraint, const char *other);
HaConfigPlace *ha_config_place_new(const char *node);
void ha_config_place_free(HaConfigPlace *place);
HaConfigTie *ha_config_tie_new(const char *node, const char *constraint);
void ha_config_tie_free(HaConfigTie *tie);
/** ha_config_tie_holds - is @now_s within its lifetime? */
gboolean ha_config_tie_holds(const HaConfigTie *tie, gint64 now_s);
/** ha_config_find_tie - @ties: banned or tied. Returns: borrowed, one that holds at @now_s; NULL: none does. */
const HaConfigTie *ha_config_find_tie(const GPtrArray *ties, const char *node, gint64 now_s);
/** ha_config_sort - put every array in its order. The decoder calls it once after filling. */
void ha_config_sort(HaConfig *config);

const HaConfigNode *ha_config_find_node(const HaConfig *config, const char *node);
const HaConfigVm *ha_config_find_vm(const HaConfig *config, const char *name);
/** ha_config_vm_acts - is Pacemaker starting, stopping or moving @vm on any host? A monitor is none of these. */
gboolean ha_config_vm_acts(const HaConfigVm *vm);
/** ha_config_vm_to - where hactl has @vm go, live or by a stop and a start. Returns: borrowed, NULL for nowhere. */
const char *ha_config_vm_to(const HaConfigVm *vm);
/** ha_config_find_setting - @settings: properties or defaults. Returns: borrowed value; NULL when not set. */
const char *ha_config_find_setting(const GPtrArray *settings, const char *name);
/** ha_config_add_setting - append; both copied. */
void ha_config_add_setting(GPtrArray *settings, const char *name, const char *value);
/** ha_config_find_group - Returns: borrowed; NULL when there is none of that name. */
const HaGroup *ha_config_find_group(const HaConfig *config, const char *name);
/** ha_config_group_of - the policy that counts for @vm: its group's, or "default"'s. Returns: borrowed, nullable. */
const HaGroup *ha_config_group_of(const HaConfig *config, const HaConfigVm *vm);

/** ha_wish_permit - what it permits. Its members are borrowed. */
HaPermit ha_wish_permit(const HaWish *wish);
/** ha_permit_restart - may @vm be stopped and started? @permit: nullable. */
gboolean ha_permit_restart(const HaPermit *permit, const char *vm);

/** ha_node_wish - who wants the host empty, and how: the cluster's own wish, or else an admin's. Borrowed. */
const HaWish *ha_node_wish(const HaConfigNode *node);

/**
 * ha_wish_parse - read a hactl-drain attribute: "drain|return since=S by=WHO [restart=1] [restarts=VM,VM] [copy=1]
 * [suspend=1] [deadline=S] [why=TEXT]"; in VM and TEXT "%20" is a blank.
 * @text: borrowed. Unknown keys are passed over; unknown first word = HA_WISH_NONE.
 * @ret_wish: overwritten; release with ha_wish_clear.
 */
void ha_wish_parse(const char *text, HaWish *ret_wish);
/** ha_wish_stay - the attribute of a node whose VMs stay where its drain took them. Returns: (transfer full). */
char *ha_wish_stay(gint64 since_s, const char *by);
/** ha_wish_resume - the attribute of a node whose return has left VMs away. Returns: (transfer full). */
char *ha_wish_resume(gint64 since_s, const char *by);
/** ha_wish_format - the inverse. Returns: (transfer full). @wish->kind is not NONE. */
char *ha_wish_format(const HaWish *wish);
void ha_wish_clear(HaWish *wish);

/** ha_off_parse - read hactl-off: "since=S until=S by=WHO [with=NODE [to=NODE]]". @text: nullable. @ret_off:
 * overwritten. */
void ha_off_parse(const char *text, HaOff *ret_off);
/** ha_off_format - the inverse. Returns: (transfer full). */
char *ha_off_format(const HaOff *off);
void ha_off_clear(HaOff *off);

/* A change hactl asks of the CIB. A list of them is one transaction: conditional on the term, all or nothing as far as
 * Pacemaker's library allows (clears first, then everything that sets, in one modify). */
typedef enum {
    HA_CHANGE_PIN_SET,       /* vm, node, value = hactl-move's text; mode RESTART also sets allow-migrate=false;
                                name, nullable: ha_mark_format(), for a mark instead of a pin */
    HA_CHANGE_PIN_CLEAR,     /* vm: the pin or mark, hactl-move, and allow-migrate=false if it was ours; node, nullable: only
                                while that one is not online; name, nullable: only while that host is not in standby, not
                                shutting down, and not banned for the VM */
    HA_CHANGE_HOME_SET,      /* vm, node */
    HA_CHANGE_HOME_CLEAR,    /* vm */
    HA_CHANGE_WISH_SET,      /* node, value = ha_wish_format(); and #health-hactl = HA_SCORE_REPEL for a drain */
    HA_CHANGE_WISH_CLEAR,    /* node; and #health-hactl */
    HA_CHANGE_STANDBY_SET,   /* node: permanent standby=on */
    HA_CHANGE_STANDBY_CLEAR, /* node: permanent and transient standby */
    HA_CHANGE_VM_ADD,        /* vm, value = definition hash, mem_mib, vcpus, group ("default"), running */
    HA_CHANGE_VM_REMOVE,     /* vm: the primitive, its constraints that begin with hactl-, and its fail counts */
    HA_CHANGE_ROLE_SET, /* vm, running: target-role Started or Stopped; it is parked, or asked to be off, no longer */
    HA_CHANGE_PROPERTY_SET,  /* name, value: a property of the cluster */
    HA_CHANGE_DEFAULT_SET,   /* name, value: a meta attribute in rsc_defaults */
    HA_CHANGE_VM_DEFINE,     /* vm, value = hash, mem_mib, vcpus, node: where it runs; running: already on these disks */
    HA_CHANGE_FENCE_ADD,     /* fence: a stonith primitive, and a ban of it on its host */
    HA_CHANGE_FENCE_REMOVE,  /* value = the resource's id, with its constraints */
    HA_CHANGE_GROUP_SET,     /* policy: made, or changed in place; its rules follow, as after every change of members */
    HA_CHANGE_GROUP_DELETE,  /* group: it has no VMs */
    HA_CHANGE_VM_GROUP_SET,  /* vm, group: there, or set by the same list; "default" is made when missing */
    HA_CHANGE_PROPERTY_DROP, /* name: a property of the cluster goes */
    HA_CHANGE_PARK,          /* vm, node: target-role Stopped until the end of the node's drain */
    HA_CHANGE_UNPARK,        /* vm: target-role Started */
    HA_CHANGE_POLICY_COPY,   /* by itself: VMs that name their group's template bear its policy themselves; in as many
                                writes as it takes until HaConfig.by_template is FALSE */
    HA_CHANGE_OFF_SET,       /* vm, value = ha_off_format(): its guest is asked to shut down */
    HA_CHANGE_OFF_CLEAR,     /* vm: no longer */
    HA_CHANGE_UNWELL_SET,   /* vm, value = hactl-unwell */
    HA_CHANGE_DISARM_SET,   /* value = ha_disarm_format(): in force until then, in place of the one before */
    HA_CHANGE_DISARM_CLEAR, /* no longer */
    HA_CHANGE_ALERTS_SET, /* node, value = ha_alerts_format(), nullable; repels: and #health-hactl = HA_SCORE_REPEL */
    HA_CHANGE_DISK_HOST_SET, /* vm, value = hactl-disk-host; NULL removes it */
    HA_CHANGE_SITE_SET,      /* node, value = its site; NULL removes it */
    HA_CHANGE_CLONE_ORDER_SET,   /* vm, value = a clone's id: the order constraint of ha_clone.h */
    HA_CHANGE_CLONE_ORDER_CLEAR, /* the same: it is removed */
    HA_CHANGE_PROBE_HOSTS_SET, /* vm, node = hactl-probe-on, value = hactl-probe-also or NULL; no node: everywhere */
    HA_CHANGE_PROBES_LIMIT,    /* the constraint hactl-probes, and the shared defaults */
    HA_CHANGE_PROBES_FREE,     /* no longer */
    HA_CHANGE_VM_RENAME,       /* by itself: vm, which is stopped; new_name, value = the hash of its definition with that name */
    HA_CHANGE_MONITOR_SET,     /* vm, running: resume its monitor operation, or else pause it (ha_disarm.h) */
    HA_CHANGE_PLACED_SET,      /* vm, value = hactl-placed; NULL removes it */
    HA_CHANGES
} HaChangeKind;

typedef struct {
    HaChangeKind kind;
    char *vm;        /* nullable */
    char *node;      /* nullable */
    char *value;     /* nullable */
    char *group;     /* nullable */
    char *name;      /* nullable */
    char *new_name;  /* nullable: VM_RENAME */
    HaGroup *policy; /* nullable: GROUP_SET */
    HaMoveMode mode;
    guint64 mem_mib;
    guint32 vcpus;
    gboolean running;
    gboolean repels;
    HaFenceSpec *fence; /* nullable */
} HaChange;

HaChange *ha_change_new(HaChangeKind kind, const char *vm, const char *node, const char *value);
/** ha_change_placement - set the property of the named rule @name. @rule: NULL removes it. */
HaChange *ha_change_placement(const char *name, const HaPlacement *rule);
/** ha_change_is_placement - does it set or remove a named rule? */
gboolean ha_change_is_placement(const HaChange *change);
/** ha_change_group_set - GROUP_SET of a copy of @group. */
HaChange *ha_change_group_set(const HaGroup *group);
void ha_change_free(HaChange *change);
/** ha_change_list_new - Returns: (transfer full) an empty GPtrArray of HaChange that owns its elements. */
GPtrArray *ha_change_list_new(void);

/** ha_move_note_format - hactl-move's text: "live|restart REASON since=S by=WHO". Returns: (transfer full). */
char *ha_move_note_format(HaMoveMode mode, HaReason reason, gint64 since_s, const char *by);
/** ha_move_note_parse - the inverse, into @vm's pin_* fields. Unknown words leave live/admin. */
void ha_move_note_parse(const char *text, HaConfigVm *vm);

#endif
