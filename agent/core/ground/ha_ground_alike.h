/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_alike - hosts usually mount a file system alike, so those that report the same fact share one finding. */
#pragma once

#include "agent/core/ground/ha_ground.h"

/** ha_ground_reports_alike - does @report (nullable) have a fact that equals @fact? */
gboolean ha_ground_reports_alike(const HaReport *report, const HaFact *fact);

/** ha_ground_hosts_of - Returns: (transfer full) the hosts that report @fact; NULL unless @first is the first. */
char *ha_ground_hosts_of(const HaView *view, const HaFact *fact, const HaReport *first);
