/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_rate_rule - how the outgoing migrations of a host divide its bandwidth limit. Pure. All numbers are MiB/s. */
#pragma once

#include <glib.h>

/** Also the content of a claim's file (ra_rate.h). */
typedef struct {
    guint64 wants; /* what it has use for; G_MAXUINT64: any amount */
    guint64 most;  /* what it takes of a surplus; likewise */
    guint64 holds; /* what its QEMU may be sending */
} RaRateClaim;

/**
 * ra_rate_rule_due - the share of @claims[@self], of @n claims that every asker has in the same order.
 *
 * All get the same, but none more than it wants. If something is left then, all get the same part of that, up to their
 * most. The shares add up to at most @total, unless there are more claims than that.
 * Returns: at least 1.
 */
guint64 ra_rate_rule_due(const RaRateClaim *claims, guint n, guint self, guint64 total);

/** ra_rate_rule_free - what the others do not hold. Returns: at least 1. */
guint64 ra_rate_rule_free(const RaRateClaim *claims, guint n, guint self, guint64 total);
