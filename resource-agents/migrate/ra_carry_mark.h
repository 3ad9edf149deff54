/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_carry_mark - this host's marker files for storage migrations (ra_carry_rule.h): DIR/ID:MARK:NODE.
 *
 * The source's marker holds the record of the migration (ra_carry_files.h). On the target, the source can create only
 * empty files, through libvirt: the marker, and one more for each image that it creates.
 */
#pragma once

#include "resource-agents/common/ra_env.h"
#include "resource-agents/migrate/ra_carry_rule.h"

/** ra_carry_mark_path - @node: the other host's name. Returns: (transfer full). */
char *ra_carry_mark_path(const RaEnv *env, RaCarryMark mark, const char *node);

/** ra_carry_mark_there - what @node notes of this host. One outside the cluster has no place for it but beside @image.
 * Returns: (transfer full). */
char *ra_carry_mark_there(const RaEnv *env, RaCarryMark mark, const char *node, const char *image);

/** ra_carry_mark_find - the first one here, in RaCarryMark's order: at most one of them still matters, and STAYS comes
 * last. Returns: (transfer full) the other host; NULL: there is none. */
char *ra_carry_mark_find(const RaEnv *env, RaCarryMark *ret_mark);

/** ra_carry_mark_put - it outlives a power cut. @record: its content. */
gboolean ra_carry_mark_put(const RaEnv *env, RaCarryMark mark, const char *node, const char *record, GError **error);

/** ra_carry_mark_change - one mark becomes another, with its record, and is new again. Works on a full disk. */
gboolean ra_carry_mark_change(const RaEnv *env, RaCarryMark before, RaCarryMark now, const char *node, GError **error);

/** ra_carry_mark_read - Returns: (transfer full) its content; "" if it has none, as those of earlier versions. */
char *ra_carry_mark_read(const RaEnv *env, RaCarryMark mark, const char *node);

/** ra_carry_mark_image - the file on a target that says: hactl made @image. Returns: (transfer full) its path. */
char *ra_carry_mark_image(const RaEnv *env, const char *image);
/** ra_carry_mark_drop_images - remove all of these here. Returns: how many there were. */
guint ra_carry_mark_drop_images(const RaEnv *env);

/** ra_carry_mark_awake - the file on a target that a reboot removes. Returns: (transfer full) its path. */
char *ra_carry_mark_awake(const RaEnv *env);

/** ra_carry_mark_drop - one that isn't there is a success. */
void ra_carry_mark_drop(const RaEnv *env, RaCarryMark mark, const char *node);

/** ra_carry_mark_age_s - how long it has been there. */
gint64 ra_carry_mark_age_s(const RaEnv *env, RaCarryMark mark, const char *node);
