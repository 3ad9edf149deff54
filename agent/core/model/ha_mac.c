/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_mac.h"

#include "agent/core/util/ha_sorted.h"

#include <string.h>

static void add_all(GPtrArray *cards, const HaConfigVm *vm, const HaNeeds *needs)
{
    for (guint i = 0; needs && i < needs->macs->len; i++) {
        HaMacClash *card = g_new0(HaMacClash, 1);
        card->mac = needs->macs->pdata[i];
        card->vm = vm->name;
        g_ptr_array_add(cards, card);
    }
}

/* An SR-IOV card and its <teaming> partner have one address. */
static gboolean clash(const HaMacClash *a, const HaMacClash *b)
{
    return strcmp(a->mac, b->mac) == 0 && strcmp(a->vm, b->vm) != 0;
}

GPtrArray *ha_mac_clashes(const HaView *view)
{
    GPtrArray *cards = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        add_all(cards, vm, vm->definition ? ha_view_needs(view, vm->definition) : NULL);
    }
    ha_sorted_sort(cards); /* stable: of equals the VMs stay in their order */
    for (guint i = cards->len; i-- > 0;) {
        HaMacClash *card = cards->pdata[i];
        const HaMacClash *next = i + 1 < cards->len ? cards->pdata[i + 1] : NULL;
        card->other = next && clash(card, next) ? next->vm : NULL;
    }
    for (guint i = cards->len; i-- > 0;)
        if (!((const HaMacClash *)cards->pdata[i])->other)
            g_ptr_array_remove_index(cards, i);
    return cards;
}

static const char *owner_of(const HaView *view, const char *mac, const char *but)
{
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (needs && strcmp(vm->name, but) != 0 && ha_strings_find(needs->macs, mac))
            return vm->name;
    }
    return NULL;
}

char *ha_mac_warning(const HaView *view, const HaNeeds *needs, const HaNeeds *old)
{
    for (guint i = 0; i < needs->macs->len; i++) {
        const char *mac = needs->macs->pdata[i];
        const char *other = old && ha_strings_find(old->macs, mac) ? NULL : owner_of(view, mac, needs->name);
        if (other)
            return g_strdup_printf(
                "%s has the same MAC address as %s (%s): on the same network, both VMs lose their connections; change "
                "the address, or remove <mac> from the definition to have one generated",
                needs->name, other, mac);
    }
    return NULL;
}
