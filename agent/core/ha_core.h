/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_core - the whole decision: events in, effects out.
 *
 * Level-triggered: it compares what is wanted (the CIB's wishes) with what is (reports and Pacemaker's status) and
 * returns the next effects; it keeps no journal. What it remembers (attempts, back-off) it can lose, and learns again
 * from the events that every leader multicasts. Effects come only from the leader of a quorate partition; everyone else
 * just keeps the view.
 *
 * The rules in their order: docs/internals/decisions.md.
 */
#ifndef HA_CORE_H
#define HA_CORE_H

#include "agent/core/plan/ha_capacity.h"
#include "agent/core/settings/ha_manifest.h"
#include "agent/core/model/ha_note.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/model/ha_view.h"

/* A move's state, derived anew from the view at every step (ha_move.c). */
typedef enum {
    HA_MOVE_NONE,    /* no pin */
    HA_MOVE_QUEUED,  /* wanted, waits for its wave */
    HA_MOVE_PINNED,  /* pin written, Pacemaker has not begun */
    HA_MOVE_MOVING,  /* migrate_to (or the stop of a restart) is in flight */
    HA_MOVE_LANDING, /* runs on the target, Pacemaker still has steps to do */
    HA_MOVE_LANDED,  /* runs on the target, nothing pending: the pin can go */
    HA_MOVE_BLOCKED, /* migrate_to failed, the VM still runs on the source */
    HA_MOVE_REVOKED, /* the pin is gone, the failed action waits to be cleaned up */
    HA_MOVE_LOST,    /* it runs nowhere, or the target is gone: Pacemaker recovers it, the pin goes */
    HA_MOVE_STATES
} HaMoveState;

const char *ha_move_state_word(HaMoveState state); /* for JSON */
const char *ha_move_state_text(HaMoveState state); /* for people: "starting", "in progress" */

/* What a move in the state HA_MOVE_PINNED waits for in the queue (ha_queue.h). On the wire: append only. */
typedef enum {
    HA_WAIT_NONE,
    HA_WAIT_SLOT,
    HA_WAIT_RECOVERY, /* of a lost host's VMs */
    HA_WAIT_ALERTS,   /* several hosts have hardware alerts */
    HA_WAIT_COMMAND,  /* that is changing the VM (ha_vm_hold.h) */
    HA_WAITS
} HaMoveWait;

/** ha_move_wait_text - ha_move_state_text(), or what the move waits for. @wait: may come from a newer hactld. */
const char *ha_move_wait_text(HaMoveState state, guint wait);

/* How the agent's exit reason begins when it ended a migration on hactl's word. */
#define HA_MOVE_CANCELLED_PREFIX "cancelled"

typedef enum {
    HA_DRAIN_NONE,
    HA_DRAIN_MOVING,   /* VMs still leave */
    HA_DRAIN_PARTIAL,  /* nothing left that can move; some VMs stay, each with its reason */
    HA_DRAIN_SETTLING, /* empty; standby being set, history being refreshed */
    HA_DRAIN_DONE,     /* empty, in standby */
    HA_DRAIN_RETURNING,
    HA_DRAIN_STATES
} HaDrainState;

const char *ha_drain_state_word(HaDrainState state); /* for JSON */
const char *ha_drain_state_text(HaDrainState state); /* for people */

/* ---- events ---- */

typedef enum {
    HA_EVENT_TICK,
    HA_EVENT_MEMBERS,    /* members, quorate, left_id */
    HA_EVENT_REPORT,     /* report */
    HA_EVENT_CONFIG,     /* config, NULL when Pacemaker is away; then also returning */
    HA_EVENT_NEEDS,      /* needs */
    HA_EVENT_REQUEST,    /* request; answered by exactly one HA_EFFECT_ANSWER when this core leads, ignored otherwise */
    HA_EVENT_DONE,       /* effect_id, outcome, text */
    HA_EVENT_NOTE,       /* note: an event that a leader multicast */
    HA_EVENT_NEEDS_GONE, /* text: the hash of a definition that this host keeps no longer */
} HaEventKind;

typedef enum {
    HA_DONE_OK,
    HA_DONE_REFUSED,    /* the condition no longer held (term lost, CIB changed): look again */
    HA_DONE_WOULD_MOVE, /* the simulation before the change showed that VMs would move; text names them: a
                           ha_vm_name_list */
    HA_DONE_FAILED,
    HA_DONE_TIMED_OUT,
} HaOutcome;

