/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_kmsg_rules - the table of kernel log messages that indicate hardware faults.
 *
 * tests/unit/health/kernel-words.txt has the kernel's own format strings for them, with the releases that have each.
 */
#ifndef HR_KMSG_RULES_H
#define HR_KMSG_RULES_H

#include "agent/core/model/ha_health.h"

typedef struct {
    /* Groups: "part": which part; "n": how many; "disk": the disk that it is about, where that is not the part. */
    const char *regex;
    HaHealthKind kind;
    HaHealthKind clears; /* what of the same part is over; HA_HEALTH_FINE: nothing */
    gboolean by_path;    /* on a member of a multipath device it tells of the path */
} HrKmsgRule;

/** hr_kmsg_rules - Static. @ret_n: its length. */
const HrKmsgRule *hr_kmsg_rules(guint *ret_n);
/** hr_kmsg_rule_match - does @message match rule @i? @ret_match: (transfer full). */
gboolean hr_kmsg_rule_match(guint i, const char *message, GMatchInfo **ret_match);
/** hr_kmsg_tells - some rule matches @message. */
gboolean hr_kmsg_tells(const char *message);
/** hr_kmsg_places - it says which disk is a medium that comes and goes. Later messages on that disk are judged by it.
 */
gboolean hr_kmsg_places(const char *message);

#endif
