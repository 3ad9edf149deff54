/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_note - what happened, for `hactl events` and for every core's memory.
 */
#ifndef HA_NOTE_H
#define HA_NOTE_H

#include "agent/core/model/ha_transfer.h"
#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_field.h"
#include "agent/core/util/ha_wording.h"

typedef enum {
    HA_NOTE_LEADER,      /* node leads, term in value */
    HA_NOTE_DRAIN_BEGUN, /* node, text = who */
    HA_NOTE_DRAIN_DONE,
    HA_NOTE_DRAIN_PARTIAL, /* text = what stays and why */
    HA_NOTE_DRAIN_CANCELLED,
    HA_NOTE_RETURN_BEGUN,
    HA_NOTE_RETURN_DONE, /* text = the VMs that stay away; value = how many left the host too, but have another home */
    HA_NOTE_MOVE_BEGUN,  /* vm, from, to, reason */
    HA_NOTE_MOVE_LANDED, /* value = ms from pin to landing; see also ha_note_is_unconfirmed */
    HA_NOTE_MOVE_FAILED, /* text = libvirt's reason; counts as an attempt */
    HA_NOTE_MOVE_LOST,
    HA_NOTE_MOVE_CANCELLED,
    HA_NOTE_VM_ADDED,
    HA_NOTE_VM_REMOVED,
    HA_NOTE_VM_STATE, /* text = old -> new, with node */
    HA_NOTE_NODE_STATE,
    HA_NOTE_ALARM,      /* text: an invariant in danger, e.g. two copies */
    HA_NOTE_TUNED,      /* text = what was set */
    HA_NOTE_VM_DEFINED, /* vm, text = what changed and who asked */
    HA_NOTE_FENCING,    /* node, nullable; text: what became of its fencing */
    HA_NOTE_GROUP,      /* text: which group, what became of it, by whom */
    HA_NOTE_BALANCE,    /* value = moves; text = why, the numbers, and who */
    /* a host's loss (ha_failover.h): node = the lost host, at_ms = when, value = ms since it was last heard */
    HA_NOTE_FAILOVER_BEGUN,   /* declared lost; text = its VMs, space separated, as far as they fit */
    HA_NOTE_NODE_FENCED,      /* fenced, or confirmed to be off by an admin */
    HA_NOTE_VM_RECOVERED,     /* vm runs again on `to` */
    HA_NOTE_VM_UNPLACED,      /* vm does not run; text = why */
    HA_NOTE_FAILOVER_DONE,    /* text = the timeline */
    HA_NOTE_FAILOVER_PARTIAL, /* some VM does not run; text = the timeline */
    HA_NOTE_FAILOVER_VOID,    /* the host came back without being fenced */
    HA_NOTE_APPLIED,          /* value = changes, text = who asked */
    HA_NOTE_CAPACITY,    /* text = what the loss of hosts would leave down, value = how many VMs; 0: all find a place */
    HA_NOTE_VM_PARKED,   /* vm, node: it is stopped with that node's drain */
    HA_NOTE_VM_UNPARKED, /* vm, node: and started again */
    HA_NOTE_LEAVING,     /* node: it is being shut down, its VMs leave */
    HA_NOTE_ALERT,       /* node; text = what warns of its hardware, or what became of that */
    HA_NOTE_GRADE,       /* node; text = old -> new */
    /* a host whose hardware is failing (ha_evacuate.h) */
    HA_NOTE_EVACUATION_BEGUN,
    HA_NOTE_EVACUATION_DONE,    /* text, nullable = the VMs that an evacuation does not move */
    HA_NOTE_EVACUATION_PARTIAL, /* text = what stays and why */
    HA_NOTE_EVACUATION_HELD,    /* text = why nothing is moved */
    HA_NOTE_PLAN_OFF,           /* text = which nodes could be off, with numbers (ha_plan_off.h) */
    /* hactl update (ha_update_run.h) */
    HA_NOTE_UPDATE_BEGUN,     /* text = who, and what was asked for */
    HA_NOTE_UPDATE_STEP,      /* node, nullable; text = what it is at, or what it waits for */
    HA_NOTE_UPDATE_INSTALLED, /* node; value = ms that took, changes = packages, text = in short */
    HA_NOTE_UPDATE_HOST_DONE, /* node; value = ms from its drain to its last VM's return */
    HA_NOTE_UPDATE_HALTED,    /* node, nullable; text = why, and what to do */
    HA_NOTE_UPDATE_DONE,      /* value = hosts, text = in short, kept = the hosts that a stop has left out */
    HA_NOTE_DISARMED,           /* text = by whom, for how long, why (ha_disarmed.h) */
    HA_NOTE_ARMED,              /* text = by whom, or that its time was over */
    HA_NOTE_GUEST,              /* vm, node; text: how its guest is; value: HaGuestState (ha_guest_ill.h) */
    HA_NOTE_SHUTDOWN,           /* vm, nullable; text: how far `hactl shutdown` is (ha_shutdown_run.h) */
    HA_NOTE_VM_CHANGED,         /* vm; text: what a command has changed (a disk, a snapshot, the name), and who asked */
    HA_NOTE_POOL,               /* text: which named pool was added or removed, and by whom */
    HA_NOTES
} HaNoteKind;

