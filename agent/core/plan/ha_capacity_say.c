/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_capacity.h"

#define NAMES_SHOWN 5u

const HaCapacityLoss *ha_capacity_worst(const HaCapacity *capacity)
{
    const HaCapacityLoss *worst = NULL;
    for (guint i = 0; i < capacity->losses->len; i++) {
        const HaCapacityLoss *loss = capacity->losses->pdata[i];
        if (loss->n_short > (worst ? worst->n_short : 0))
            worst = loss;
    }
    return worst;
}

const HaCapacityVm *ha_capacity_first(const HaCapacity *capacity, gboolean nowhere)
{
    const HaCapacityLoss *worst = ha_capacity_worst(capacity);
    for (guint i = 0; worst && i < worst->down->len; i++) {
        const HaCapacityVm *vm = worst->down->pdata[i];
        if (!vm->tied && (vm->nowhere || !nowhere))
            return vm;
    }
    return NULL;
}

char *ha_capacity_kept(const HaCapacity *capacity)
{
    const HaCapacityVm *vm = ha_capacity_first(capacity, TRUE);
    return vm ? g_strdup_printf("%s: %s", vm->vm, vm->why) : NULL;
}

static void add_names(GString *text, const GPtrArray *names)
{
    for (guint i = 0; i < MIN(names->len, NAMES_SHOWN); i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    if (names->len > NAMES_SHOWN)
        g_string_append(text, ", ...");
}

static void add_worst(GString *text, const HaCapacity *capacity, const HaCapacityLoss *worst)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < worst->down->len; i++) {
        const HaCapacityVm *vm = worst->down->pdata[i];
        if (!vm->tied)
            g_ptr_array_add(names, vm->vm);
    }
    g_string_append(text, "a failure of ");
    if (capacity->site)
        g_string_append_printf(text, "site %s", capacity->site);
    for (guint i = 0; !capacity->site && i < worst->hosts->len; i++)
        g_string_append_printf(text, "%s%s", i ? " and " : "", (const char *)worst->hosts->pdata[i]);
    g_string_append_printf(
        text, " would leave %u of %u VMs with no host to restart on: ", worst->n_short, worst->n_vms);
    add_names(text, names);
    g_autofree char *kept = ha_capacity_kept(capacity); /* it is no matter of memory */
    if (worst->could_fit && !kept)
        g_string_append(text, " (there is enough free memory in total, so migrating other VMs may help)");
}

static void add_tied(GString *text, const GPtrArray *tied)
{
    gboolean one = tied->len == 1;
    if (!tied->len)
        return;
    g_string_append_printf(text, "; %s down while %s host is down, because no other host has %s disk%s: ",
        one ? "one VM stays" : "some VMs stay", one ? "its" : "their", one ? "its" : "their", one ? "" : "s");
    add_names(text, tied);
}

static void add_compromises(GString *text, const HaCapacity *capacity)
{
    static const char *const what[HA_COMPROMISES] = {
        [HA_COMPROMISE_HOST] = "would share a host despite hard anti-affinity",
        [HA_COMPROMISE_SITE] = "would share a site despite hard anti-affinity",
        [HA_COMPROMISE_PARTS] = "would run apart despite hard affinity",
        [HA_COMPROMISE_FAILING] =
            "would restart on failing hardware, so the reserve depends on a host that needs repair",
        [HA_COMPROMISE_DRAINED] = "would restart on a host that is being drained",
        [HA_COMPROMISE_ORDER] = "may stay down if other VMs start first and take the memory",
    };
    for (guint i = 0; i < HA_COMPROMISES; i++) {
        if (!capacity->compromised[i]->len)
            continue;
        g_string_append(text, "; ");
        add_names(text, capacity->compromised[i]);
        g_string_append_printf(text, " %s", what[i]);
    }
}

char *ha_capacity_sentence(const HaCapacity *capacity)
{
    const HaCapacityLoss *worst = ha_capacity_worst(capacity);
    GString *text = g_string_new(NULL);
    if (!capacity->n_sets) {
        g_string_append_printf(
            text, "the cluster has fewer than %u host%s online", capacity->lose, capacity->lose == 1 ? "" : "s");
    } else if (worst) {
        add_worst(text, capacity, worst);
    } else if (capacity->site) {
        g_string_append_printf(text, "the other hosts have capacity for all VMs if site %s fails", capacity->site);
        add_compromises(text, capacity);
        add_tied(text, capacity->tied);
    } else {
        g_string_append_printf(text, "all VMs can be restarted if any %u host%s%s", capacity->lose,
            capacity->lose == 1 ? " fails" : "s fail",
            capacity->exhaustive ? "" : " (only the fullest hosts were checked)");
        add_compromises(text, capacity);
        add_tied(text, capacity->tied);
    }
    return g_string_free(text, FALSE);
}
