/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_known - the record of which storage belongs at each path, as the cluster's hosts have agreed. hactld writes
 * it and the resource agent reads it, so that the agent can detect a missing mount on its own. Pure.
 */
#ifndef HA_POOL_KNOWN_H
#define HA_POOL_KNOWN_H

#include "agent/core/model/ha_report.h"

/** ha_pool_known_add - one line more. @right: as of ha_pool_fault_right. */
void ha_pool_known_add(GString *text, const HaReportStorage *right);

/** ha_pool_known_keep - the line of @key once more, as it stands in @before: of a directory, or of a device
 * (ha_device.h). Nothing when there is none. */
void ha_pool_known_keep(GString *text, const char *before, const char *key);

/**
 * ha_pool_known_find - the line of @key.
 * @ret_right: its inode, born_s and total_bytes are set, and shared; nothing else is touched.
 * Returns: FALSE when there is none that can be read.
 */
gboolean ha_pool_known_find(const char *text, const char *key, HaReportStorage *ret_right);

/** ha_pool_known_index - split @text once, for callers that ask about many keys. Returns: (transfer full) key -> its
 * lines, which can be passed wherever the whole text can. */
GHashTable *ha_pool_known_index(const char *text);
/** ha_pool_known_lines - look @key up in such an index. Returns: borrowed; "" when there is no line. */
const char *ha_pool_known_lines(GHashTable *index, const char *key);

/** ha_pool_is_path - is @key a directory or a block device? There can be one for each disk of each VM. */
gboolean ha_pool_is_path(const char *key);

#endif
