/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_record_json - encode and decode a record as JSON, using its field table (ha_field.h). Only fields with a
 * description are included. */
#ifndef IO_RECORD_JSON_H
#define IO_RECORD_JSON_H

#include "agent/core/util/ha_field.h"

#include <json-glib/json-glib.h>

/**
 * io_record_json_members - add the record's members to an open object. A key that the object has keeps its place.
 * @object: nullable: nothing is known.
 * @whole: print what is unknown as null; else leave that out, and also numbers that are 0.
 */
void io_record_json_members(JsonBuilder *json, const HaRecord *record, gconstpointer object, gboolean whole);
/** io_record_json - the same as an object of its own: in an open array, or after a member's name. */
void io_record_json(JsonBuilder *json, const HaRecord *record, gconstpointer object, gboolean whole);

/** io_record_json_read - the inverse. A value of the wrong type counts as absent. Returns: (transfer full). */
gpointer io_record_json_read(const HaRecord *record, JsonObject *members);

#endif
