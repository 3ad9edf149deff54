/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_pool_news - raise events when a host loses access to a storage pool, and when it regains it. */
#ifndef HA_POOL_NEWS_H
#define HA_POOL_NEWS_H

#include "agent/core/ha_core.h"

/**
 * ha_pool_news_watch - compare @node's report with its last one. A pool that it never reached makes no event.
 * @effects: NULL on a core that does not lead.
 */
void ha_pool_news_watch(HaCore *core, const char *node, GPtrArray *effects);

#endif
