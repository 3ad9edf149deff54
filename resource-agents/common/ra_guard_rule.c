/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_guard_rule.h"

#include "agent/core/rules/ha_start_refused.h"

static RaGuardVerdict judge_unknown(
    const RaGuardPeer *peer, gboolean patience_over, gboolean time_over, gboolean recorded)
{
    if (peer->has_process)
        return patience_over ? RA_GUARD_REFUSE : RA_GUARD_AGAIN;
    if (peer->unfenced)
        return time_over ? RA_GUARD_REFUSE : RA_GUARD_AGAIN;
    if (!peer->member && !peer->fenced && !recorded)
        return RA_GUARD_RECORD;
    if ((peer->marked && !peer->fenced) || (peer->unclean && (peer->migration_on_record || peer->unprobed)))
        return patience_over ? RA_GUARD_REFUSE : RA_GUARD_AGAIN; /* its fencing waits for this start to end */
    if (!peer->member)
        return RA_GUARD_START;
    if (!patience_over)
        return RA_GUARD_AGAIN;
    if (!recorded)
        return RA_GUARD_RECORD;
    return peer->migration_on_record || peer->unprobed ? RA_GUARD_REFUSE : RA_GUARD_START;
}

static RaGuardVerdict judge_peer(const RaGuardPeer *peer, gboolean patience_over, gboolean time_over, gboolean recorded)
{
    if (peer->resetting && peer->answer != RA_GUARD_ABSENT)
        return time_over ? RA_GUARD_REFUSE : RA_GUARD_AGAIN;
    switch (peer->answer) {
    case RA_GUARD_ABSENT:
        return RA_GUARD_START;
    case RA_GUARD_HAS_IT:
    case RA_GUARD_TWIN:
        return RA_GUARD_REFUSE;
    case RA_GUARD_ARRIVING:
        return time_over ? RA_GUARD_REFUSE : RA_GUARD_AGAIN;
    case RA_GUARD_SILENT:
    case RA_GUARD_UNREACHABLE:
        return judge_unknown(peer, patience_over, time_over, recorded);
    }
    g_assert_not_reached();
}

/* The verdicts' order is their weight: one that refuses outweighs all others, one to be asked again those that allow.
 */
static int weight(RaGuardVerdict verdict)
{
    static const int weights[] = {
        [RA_GUARD_START] = 0, [RA_GUARD_RECORD] = 1, [RA_GUARD_AGAIN] = 2, [RA_GUARD_REFUSE] = 3};

    return weights[verdict];
}

RaGuardVerdict ra_guard_judge(
    const GPtrArray *peers, gboolean patience_over, gboolean time_over, gboolean recorded, const RaGuardPeer **ret_peer)
{
    RaGuardVerdict verdict = RA_GUARD_START;

    *ret_peer = NULL;
    for (guint i = 0; i < peers->len; i++) {
        const RaGuardPeer *peer = g_ptr_array_index(peers, i);
        RaGuardVerdict one = judge_peer(peer, patience_over, time_over, recorded);

        if (weight(one) > weight(verdict)) {
            verdict = one;
            *ret_peer = peer;
        }
    }
    return verdict;
}

char *ra_guard_reason(const RaGuardPeer *peer)
{
    if (peer->resetting || peer->unclean || (peer->marked && !peer->member && !peer->fenced && !peer->unfenced))
        return g_strdup_printf(HA_ROOM_UNFENCED "%s may still be running the VM", peer->node);
    switch (peer->answer) {
    case RA_GUARD_HAS_IT:
        return peer->member || peer->unfenced
                   ? g_strdup_printf("%s " HA_ROOM_ELSEWHERE, peer->node)
                   : g_strdup_printf("%s is considered lost but was not fenced: its libvirt still has the VM; power it off, then "
                                     "clean up this resource",
                         peer->node);
    case RA_GUARD_TWIN:
        return g_strdup_printf("%s is running another domain with the same name and disk; shut down that domain with virsh",
            peer->node);
    case RA_GUARD_ARRIVING:
        return g_strdup_printf("timed out waiting for the VM's live migration to %s to finish", peer->node);
    case RA_GUARD_SILENT:
    case RA_GUARD_UNREACHABLE:
        if (peer->has_process)
            return g_strdup_printf("%s " HA_ROOM_ELSEWHERE, peer->node);
        if (peer->unfenced)
            return g_strdup_printf("%s is lost and may be running the VM, and this partition has no quorum to fence it; restore "
                                   "the cluster network",
                peer->node);
        return g_strdup_printf("the VM may be running on %s, where libvirt and hactl-guard do not respond; start "
                               "libvirt on %s or fence it",
            peer->node, peer->node);
    case RA_GUARD_ABSENT:
        break;
    }
    g_assert_not_reached();
}