typedef enum {
    HA_REQUEST_DRAIN,           /* node, nodes, restart, vms, copies, suspends_rules, deadline_s, why, by */
    HA_REQUEST_UNDRAIN,         /* node, nodes, returning, by */
    HA_REQUEST_MIGRATE,         /* vm, node (nullable), policy, transport, copies, by */
    HA_REQUEST_VM_ADD,          /* needs (its XML was stored everywhere before), running, allow_local, group_name */
    HA_REQUEST_VM_REMOVE,       /* vm */
    HA_REQUEST_VM_START,        /* vm */
    HA_REQUEST_VM_STOP,         /* vm; force: switched off, its guest is not asked */
    HA_REQUEST_TUNE,            /* set the recommended properties that are not set (ha_recommended.h) */
    HA_REQUEST_VM_DEFINE,       /* vm, needs (its XML was stored everywhere before), expected, allow_local */
    HA_REQUEST_FENCE_ADD,       /* fence, by */
    HA_REQUEST_FENCE_REMOVE,    /* fence: its name alone; force, by */
    HA_REQUEST_FENCE_CONFIRM,   /* node, force, by: an admin's word that it is off */
    HA_REQUEST_GROUP_SET,       /* group, creating: it must not exist, otherwise it must; by */
    HA_REQUEST_GROUP_DELETE,    /* group_name, by */
    HA_REQUEST_GROUP_VMS,       /* group_name: where vms go; from_group (nullable): where they must be; by */
    HA_REQUEST_BALANCE,         /* by: level the load now */
    HA_REQUEST_APPLY,           /* manifest, prune, stop, allow_local (ha_apply.h); node: only from `hactl node set` */
    HA_REQUEST_AUTOSTART,       /* vm, node: that host's hactld took libvirt's autostart away; an event tells it */
    HA_REQUEST_ALERT_RAISE,     /* node, alert, by */
    HA_REQUEST_ALERT_CLEAR,     /* node, alert: its component alone, NULL: all; by */
    HA_REQUEST_ALERT_ACK,       /* the same */
    HA_REQUEST_ALERT_MUTE,      /* the same; for_s; force: it counts again */
    HA_REQUEST_PLAN_OFF,        /* only planned: which nodes could be off */
    HA_REQUEST_VM_RESTART,      /* vm; force: switched off, its guest is not asked */
    HA_REQUEST_FENCE_TEST,      /* node, by: it is fenced at once, by whoever asks this; the events are to say so */
    HA_REQUEST_DISK_MOVED,      /* vm, why: which disk lies where by now, by: an event tells it */
    HA_REQUEST_CANCEL,          /* vm, by: its migration is to end, and it stays where it runs */
    HA_REQUEST_VM_RESUME,       /* vm, by: its guest stands still, and is to go on */
    HA_REQUEST_UPDATE,          /* update, by: bring its hosts up to date, or go on with what stands still */
    HA_REQUEST_UPDATE_STOP,     /* by: after the host that is worked on */
    HA_REQUEST_DISARM,          /* deadline_s: for so many seconds; why, by (ha_disarm_request.h) */
    HA_REQUEST_ARM,             /* force: also while a host that may live would be fenced; by */
    HA_REQUEST_SHUTDOWN,        /* deadline_s: within so many seconds; why, by (ha_shutdown_request.h) */
    HA_REQUEST_SHUTDOWN_CANCEL, /* by */
    HA_REQUEST_SHUTDOWN_RESUME, /* by: stop waiting for hosts or storage */
    HA_REQUEST_VM_HOLD,         /* vm, node, force, stop (ha_hold_request.h) */
    HA_REQUEST_VM_CHANGED,      /* vm, why: what a command has changed, by: only recorded as an event */
    HA_REQUEST_VM_RENAME,       /* vm, needs: its definition with the new name, expected, node: of the hold, by */
    HA_REQUEST_POOL_ADD,        /* pool, by (ha_pool_request.h) */
    HA_REQUEST_POOL_REMOVE,     /* pool: only its name counts; by */
    HA_REQUEST_POOL_CHANGED,    /* pool, why: what a command has changed, by: only recorded as an event */
    HA_REQUEST_EVEN_MEMORY,     /* by: like BALANCE, by the VMs' configured memory */
    HA_REQUEST_CONFIG_SET,      /* setting, value, force, by (ha_setting_request.h) */
    HA_REQUEST_CONFIG_UNSET,    /* setting, force, by */
    HA_REQUEST_JOB_CANCELED,    /* node, vm (nullable), why: which job, and by whom: only recorded as an event */
    HA_REQUEST_RULE_SET,        /* placement, creating, migrates, strict, by (ha_placement_request.h) */
    HA_REQUEST_RULE_REMOVE,     /* placement: only its name counts; by */
    HA_REQUESTS
} HaRequestKind;

