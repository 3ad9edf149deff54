/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_pool_news.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/util/ha_sorted.h"

/* A pool that the host has reached at some time. */
typedef struct {
    char *key;
    gboolean lost;
} Pool;

typedef struct {
    char *node;
    GPtrArray *pools; /* Pool*, ascending key */
    gint64 at_ms;     /* of the report that was read last: a thousand pools are not read at every step */
    guint64 seq;
} Host;

static void pool_free(gpointer data)
{
    Pool *pool = data;
    g_free(pool->key);
    g_free(pool);
}

static void clear(void *thing)
{
    g_clear_pointer(&((Host *)thing)->pools, g_ptr_array_unref);
}

static const HaRecallKind HOSTS = {HA_RECALL_NODES, sizeof(Host), clear};

/* The kind is one that earlier versions know: they refuse events of other kinds. @keys: char*. */
static void say(HaCore *core, GPtrArray *effects, const char *node, const GPtrArray *keys, const char *what)
{
    if (!effects || keys->len == 0)
        return;
    g_autofree char *list = ha_note_join(keys);
    HaNote *note = ha_note_new(HA_NOTE_NODE_STATE);
    note->node = g_strdup(node);
    note->text = g_strdup_printf("%s %s: %s", keys->len == 1 ? "pool" : "pools", what, list);
    ha_speak(core, effects, note);
}

static void compare(Host *host, const HaReportStorage *said, GPtrArray *lost, GPtrArray *back)
{
    Pool *pool = ha_sorted_find(host->pools, said->key);
    if (pool && (pool->lost ? said->ok && said->fault != HA_POOL_FOREIGN : !said->ok)) { /* foreign: not mounted */
        pool->lost = !said->ok;
        g_ptr_array_add(pool->lost ? lost : back, said->key);
    } else if (!pool && said->ok && !ha_needs_is_hosts(said->key)) {
        pool = g_new0(Pool, 1);
        pool->key = g_strdup(said->key);
        ha_sorted_put(host->pools, pool);
    }
}

/* A hactld that has just started reports no pool yet; one that was lost before is remembered for its return. */
static void forget_unused(Host *host, const HaReport *report)
{
    for (guint i = host->pools->len; report->storage->len > 0 && i-- > 0;)
        if (!ha_report_find_storage(report, ((const Pool *)host->pools->pdata[i])->key))
            g_ptr_array_remove_index(host->pools, i);
}

void ha_pool_news_watch(HaCore *core, const char *node, GPtrArray *effects)
{
    const HaViewReport *last = ha_view_last_report(core->view, node);
    Host *host = ha_recall_of(core->recall, &HOSTS, node);
    if (!last || (host->pools && host->at_ms == last->at_ms && host->seq == last->report->seq))
        return;
    g_autoptr(GPtrArray) lost = g_ptr_array_new();
    g_autoptr(GPtrArray) back = g_ptr_array_new();
    if (!host->pools)
        host->pools = g_ptr_array_new_with_free_func(pool_free);
    host->at_ms = last->at_ms;
    host->seq = last->report->seq;
    for (guint i = 0; i < last->report->storage->len; i++)
        compare(host, last->report->storage->pdata[i], lost, back);
    if (host->pools->len > 2 * last->report->storage->len)
        forget_unused(host, last->report);
    say(core, effects, node, lost, "lost");
    say(core, effects, node, back, "reachable again");
}
