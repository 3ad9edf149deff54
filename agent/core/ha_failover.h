/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_failover - the timeline of a host's loss: last heard, declared lost, fenced, each of its VMs running again.
 *
 * Every core keeps the same records: it observes them in its own view (ha_host_lost.c), and the leader's notes
 * outrank what it saw. So whoever leads next goes on where the dead leader stopped. A program that has only the notes
 * (`hactl failover`) folds the same records out of them.
 *
 * Times are Unix ms of the observer's clock. `heard_ms` is when the host's last report came: it died at most a report's
 * period (2 s) later. The other times are when the leader saw it: some tens of ms after the fact.
 */
#ifndef HA_FAILOVER_H
#define HA_FAILOVER_H

#include "agent/core/ha_core.h"
#include "agent/core/history/ha_note_query.h"

#define HA_FAILOVERS_KEPT 32u

typedef enum {
    HA_FAILOVER_LOST,       /* declared lost and not fenced yet: nothing of it may be started */
    HA_FAILOVER_RECOVERING, /* it is off for certain, and its VMs are being started elsewhere */
    HA_FAILOVER_DONE,       /* every VM that was wanted runs again */
    HA_FAILOVER_PARTIAL,    /* some VM found no place, or did not start; each is named with the reason */
    HA_FAILOVER_VOID,       /* the host came back without being fenced or rebooting */
    HA_FAILOVER_STATES
} HaFailoverState;

const char *ha_failover_state_word(HaFailoverState state);

/* A VM that ran on the lost host. */
typedef struct {
    char *vm;
    char *to;            /* nullable: where it runs again */
    gint64 recovered_ms; /* 0 not yet */
    char *why;           /* nullable: why it does not run */
    gboolean unwanted;   /* stopped or removed by an admin meanwhile */
    gboolean told;       /* the recovery was said */
} HaFailoverVm;

typedef struct {
    char *node;
    guint64 id; /* of its note FAILOVER_BEGUN; 0 while it is a suspicion of this core alone */
    HaFailoverState state;
    gint64 heard_ms, declared_ms;
    gint64 fenced_ms; /* 0 not yet, or the cluster has no fencing */
    gint64 ended_ms;  /* 0 not yet */
    GPtrArray *vms;   /* HaFailoverVm*, ascending name */
    char *heartbeat;  /* nullable: what its heartbeat on storage told until it was fenced (ha_beat_record) */
    /* the observer's own */
    gboolean confirmed;   /* Pacemaker says so too */
    gboolean fenced_told; /* the fencing was said */
    gboolean lives;       /* it was seen to write to storage */
    gboolean lives_told;
    gboolean still_unclean;  /* this host's CIB has shown it as unclean ever since the loss */
    gboolean rebooted;       /* the host is back, and has booted since it was lost */
    gboolean rejoined;       /* it has been online since that boot, so it can be lost again */
    gint64 heard_again_ms;   /* when its last report came, if it has left the group again; 0 not */
    gint64 booted_again_s;   /* the boot time in that report */
    gint64 booted_s;         /* when it had booted before it was lost, by its own clock; 0 unknown */
    gint64 online_since_ms;  /* monotonic: it is online again, and has not reported yet; 0 not */
    gint64 unclean_since_ms; /* monotonic; 0 not */
    gint64 offline_ms;       /* when Pacemaker was first seen to have it offline: corosync may learn it later; 0 not */
    gint64 quiet_since_ms;   /* monotonic: nothing is being started, since; 0 not */
} HaFailover;

typedef struct HaFailovers HaFailovers;

HaFailovers *ha_failovers_new(void);
/** ha_failovers_keep - so many, rather than HA_FAILOVERS_KEPT. */
void ha_failovers_keep(HaFailovers *failovers, guint max);
void ha_failovers_free(HaFailovers *failovers);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaFailovers, ha_failovers_free)

/** ha_failovers_learn - take a note in; any kind, ascending ids. What it says outranks what was observed. */
void ha_failovers_learn(HaFailovers *failovers, const HaNote *note);

/** ha_failovers_follow_clock - keep the durations of unfinished records right when the clock is set.
 * @clock_ms: Unix time less monotonic time. */
void ha_failovers_follow_clock(HaFailovers *failovers, gint64 clock_ms);

/** ha_failovers_hear - learn @note, just received, and convert the record that it begins to this host's clock.
 * That takes HaNote.age_ms, which hosts before 1.1 do not send. */
void ha_failovers_hear(HaFailovers *failovers, const HaNote *note, gint64 now_unix_ms);

/** ha_failovers_age_ms - HaNote.age_ms for repeating @note. */
guint64 ha_failovers_age_ms(const HaFailovers *failovers, const HaNote *note, gint64 now_unix_ms);

/** ha_failovers_list - HaFailover*, in the order in which they began; at most HA_FAILOVERS_KEPT unless told otherwise. Those with id 0 are
 * suspicions, not to be shown. Borrowed. */
const GPtrArray *ha_failovers_list(const HaFailovers *failovers);

/** ha_failovers_newest - the last record of @node. Returns: borrowed, NULL for none. */
HaFailover *ha_failovers_newest(const HaFailovers *failovers, const char *node);

/** ha_failovers_open - the record of @node that has no end yet. Returns: borrowed, NULL for none. */
HaFailover *ha_failovers_open(const HaFailovers *failovers, const char *node);

/** ha_failovers_overtaken - the announced record of @node that has no end yet, although the host has been lost again
 * since. Returns: borrowed, NULL for none. */
HaFailover *ha_failovers_overtaken(const HaFailovers *failovers, const char *node);

/** ha_failovers_suspect - a record without an id. Returns: borrowed. */
HaFailover *ha_failovers_suspect(HaFailovers *failovers, const char *node, gint64 heard_ms, gint64 declared_ms);

/** ha_failovers_drop - a suspicion that came to nothing. @failover: freed. */
void ha_failovers_drop(HaFailovers *failovers, HaFailover *failover);

/** ha_failover_vm - the record's entry for @vm, made when missing. Returns: borrowed. */
HaFailoverVm *ha_failover_vm(HaFailover *failover, const char *vm);

/** ha_failover_has_vms_down - the host is off, and a VM that is still wanted does not run again yet. */
gboolean ha_failover_has_vms_down(const HaFailover *failover);

/** ha_failover_vm_word - "recovered", "unplaced", "unwanted", "waiting"; "stayed" when the host came back. */
const char *ha_failover_vm_word(const HaFailover *failover, const HaFailoverVm *vm);

#endif
