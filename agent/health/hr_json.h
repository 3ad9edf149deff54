/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_json - parse JSON, and read members that may be missing or have a different type than the format specifies.
 */
#ifndef HR_JSON_H
#define HR_JSON_H

#include <json-glib/json-glib.h>

#define HR_JSON_DEPTH_MAX 64u /* json-glib's parser calls itself for each level, until the stack is full */

/** hr_json_length - the bytes of the object or array that @text begins with. Returns: 0 when none does, when it is cut
 * off or nested too deeply. */
gsize hr_json_length(const char *text);
/** hr_json_parse - one object or array, with blanks around it. Returns: (transfer full) NULL when @text is no such. */
JsonNode *hr_json_parse(const char *text);
/* Each: NULL or the default when the member is missing or of another type. @object: nullable. */
JsonObject *hr_json_object(JsonObject *object, const char *member);
JsonArray *hr_json_array(JsonObject *object, const char *member);
const char *hr_json_text(JsonObject *object, const char *member);
double hr_json_number(JsonObject *object, const char *member, double missing);
/** hr_json_count - a number that counts: 0 when it is missing or negative. */
guint64 hr_json_count(JsonObject *object, const char *member);
/** hr_json_is - the member is there and is the boolean @value. */
gboolean hr_json_is(JsonObject *object, const char *member, gboolean value);
/** hr_json_item - Returns: NULL when the item is no object. */
JsonObject *hr_json_item(JsonArray *array, guint i);

#endif