typedef struct {
    guint64 id; /* unique in the cluster */
    HaRequestKind kind;
    char *node, *vm, *by; /* nullable */
    GPtrArray *nodes;     /* nullable: char*: DRAIN, UNDRAIN: at once with @node */
    char *why;            /* nullable: DRAIN: a note for other admins */
    char *policy, *transport; /* nullable: MIGRATE: instead of what the VM's group says */
    HaNeeds *needs;       /* nullable */
    GPtrArray *images;    /* nullable: char*: what its disks are based on by their headers: for needs->disks */
    char *expected;       /* nullable: VM_DEFINE: the definition that the change was made from */
    char *disk_host;      /* nullable: VM_ADD: its local disks on the host that asks (ha_disk_host.h) */
    HaManifest *manifest; /* nullable */
    gboolean restart, returning, running, allow_local, prune, stop;
    gboolean paced;  /* APPLY, DISARM: write only the next step (ha_apply_step.h) */
    gboolean copies; /* DRAIN, MIGRATE: disks that one host alone has go along */
    gboolean suspends_rules; /* DRAIN: as in HaPermit */
    gint64 deadline_s;
    HaFenceSpec *fence; /* nullable */
    gboolean force;
    HaGroup *group;                /* nullable */
    char *group_name, *from_group; /* nullable; VM_ADD: the group it is put in, default without */
    GPtrArray *vms;                /* nullable: char*; DRAIN: those that may be stopped and started; @restart: all */
    gboolean creating;
    HaAlert *alert;  /* nullable */
    gint64 for_s;    /* ALERT_MUTE: the mute ends after so many seconds; 0: it has no end */
    gboolean strict; /* VM_START, VM_ADD, GROUP_SET, GROUP_VMS: refused when it would cost the spare capacity */
    gboolean quorum_device; /* TUNE: the cluster has one */
    HaUpdate *update; /* nullable: UPDATE: what is wanted; left: of which hosts, none: all */
    HaPoolSpec *pool; /* nullable */
    char *setting, *value; /* nullable: CONFIG_SET, CONFIG_UNSET */
    HaPlacement *placement; /* nullable */
    gboolean migrates;      /* RULE_SET: running VMs that violate the rule may be migrated */
} HaRequest;

#define HA_REQUEST_IMAGES_MAX 256u

extern const HaRecord ha_request_record;

HaRequest *ha_request_new(HaRequestKind kind, guint64 id);
void ha_request_free(HaRequest *request);
/** ha_request_drained - which nodes a DRAIN or an UNDRAIN is for, each once. Returns: (transfer full) char*, borrowed. */
GPtrArray *ha_request_drained(const HaRequest *request);
/** ha_request_permit - what a DRAIN permits. Its members are borrowed. */
HaPermit ha_request_permit(const HaRequest *request);
/** ha_request_has_definition - does this kind come with a definition's XML? */
gboolean ha_request_has_definition(HaRequestKind kind);

/* Answers' classes: the CLI's exit codes stand on them (docs/man/hactl.8). */
typedef enum {
    HA_ANSWER_OK,
    HA_ANSWER_UNKNOWN, /* no such node, VM */
    HA_ANSWER_REFUSED, /* understood and not done; text names blocker and remedy */
    HA_ANSWER_NOT_QUORATE,
    HA_ANSWER_NO_PACEMAKER,
    HA_ANSWER_FAILED, /* tried, and the cluster said no */
    HA_ANSWER_FORBIDDEN, /* on the control sockets alone: the user's role does not have it */
} HaAnswer;

typedef struct {
    HaEventKind kind;
    gint64 now_ms;      /* monotonic */
    gint64 now_s;       /* Unix */
    gint64 now_part_ms; /* of the second, 0..999 */
    /* by kind; what is (transfer full) is taken over by the step */
    GPtrArray *members; /* HaMember*, (transfer full) */
    gboolean quorate;
    guint32 left_id;    /* a host that has left corosync; 0: none */
    HaReport *report;   /* (transfer full) */
    HaConfig *config;   /* (transfer full) */
    gboolean returning; /* Pacemaker is running on this host, or starting */
    HaNeeds *needs;     /* (transfer full) */
    HaRequest *request; /* (transfer full) */
    HaNote *note;       /* (transfer full) */
    guint64 effect_id;
    HaOutcome outcome;
    const char *text; /* borrowed, nullable */
} HaEvent;

