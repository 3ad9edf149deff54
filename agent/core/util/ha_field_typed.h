/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_field_typed - the settings of a group, a migration policy or a grading as admins type them, in a manifest or in
 * `hactl group set`. The spellings are those of ha_typed.h. Pure.
 */
#ifndef HA_FIELD_TYPED_H
#define HA_FIELD_TYPED_H

#include "agent/core/util/ha_field.h"

/**
 * ha_field_typed_set - set a NUMBER, YES_NO or WORD of @object from @text.
 *
 * A number may have a unit if its key ends in one: "5m" for shutdown_s. A word may be in any letter case, and "off" or
 * "no" also stands for the words "none" and "never".
 * Returns: FALSE, and changes nothing, if @text is invalid or out of range.
 */
gboolean ha_field_typed_set(const HaField *field, gpointer object, const char *text);

/** ha_field_typed_form - what such a field accepts: "a number from 1 to 5". Returns: (transfer full). */
char *ha_field_typed_form(const HaField *field);

/** ha_field_typed_fold - put those letters of a name into lower case whose case has no meaning: all of a site's, and
 * the kind of a probe. */
void ha_field_typed_fold(HaFieldCheck check, char *name);

#endif
