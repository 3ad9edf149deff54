/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_recall.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

typedef struct {
    const HaRecallKind *kind;
    GPtrArray *things; /* the kind's structs, ascending name */
} Drawer;

struct HaRecall {
    GPtrArray *drawers; /* Drawer* */
};

static void thing_free(const HaRecallKind *kind, gpointer thing)
{
    if (kind->clear)
        kind->clear(thing);
    g_free(*(char **)thing);
    g_free(thing);
}

static void drawer_free(gpointer data)
{
    Drawer *drawer = data;
    for (guint i = 0; i < drawer->things->len; i++)
        thing_free(drawer->kind, drawer->things->pdata[i]);
    g_ptr_array_unref(drawer->things);
    g_free(drawer);
}

HaRecall *ha_recall_new(void)
{
    HaRecall *recall = g_new0(HaRecall, 1);
    recall->drawers = g_ptr_array_new_with_free_func(drawer_free);
    return recall;
}

void ha_recall_free(HaRecall *recall)
{
    if (!recall)
        return;
    g_ptr_array_unref(recall->drawers);
    g_free(recall);
}

static Drawer *drawer_of(HaRecall *recall, const HaRecallKind *kind)
{
    for (guint i = 0; i < recall->drawers->len; i++) {
        Drawer *drawer = recall->drawers->pdata[i];
        if (drawer->kind == kind)
            return drawer;
    }
    Drawer *drawer = g_new0(Drawer, 1);
    drawer->kind = kind;
    drawer->things = g_ptr_array_new();
    g_ptr_array_add(recall->drawers, drawer);
    return drawer;
}

gpointer ha_recall_of(HaRecall *recall, const HaRecallKind *kind, const char *name)
{
    Drawer *drawer = drawer_of(recall, kind);
    gpointer thing = ha_sorted_find(drawer->things, name);
    if (thing)
        return thing;
    thing = g_malloc0(kind->bytes);
    *(char **)thing = g_strdup(name);
    ha_sorted_put(drawer->things, thing);
    return thing;
}

gpointer ha_recall_own(HaRecall *recall, const HaRecallKind *kind)
{
    g_assert(kind->scope == HA_RECALL_CLUSTER);
    return ha_recall_of(recall, kind, "");
}

const GPtrArray *ha_recall_all(HaRecall *recall, const HaRecallKind *kind)
{
    return drawer_of(recall, kind)->things;
}

static const char *name_of(gconstpointer thing)
{
    return *(const char *const *)thing;
}

/* @known: ascending name too, so both are walked once. */
static void forget_others(Drawer *drawer, const GPtrArray *known)
{
    guint left = known->len;
    for (guint i = drawer->things->len; i-- > 0;) {
        gpointer thing = drawer->things->pdata[i];
        while (left && strcmp(name_of(known->pdata[left - 1]), name_of(thing)) > 0)
            left--;
        if (left && strcmp(name_of(known->pdata[left - 1]), name_of(thing)) == 0)
            continue;
        g_ptr_array_remove_index(drawer->things, i);
        thing_free(drawer->kind, thing);
    }
}

void ha_recall_forget(HaRecall *recall, const HaConfig *config)
{
    for (guint i = 0; i < recall->drawers->len; i++) {
        Drawer *drawer = recall->drawers->pdata[i];
        if (drawer->kind->scope != HA_RECALL_CLUSTER)
            forget_others(drawer, drawer->kind->scope == HA_RECALL_VMS ? config->vms : config->nodes);
    }
}

gboolean ha_recall_fits(const HaRecall *recall, guint vms, guint nodes)
{
    for (guint i = 0; i < recall->drawers->len; i++) {
        const Drawer *drawer = recall->drawers->pdata[i];
        guint most = drawer->kind->scope == HA_RECALL_VMS ? vms : drawer->kind->scope == HA_RECALL_NODES ? nodes : 1;
        if (drawer->things->len > most)
            return FALSE;
    }
    return TRUE;
}
