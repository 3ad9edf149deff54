/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_note.h"

#include <string.h>

#include "agent/wire/wire_text.h"

/* As many as fit; how many do not is said in their place. @texts: nullable. @bytes: of all lists of an event. */
static char **put_texts(WireArena *arena, const GPtrArray *texts, gsize *bytes, gsize *ret_n)
{
    guint n = 0;
    *ret_n = 0;
    if (!texts || !texts->len)
        return NULL;
    char **put = wire_arena_pointers(arena, texts->len + 1);
    for (; n < texts->len && n < HA_NOTE_CHANGES_MAX - 1; n++) {
        put[n] = wire_arena_prose(arena, texts->pdata[n]);
        *bytes += strlen(put[n]);
        if (*bytes > WIRE_CHANGES_BYTES_MAX)
            break;
    }
    *ret_n = n;
    if (n < texts->len)
        put[(*ret_n)++] = wire_arena_keep(arena, g_strdup_printf("and %u more", texts->len - n));
    return put;
}

static void put_note(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaNote *note = object;
    Hactl__Note *message = out;
    gsize bytes = 0;
    message->changes = put_texts(arena, note->changes, &bytes, &message->n_changes);
    message->kept = put_texts(arena, note->kept, &bytes, &message->n_kept);
    message->staying = put_texts(arena, note->staying, &bytes, &message->n_staying);
    if (note->reason > HA_REASON_BALANCE) { /* the first release refuses it as `reason` */
        message->has_reason = FALSE;
        WIRE_SET(message, newer_reason, note->reason);
    }
}

static gboolean check_note(gconstpointer in, GError **error)
{
    return wire_text_below("newer_reason", ((const Hactl__Note *)in)->newer_reason, HA_REASONS, error);
}

static void read_note(gconstpointer in, gpointer object)
{
    const Hactl__Note *message = in;
    if (message->has_newer_reason)
        ((HaNote *)object)->reason = (HaReason)message->newer_reason;
    ha_note_upgrade(object);
}

WireType wire_note = {
    "note", &ha_note_record, &hactl__note__descriptor, .put = put_note, .check = check_note, .read = read_note};
