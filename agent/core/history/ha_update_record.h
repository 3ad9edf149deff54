/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_update_record - the history of host updates, reconstructed from their events. It is not stored anywhere else. */
#ifndef HA_UPDATE_RECORD_H
#define HA_UPDATE_RECORD_H

#include "agent/core/model/ha_note.h"

/* The worst of one VM's moves while a host was updated. */
typedef struct {
    char *vm;
    gboolean known; /* its pause was measured */
    guint32 pause_ms;
} HaUpdatePause;

typedef struct {
    char *node;
    gint64 begun_s, ended_s;   /* Unix; ended_s 0: it has not ended */
    gint64 empty_ms;           /* without its VMs; 0 not known */
    guint64 install_ms;        /* the update itself */
    char *installed;           /* nullable: in short */
    char *halted;              /* nullable: why it stood still last; it may have gone on since */
    const GPtrArray *packages; /* nullable, borrowed from the events: char* */
    const GPtrArray *kept;     /* likewise: those that were left as they were */
    GPtrArray *pauses;         /* HaUpdatePause*, the worst first */
    gint64 emptied_s;          /* what empty_ms is reckoned from */
} HaUpdatedHost;

typedef struct {
    gint64 id;        /* Unix time of its beginning */
    gint64 ended_s;   /* 0: it is under way */
    char *text;       /* who, and what was asked for */
    char *end;        /* nullable: how it ended */
    gboolean halted;  /* it stands still, as far as these events tell */
    GPtrArray *hosts; /* HaUpdatedHost*, in their order */
} HaUpdateRecord;

/** ha_note_is_update - is this kind of event told by updates of the hosts alone? */
gboolean ha_note_is_update(HaNoteKind kind);

/** ha_update_records - @notes: HaNote*, by time, of any kind; borrowed for as long as the result lives. Hosts have
 * their VMs' pauses, and how long they were empty, only where the events of drains and moves are among them. Returns:
 * (transfer full) HaUpdateRecord*. */
GPtrArray *ha_update_records(const GPtrArray *notes);

#endif
