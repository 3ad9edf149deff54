/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_fence_used - which device fenced a host. A fencing succeeds if any of its levels does, so that alone proves
 * nothing about the first device. Pure.
 */
#ifndef HA_FENCE_USED_H
#define HA_FENCE_USED_H

#include "agent/core/model/ha_view.h"

/* A fact of the host that ran the device. Subject: "NODE DEVICE"; text: HA_FENCE_USED_OK or "failed"; value: when, by
 * that host's Unix time. Older versions do not report it. */
#define HA_FENCE_USED "fence-used"
#define HA_FENCE_USED_OK "ok"

HaFact *ha_fence_used_fact(const char *node, const char *device, gboolean ok, gint64 time_s);

/**
 * ha_fence_used_names - the devices that have fenced @node, or with !@ok those that were tried and never did. The
 * watchdog is none of them, and fence_kdump, which succeeds only after a panic, does not count as failed.
 * @facts: of all hosts, for one fencing. Returns: (transfer full) "pdu-a and pdu-b"; NULL for none.
 */
char *ha_fence_used_names(const HaConfig *config, const GPtrArray *facts, const char *node, gboolean ok);

/** ha_fence_used_failed - the same with !ok, by what the hosts report of the last @age_s seconds. */
char *ha_fence_used_failed(const HaView *view, const char *node, gint64 age_s);

/** ha_fence_used_succeeded - does a host report that a device has reset or powered off @node in that time? */
gboolean ha_fence_used_succeeded(const HaView *view, const char *node, gint64 age_s);

#endif
