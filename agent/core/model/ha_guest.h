/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_guest - the health state of a VM's guest, derived from the probes that its host runs (ha_probe.h). Pure: the
 * host's hactld supplies the probe results, and the leader's rule decides what to do (ha_guest_ill.h).
 *
 * A guest is unhealthy ("ill") if it has answered since its start, and has then missed as many consecutive probes as
 * its group allows. A guest that has never answered is "silent": it may have no agent, or no such service, and it is
 * not restarted for that. A kernel panic always makes a guest unhealthy.
 *
 * A guest whose agent has closed its channel is probably shutting down. Missed probes then do not count for the
 * duration of the group's shutdown_s.
 */
#ifndef HA_GUEST_H
#define HA_GUEST_H

#include "agent/core/model/ha_group.h"

typedef enum {
    HA_GUEST_UNKNOWN, /* nobody looks, or it is too early */
    HA_GUEST_SILENT,  /* it has not answered since its start */
    HA_GUEST_WELL,
    HA_GUEST_ILL, /* it has answered, and does no longer */
    HA_GUEST_STATES
} HaGuestState;

/* What it misses, of all that it is looked at by. */
typedef enum {
    HA_GUEST_MISSES_ITSELF = 1,  /* its agent, or it has panicked: nobody there hears the power button */
    HA_GUEST_MISSES_NETWORK = 2, /* what is asked over the network */
    /* With ITSELF, what speaks against a hang: */
    HA_GUEST_MISSES_BUT_LIVES = 4, /* another probe answers, it has closed the channel, or it writes to its disks */
    HA_GUEST_MISSES_BUT_WORKS = 8, /* it has closed the channel, and has written to its disks within shutdown_s */
} HaGuestMisses;

const char *ha_guest_state_word(HaGuestState state);

/* What one probe has told. */
typedef struct {
    char *probe;
    gboolean answered; /* since the start */
    guint misses;      /* in a row */
    char *why;         /* nullable: of the last miss */
} HaGuestCheck;

/* What was seen since the agent last answered. */
typedef struct {
    gboolean missed;
    gint64 closed_ms; /* since when the channel is closed; 0: it is open */
    guint64 writes;   /* QEMU's count of write requests at the last look */
    gint64 wrote_ms;  /* when that count last rose; 0 never */
} HaGuestSilence;

typedef struct {
    char *name;       /* first: sorted by it */
    gint64 life;      /* of its QEMU: another number is another start, or another host's */
    gint64 begun_ms;  /* it has run for so long, or was reset then */
    gint64 looked_ms; /* 0 never */
    HaGuestState state;
    gint64 since_ms;   /* it is so; of a state but UNKNOWN */
    GPtrArray *checks; /* HaGuestCheck* */
    HaGuestSilence silence;
} HaGuest;

HaGuest *ha_guest_new(const char *name);
void ha_guest_free(HaGuest *guest);

/** ha_guest_begin - it runs as @life. Returns: TRUE when that is another start than before: what was known is
 * forgotten. */
gboolean ha_guest_begin(HaGuest *guest, gint64 life, gint64 now_ms);
/** ha_guest_reset - it boots anew: the delay counts again. */
void ha_guest_reset(HaGuest *guest, gint64 now_ms);
/** ha_guest_due - is it time for the next look? */
gboolean ha_guest_due(const HaGuest *guest, const HaGroup *group, gint64 now_ms);
/** ha_guest_take - an answer to @probe. @why: nullable, of a miss. */
void ha_guest_take(HaGuest *guest, const char *probe, gboolean answers, const char *why);
/** ha_guest_take_silence - after a miss of the agent. @closed: the guest has closed the channel. @writes: the number of
 * write requests to its disks so far. */
void ha_guest_take_silence(HaGuest *guest, gboolean closed, guint64 writes, gint64 now_ms);
/** ha_guest_judge - after all answers of a look. Returns: TRUE when its state is another one now. */
gboolean ha_guest_judge(HaGuest *guest, const HaGroup *group, gint64 now_ms);
/** ha_guest_misses - Returns: HaGuestMisses, together. */
guint ha_guest_misses(const HaGuest *guest, const HaGroup *group);
/** ha_guest_why - "agent: no answer in 3 s, tcp:80: refused". Returns: (transfer full), NULL when nothing is missed. */
char *ha_guest_why(const HaGuest *guest);

#endif