typedef struct {
    guint64 id; /* given by the leader: term * 2^32 + counter; ascending */
    HaNoteKind kind;
    gint64 time_s;               /* Unix, when it was said */
    gint64 at_ms;                /* Unix ms, when it was so; 0 where nothing measures it */
    char *vm, *node, *from, *to; /* nullable */
    char *text;                  /* nullable */
    guint64 value;
    HaReason reason;
    HaMoveMode mode; /* of a move; leaders before 1.0.1 do not say that it is a restart */
    char *others; /* nullable; MOVE_BEGUN: what the other nodes were to the VM (ha_candidates_others) */
    GPtrArray *changes; /* nullable; char*: what an admin changed, one thing each: "groups.web: tier 3 -> 2" */
    GPtrArray *kept;    /* nullable; char*; UPDATE_INSTALLED: packages that were left as they were: "libc6: 1.0 -> 1.1" */
    char *alert; /* nullable; an evacuation and its moves: the alert that causes it (ha_alert_label). DRAIN_CANCELLED:
                    the alert that keeps the host out of service */
    char *revision;     /* nullable; APPLIED: of the manifest */
    HaTransfer *transfer; /* nullable; MOVE_LANDED, FAILED: what it took; BEGUN: what is expected */
    gboolean stop_requested; /* VM_STATE: hactl has requested a stop or a restart */
    gboolean vm_down;        /* MOVE_FAILED: the VM runs on neither host */
    GPtrArray *staying;      /* nullable; char*; DRAIN_PARTIAL: the VMs that stay */
    char *problem;           /* nullable; NODE_STATE: the ID of the problem that it reports */
    gboolean moves_on;       /* MOVE_LANDED: Pacemaker will move the VM away from `to` */
    char *moves_on_to;       /* nullable; with moves_on: where to, if a location constraint is the cause */
    char *constraint;        /* nullable; with moves_on_to: the ID of that constraint */
    gboolean failback;       /* a move with the reason BALANCE: it returns the VM to a preferred host */
    guint64 repeated_to;     /* of a note that is repeated to a newcomer: the id of the last one that follows; else 0 */
    guint64 age_ms;          /* FAILOVER_BEGUN: how long before it was sent the host last responded; 0 unknown */
} HaNote;

/** ha_note_term - the term of the leader that gave a note this @id. */
static inline guint64 ha_note_term(guint64 id)
{
    return id >> 32;
}

#define HA_NOTE_CHANGES_MAX 1000u /* on the wire, of each list */

extern const HaRecord ha_note_record;

HaNote *ha_note_new(HaNoteKind kind);
void ha_note_free(HaNote *note);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaNote, ha_note_free)
HaNote *ha_note_copy(const HaNote *note);
/** ha_note_upgrade - for decoders: fill in the fields that an event of an older version has only in its text. */
void ha_note_upgrade(HaNote *note);
const char *ha_note_word(HaNoteKind kind);
/** ha_note_kind - Returns: FALSE when @word is no event's. */
gboolean ha_note_kind(const char *word, HaNoteKind *ret_kind);
/** ha_note_weight - how much an admin should care: 0 all is well, 3 VMs are down or in danger. */
guint ha_note_weight(const HaNote *note);
/** ha_note_join - parts of a change on one line; what would make it long is only counted. @parts: char*. Returns: (transfer
 * full). */
char *ha_note_join(const GPtrArray *parts);
/** ha_note_changed - one more change. @text: (transfer full). */
void ha_note_changed(HaNote *note, const char *subject, char *text);
/** ha_note_cancel_reason - the text of a MOVE_CANCELLED as it is shown. Returns: borrowed, nullable. */
const char *ha_note_cancel_reason(const HaNote *note);
/** ha_note_reason_text - a move's reason for people: "hardware" for an evacuation, whose reason in JSON is "drain",
 * and "failback", whose reason is "balance". @alert (nullable), @failback: as in HaNote. Returns: static. */
const char *ha_note_reason_text(HaReason reason, const char *alert, gboolean failback);
/** ha_note_move_noun - what a move is called: "migration" or "restart". Returns: static. */
const char *ha_note_move_noun(HaMoveMode mode);
/** ha_note_is_unconfirmed - does @note say that a VM is on the target of its live migration, without knowing whether it
 * has migrated or was booted there? Such an event has a text, and no duration. */
gboolean ha_note_is_unconfirmed(const HaNote *note);
/** ha_note_moves_on_text - why the VM will not stay. Returns: (transfer full); NULL if @note does not say that. */
char *ha_note_moves_on_text(const HaNote *note);

/** ha_note_sentence - one line for an admin, without the time. Returns: (transfer full). */
char *ha_note_sentence(const HaNote *note);

#endif