/* ---- effects ---- */

typedef enum {
    HA_EFFECT_TERM,     /* take term value+1 by compare-and-swap on value */
    HA_EFFECT_CHANGE,   /* changes, one conditional transaction; check_vms: simulate their pins' removal first */
    HA_EFFECT_CLEANUP,  /* crm_resource --cleanup -r vm */
    HA_EFFECT_PROBE,    /* have Pacemaker look for vm, which runs unknown to it: on node; NULL: everywhere */
    HA_EFFECT_REFRESH,  /* vm rests on node: forget its migrations that are over */
    HA_EFFECT_CANCEL,   /* ask node's hactld to stop vm's migration: cancel mark, then virDomainAbortJob */
    HA_EFFECT_UNCANCEL, /* ask node's hactld to remove the cancel mark of vm */
    HA_EFFECT_NOTE,     /* multicast note; no completion */
    HA_EFFECT_ANSWER,   /* request_id, answer, text, warning; no completion */
    HA_EFFECT_OFF,      /* have node's hactld ask vm's guest to shut down: left_ms (ha_guest_off.h) */
    HA_EFFECT_CONFIRM,  /* tell Pacemaker that node is off: stonith_admin --confirm */
    HA_EFFECT_RESUME,   /* have node's hactld let vm's guest go on; it answers request_id; no completion */
    HA_EFFECT_UPDATE,   /* order: what node's hactld is to do for the update of its host */
    HA_EFFECT_FENCE,    /* have node fenced, for the sake of vm (ha_storage_lost.h): stonith_admin --reboot */
} HaEffectKind;

typedef struct {
    gint64 id;      /* HaUpdate.since_s: it is obeyed once */
    gboolean reboot; /* reboot, if the host has not since; else run the command */
    gint64 booted_s; /* with reboot: when it had booted, by its own clock */
    char *command;  /* nullable: the distribution's own update */
} HaUpdateOrder;

typedef struct {
    HaEffectKind kind;
    guint64 id;          /* unique in this core; its HA_EVENT_DONE bears it */
    guint32 timeout_ms;  /* the adapter reports TIMED_OUT after it */
    guint64 term;        /* the condition of every write */
    GPtrArray *changes;  /* HaChange* */
    gboolean check_pins; /* first simulate that no VM would move: pins go, definitions change */
    char *vm, *node;     /* nullable */
    HaNote *note;
    guint64 request_id;
    HaAnswer answer;
    char *text;    /* nullable */
    char *warning; /* nullable: done all the same */
    gint64 left_ms;
    HaUpdateOrder order;
} HaEffect;

void ha_effect_free(HaEffect *effect);

/* ---- the core ---- */

typedef struct HaCore HaCore;

typedef struct {
    guint32 moves_per_node;    /* default 2: migration-limit in the CIB outranks it */
    guint32 moves_per_cluster; /* default 4: hactl-moves-per-cluster in the CIB outranks it */
    guint32 attempts;          /* default 3 */
    guint32 retry_delay_ms;    /* default 10000, doubled each time */
    guint32 cap_mibps;         /* of a migration; 0: no limit */
    guint32 host_mibps;        /* of a host's outgoing migrations together; 0: not set */
    guint32 pause_ms;          /* that a migration may cost; 0: the default */
    gboolean per_node_set, per_cluster_set; /* the admin has chosen that number of moves */
} HaSettings;

void ha_settings_init(HaSettings *settings);

/** ha_core_new - @self: this node's name, copied. */
HaCore *ha_core_new(const HaSettings *settings, const char *self, guint32 self_id);
void ha_core_free(HaCore *core);
/** ha_core_set - other settings from now on. */
void ha_core_set(HaCore *core, const HaSettings *settings);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaCore, ha_core_free)

/**
 * ha_core_step - take one event, run to completion.
 * @event: its (transfer full) members are taken over; the struct itself is the caller's.
 * @effects: HaEffect*, appended in the order in which they are to be carried out.
 */
void ha_core_step(HaCore *core, HaEvent *event, GPtrArray *effects);

/** ha_core_next_deadline - when to send a TICK at the latest. Returns: monotonic ms, G_MAXINT64 for never. */
gint64 ha_core_next_deadline(const HaCore *core);

