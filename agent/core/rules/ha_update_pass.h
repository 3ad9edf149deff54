/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update_pass - the state and functions for one pass of the rule `update` over a rolling update, shared by the
 * rule's files (ha_update_next.h, ha_update_step.h).
 */
#ifndef HA_UPDATE_PASS_H
#define HA_UPDATE_PASS_H

#include "agent/core/rules/ha_update_run.h"

#define HA_UPDATE_LOOK_MS 5000
#define HA_UPDATE_BLOCKED_MS 600000  /* nothing can go on for so long: it stands still */
#define HA_UPDATE_STORAGE_MS 7200000 /* the same while the storage recovers */

/* What this leader remembers; the next one does without. */
typedef struct {
    char *name;
    gint64 looked_ms;        /* for the next host; 0 never */
    gint64 blocked_since_ms; /* 0 not */
    gint64 storage_since_ms; /* the storage cannot spare the host; 0 it can */
    gint64 unspared_s;       /* when the reboot last waited for the quorum, in Unix time; 0 never */
    char *said;              /* nullable: what it waits for, as it was told last */
    gint64 ordered_ms;       /* the host was last told; 0 not in this step */
    guint fenced;            /* how often its device was told */
    gint64 sound_since_ms;   /* 0 not */
    gint64 silent_since_ms;  /* the host says nothing of its update; 0 it does */
    gint64 step_s;           /* which step these are of */
} HaUpdateProgress;

typedef struct {
    HaCore *core;
    GPtrArray *effects;
    HaUpdate *update; /* changed, then saved */
    HaUpdateProgress *mark;
} HaUpdatePass;

/** ha_update_pass_save - write the run as it is now, with all else that belongs to it. @changes, @note, @other:
 * (transfer full), nullable. */
void ha_update_pass_save(const HaUpdatePass *pass, GPtrArray *changes, HaNote *note, HaNote *other);
/** ha_update_pass_enter - the host's next step; to be saved. */
void ha_update_pass_enter(const HaUpdatePass *pass, HaUpdateStep step);
/** ha_update_pass_halt - the run stands still; saved. @why: (transfer full). */
void ha_update_pass_halt(const HaUpdatePass *pass, char *why);
/** ha_update_pass_wait - told when it is news. @text: (transfer full). */
void ha_update_pass_wait(const HaUpdatePass *pass, char *text);
/** ha_update_pass_blocked - the same, and the run stands still when that lasts. @text: (transfer full). */
void ha_update_pass_blocked(const HaUpdatePass *pass, char *text);
/** ha_update_pass_await_storage - the same for the storage, which gets longer. @text: (transfer full). */
void ha_update_pass_await_storage(const HaUpdatePass *pass, char *text);
/** ha_update_pass_lasts_s - how long the step has lasted. */
gint64 ha_update_pass_lasts_s(const HaUpdatePass *pass);
/** ha_update_pass_go_on - no host is worked on: save that, or the end. @note: (transfer full), nullable. */
void ha_update_pass_go_on(HaUpdatePass *pass, HaNote *note);

#endif
