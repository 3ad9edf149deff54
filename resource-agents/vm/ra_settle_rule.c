/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_settle_rule.h"

static MigSide side_of(RaGuardAnswer answer)
{
    switch (answer) {
    case RA_GUARD_HAS_IT:
        return MIG_SIDE_RUNNING;
    case RA_GUARD_ARRIVING:
        return MIG_SIDE_ARRIVING;
    case RA_GUARD_ABSENT:
    case RA_GUARD_TWIN: /* another machine: no migration brought it there */
        return MIG_SIDE_ABSENT;
    case RA_GUARD_SILENT:
    case RA_GUARD_UNREACHABLE:
        return MIG_SIDE_UNKNOWN;
    }
    g_assert_not_reached();
}

const RaGuardPeer *ra_settle_target(const GPtrArray *peers, const RaSettleTarget *target)
{
    for (guint i = 0; target->node && i < peers->len; i++) {
        const RaGuardPeer *peer = g_ptr_array_index(peers, i);

        if (g_str_equal(peer->node, target->node))
            return peer;
    }
    return NULL;
}

/* Nobody knows where it went, if anywhere. A host that is no member can't be asked, and is Pacemaker's affair. */
static MigSide every_member(const GPtrArray *peers)
{
    MigSide all = MIG_SIDE_ABSENT;

    for (guint i = 0; i < peers->len; i++) {
        const RaGuardPeer *peer = g_ptr_array_index(peers, i);

        if (peer->member && side_of(peer->answer) != MIG_SIDE_ABSENT)
            all = side_of(peer->answer);
    }
    return all;
}

MigSide ra_settle_others(const GPtrArray *peers, const RaSettleTarget *target, gboolean fenced)
{
    const RaGuardPeer *peer = ra_settle_target(peers, target);

    for (guint i = 0; i < peers->len; i++) {
        const RaGuardPeer *any = g_ptr_array_index(peers, i);

        if (any->answer == RA_GUARD_HAS_IT)
            return MIG_SIDE_RUNNING;
    }
    if (target->node == NULL)
        return every_member(peers);
    if (peer == NULL) /* it has been removed from the cluster, which it can't be while it runs VMs */
        return MIG_SIDE_LOST;
    MigSide side = side_of(peer->answer);
    if (side == MIG_SIDE_ABSENT)
        return target->lost ? MIG_SIDE_LOST : MIG_SIDE_ABSENT;
    return side == MIG_SIDE_UNKNOWN && !peer->member && fenced ? MIG_SIDE_LOST : side;
}
