/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_note_json - encode and decode an event as a line of JSON (docs/schema/event.json), for notification programs and
 * for the history file.
 */
#ifndef IO_NOTE_JSON_H
#define IO_NOTE_JSON_H

#include "agent/core/model/ha_note.h"

#include <json-glib/json-glib.h>

/** io_note_json_add - add @note as an object. @with_reason: else its reason is null. */
void io_note_json_add(JsonBuilder *json, const HaNote *note, gboolean with_reason, const char *sentence);

/** io_note_json - for notifiers and the journal. Returns: (transfer full) one line, without its end. */
char *io_note_json(const HaNote *note);

/** io_note_json_short - for the file: begins with id and time, and leaves out what is not there. Returns: as above. */
char *io_note_json_short(const HaNote *note);

/** io_note_json_read - either of them. Returns: (transfer full); NULL when it is no event, or of a kind that is not
 * known here. */
HaNote *io_note_json_read(const char *line, gsize len);

#endif
