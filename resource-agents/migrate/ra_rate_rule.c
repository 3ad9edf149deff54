/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_rate_rule.h"

static guint64 ceiling(const RaRateClaim *claim, gboolean surplus)
{
    return surplus ? claim->most : MIN(claim->wants, claim->most);
}

/* Returns: what remains of @left. */
static guint64 hand_out(const RaRateClaim *claims, guint n, gboolean surplus, guint64 left, guint64 *shares)
{
    for (;;) {
        guint open = 0;

        for (guint i = 0; i < n; i++)
            open += shares[i] < ceiling(&claims[i], surplus);
        if (open == 0 || left == 0)
            return left;
        guint64 each = MAX(left / open, 1);
        for (guint i = 0; i < n; i++) {
            guint64 lacks = ceiling(&claims[i], surplus) - shares[i], part = MIN(each, left);

            shares[i] += MIN(part, lacks);
            left -= MIN(part, lacks);
        }
    }
}

guint64 ra_rate_rule_due(const RaRateClaim *claims, guint n, guint self, guint64 total)
{
    g_assert(self < n);
    guint64 *shares = g_new0(guint64, n);

    hand_out(claims, n, TRUE, hand_out(claims, n, FALSE, total, shares), shares);
    guint64 due = MAX(shares[self], 1);

    g_free(shares);
    return due;
}

guint64 ra_rate_rule_free(const RaRateClaim *claims, guint n, guint self, guint64 total)
{
    for (guint i = 0; i < n; i++)
        total -= i == self ? 0 : MIN(total, claims[i].holds);
    return MAX(total, 1);
}
