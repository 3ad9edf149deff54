/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_note_query - a filter that selects events (HaNote) by time, subject and kind. */
#ifndef HA_NOTE_QUERY_H
#define HA_NOTE_QUERY_H

#include "agent/core/model/ha_note.h"

typedef struct {
    gint64 since_s, until_s; /* Unix, both included; 0: open */
    GPtrArray *names;        /* nullable: char*: VMs, hosts, groups; none: whatever it is about */
    gboolean failovers;      /* only what failovers are made of (ha_note_is_failover) */
    gboolean changes;        /* only what says what an admin changed */
    gboolean moves;          /* only how moves ended (ha_note_is_move_end) */
    gboolean updates;        /* only what updates of the hosts alone tell (ha_note_is_update) */
    guint32 lines;           /* the newest so many; 0: HA_EVENTS_KEPT */
} HaNoteQuery;

void ha_note_query_clear(HaNoteQuery *query);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaNoteQuery, ha_note_query_clear)

/** ha_note_query_time - is it of the time that is asked for? */
gboolean ha_note_query_time(const HaNoteQuery *query, gint64 time_s);
/** ha_note_query_matches - that, and all the rest but `lines`. */
gboolean ha_note_query_matches(const HaNoteQuery *query, const HaNote *note);

/** ha_note_is_about - does it tell of this VM, host or group? */
gboolean ha_note_is_about(const HaNote *note, const char *name);
/** ha_note_is_move_end - does this kind of event tell how a move ended? */
gboolean ha_note_is_move_end(HaNoteKind kind);
/** ha_note_is_failover - is this kind of event part of a failover's record? */
gboolean ha_note_is_failover(HaNoteKind kind);

#endif