const HaView *ha_core_view(const HaCore *core);
/** ha_core_leader - Returns: borrowed node name of the leader, NULL when nobody leads. */
const char *ha_core_leader(const HaCore *core);
gboolean ha_core_is_leader(const HaCore *core);
/** ha_core_limits - the limits in force now. */
HaLimits ha_core_limits(const HaCore *core);
/** ha_core_moves_from - how many moves at once may leave @node. More than others where its hardware is failing, unless
 * Pacemaker has a limit of its own; the nodes that take its VMs keep to theirs. @node: nullable. */
guint ha_core_moves_from(const HaCore *core, const HaConfigNode *node);
/** ha_core_notes - the last HA_EVENTS_KEPT notes, HaNote*, ascending id. Borrowed. */
const GPtrArray *ha_core_notes(const HaCore *core);
/**
 * ha_core_recall - what this host's disk still knows, before others tell more: after all hosts were off nobody does.
 * @notes: HaNote*, by time. What a cluster said that was there before this one is passed over, and so is all when the
 * core knows newer ones already. After the first HA_EVENT_CONFIG.
 */
void ha_core_recall(HaCore *core, const GPtrArray *notes);
/** ha_core_newest_note - Returns: the id of the last of them; 0 none. */
guint64 ha_core_newest_note(const HaCore *core);
/** ha_core_capacity - the standing check, a few seconds old. Borrowed, NULL before the first, and when it is off. */
const HaCapacity *ha_core_capacity(const HaCore *core);
/** ha_core_failovers - hosts' losses, ha_failover.h. Borrowed. */
const struct HaFailovers *ha_core_failovers(const HaCore *core);

/* What `hactl status` and progress displays show of one VM's move and one node's drain. */
typedef struct {
    HaMoveState state;
    const char *from, *to; /* borrowed, nullable */
    HaReason reason;
    HaMoveMode mode;
    guint attempts;         /* failed so far */
    gint64 retry_in_ms;     /* 0 when none waits */
    const char *last_error; /* borrowed, nullable */
    HaBlock block;          /* wanted to move, and can't */
    gboolean evacuated;     /* the reason is DRAIN, and the cause is the source's failing hardware */
    HaMoveWait wait;
} HaMoveStatus;

HaMoveStatus ha_core_move(const HaCore *core, const char *vm);
/** ha_core_move_alert - Returns: (transfer full) the alert for which @vm is being evacuated; NULL if it is not. */
char *ha_core_move_alert(const HaCore *core, const char *vm, const HaMoveStatus *status);
HaDrainState ha_core_drain(const HaCore *core, const char *node);

/**
 * ha_core_plan_drain, _return, _migrate - what would be done now, as --dry-run prints it. @permit: nullable. (transfer
 * full)
 */
HaPlan *ha_core_plan_drain(const HaCore *core, const char *node, const HaPermit *permit);
/** ha_core_plan_asked - what an admin's drain would do, whatever else empties the node now. */
HaPlan *ha_core_plan_asked(const HaCore *core, const char *node, const HaPermit *permit);
/** ha_core_plan_drains - the same for several at once. @nodes: char*, known to the CIB. */
HaPlan *ha_core_plan_drains(const HaCore *core, const GPtrArray *nodes, const HaPermit *permit);
HaPlan *ha_core_plan_return(const HaCore *core, const char *node);
/** ha_core_plan_returns - the same for several at once. @nodes: char*, at least one. */
HaPlan *ha_core_plan_returns(const HaCore *core, const GPtrArray *nodes);
/** @copies: disks that one host alone has may go along. @instead: nullable: ha_policy_override's text. */
HaPlan *ha_core_plan_migrate(
    const HaCore *core, const char *vm, const char *to, gboolean copies, const char *instead);
/** ha_core_plan_evacuate - which VMs would leave @node, known to the CIB, if @alert were raised. Its `why` says if the
 * host would not be failing, or if the evacuation would be held. */
HaPlan *ha_core_plan_evacuate(const HaCore *core, const char *node, const HaAlert *alert);
/** ha_core_plan_balance - what `hactl balance` would do now; its `why` has the numbers. */
HaPlan *ha_core_plan_balance(const HaCore *core);
/** ha_core_plan_even_memory - the same for `hactl balance --by memory`. */
HaPlan *ha_core_plan_even_memory(const HaCore *core);
/** ha_core_plan_update - in which order hosts would be updated, and who can't be now. @update: its `left` are known to the CIB.
 * Returns: (transfer full) HaUpdateTurn*. */
GPtrArray *ha_core_plan_update(const HaCore *core, const HaUpdate *update);
/** ha_core_plan_off - which nodes could be off for the next hours (ha_plan_off.h). */
HaPlan *ha_core_plan_off(const HaCore *core);

#endif
