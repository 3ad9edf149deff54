/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A bridge whose network card lets through smaller packets than a VM's was given. The guest keeps its card as it is
 * when it moves, sends packets as large as before, and loses those: it answers a ping, and hangs with the first page.
 *
 * A start there is better than none. A definition that names no size leaves the card at 1500 bytes, or at what
 * somebody set within the guest: that can only be warned of.
 */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/util/ha_sorted.h"

#define ID "mtu"

/* Returns: borrowed: text the network card, value what it lets through; NULL: the host has not said. */
static const HaFact *mtu_of(const HaReport *host, const char *bridge)
{
    return host ? ha_facts_find(host->facts, ID, bridge) : NULL;
}

static HaRemedy remedy_of(const HaReport *host, const HaFact *fact, gint64 wanted)
{
    return ha_remedy("on %s, run `ip link set %s mtu %" G_GINT64_FORMAT
                     "` and set the same MTU in the host's network configuration",
        host->node, fact->text ? fact->text : fact->subject, wanted);
}

/* @ret_bridge: (transfer full). Returns: what the card has. */
static gint64 take_apart(const char *mtu, char **ret_bridge)
{
    const char *blank = strrchr(mtu, ' ');
    *ret_bridge = blank ? g_strndup(mtu, (gsize)(blank - mtu)) : g_strdup(mtu);
    return blank ? g_ascii_strtoll(blank + 1, NULL, 10) : 0;
}

static gboolean names_size(const HaNeeds *needs, const char *bridge)
{
    for (guint i = 0; i < needs->mtus->len; i++) {
        g_autofree char *named = NULL;
        take_apart(needs->mtus->pdata[i], &named);
        if (strcmp(named, bridge) == 0)
            return TRUE;
    }
    return FALSE;
}

static char *forbids_move(const HaGroundMove *move)
{
    for (guint i = 0; i < move->needs->mtus->len; i++) {
        g_autofree char *bridge = NULL;
        gint64 card = take_apart(move->needs->mtus->pdata[i], &bridge);
        const HaFact *there = mtu_of(move->to, bridge);
        g_autofree char *remedy = there ? ha_remedy_finish(remedy_of(move->to, there, card), NULL, NULL) : NULL;
        if (there && there->value < card)
            return g_strdup_printf("%s has MTU %" G_GINT64_FORMAT
                                   " on %s, but the VM's network interface has MTU %" G_GINT64_FORMAT
                                   ", so large packets would be lost; %s",
                bridge, there->value, move->to->node, card, remedy);
    }
    return NULL;
}

static char *warns_move(const HaGroundMove *move)
{
    for (guint i = 0; i < move->needs->bridges->len; i++) {
        const char *bridge = move->needs->bridges->pdata[i];
        const HaFact *here = mtu_of(move->from, bridge), *there = mtu_of(move->to, bridge);
        gboolean smaller = here && there && there->value < here->value && !names_size(move->needs, bridge);
        g_autofree char *remedy =
            smaller ? ha_remedy_finish(remedy_of(move->to, there, here->value), NULL, NULL) : NULL;
        if (smaller)
            return g_strdup_printf("%s has MTU %" G_GINT64_FORMAT " on %s but %" G_GINT64_FORMAT
                                   " on %s: a guest that is set to the larger MTU will lose large packets; %s",
                bridge, here->value, move->from->node, there->value, move->to->node, remedy);
    }
    return NULL;
}

/* Returns: how many VMs' cards are too large for it; @ret_largest: what the largest has. */
static guint too_large(const HaView *view, const char *bridge, gint64 there, gint64 *ret_largest)
{
    guint n = 0;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        gboolean one = FALSE;
        for (guint k = 0; needs && k < needs->mtus->len; k++) {
            g_autofree char *named = NULL;
            gint64 card = take_apart(needs->mtus->pdata[k], &named);
            if (strcmp(named, bridge) != 0 || card <= there)
                continue;
            one = TRUE;
            *ret_largest = MAX(*ret_largest, card);
        }
        n += one;
    }
    return n;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *host, const HaFact *fact, GPtrArray *concerns)
{
    gint64 largest = 0;
    guint vms = too_large(view, fact->subject, fact->value, &largest);
    if (vms)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host->node, remedy_of(host, fact, largest),
            "%s has MTU %" G_GINT64_FORMAT " on the host, but %u VM%s a larger MTU (up to %" G_GINT64_FORMAT
            "): such VMs cannot migrate live to the host, and lose large packets if started on it",
            fact->subject, fact->value, vms, vms == 1 ? " uses" : "s use", largest);
}

const HaGround ha_ground_mtu = {
    .id = ID, .judge_fact = judge_fact, .forbids_move = forbids_move, .warns_move = warns_move};
