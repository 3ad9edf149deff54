/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_lease.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

#define UNANSWERED_MS 15000 /* before the host's last report: three rounds of pings may be lost */

typedef struct {
    char *address; /* first: sorted by it */
    char *node;
    gint64 at_ms;
} Answer;

static const HaViewReport *last_of(const HaView *view, const char *node)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    return last ? last : ha_view_parting(view, node);
}

HaNfsClient *ha_ground_lease_client(const HaReport *host, const char *point)
{
    const HaFact *fact = ha_facts_find(host->facts, HA_NFS_CLIENT_FACT, point);
    fact = fact ? fact : ha_facts_find(host->facts, HA_NFS_CLIENT_FACT_1_0, point);
    return fact ? ha_nfs_client_parse(fact->text) : NULL;
}

/* Returns: how many of @host's facts, from *@ret_first on, are NFS clients. */
static guint clients_of(const HaReport *host, guint *ret_first)
{
    guint n = ha_facts_of(host->facts, HA_NFS_CLIENT_FACT, ret_first);
    return n ? n : ha_facts_of(host->facts, HA_NFS_CLIENT_FACT_1_0, ret_first);
}

/* ---- names ---- */

static gboolean uses_owner(const HaReport *host, const char *owner)
{
    guint first = 0, n = clients_of(host, &first);

    for (guint i = first; i < first + n; i++) {
        const char *text = ((const HaFact *)host->facts->pdata[i])->text;
        if (text && g_str_has_suffix(text, owner)) /* the format ends with it */
            return TRUE;
    }
    return FALSE;
}

static gboolean name_is_unknown(const HaConfigNode *node, const HaViewReport *last, const char *point)
{
    guint first = 0;

    if (node->state == HA_NODE_OFFLINE)
        return FALSE;
    return !last || (ha_facts_find(last->report->facts, HA_GROUND_NFS, point) && !clients_of(last->report, &first));
}

char *ha_ground_lease_name_doubt(const HaView *view, const char *node, const char *point, const HaNfsClient *client)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *other = view->config->nodes->pdata[i];
        const HaViewReport *last = last_of(view, other->node);
        if (g_str_equal(other->node, node))
            continue;
        if (last && uses_owner(last->report, client->owner))
            return g_strdup_printf("%s has the same NFS client name", other->node);
        if (name_is_unknown(other, last, point))
            return g_strdup_printf("%s does not report its NFS client name, which could be the same", other->node);
    }
    return NULL;
}

/* ---- pings ---- */

gboolean ha_ground_lease_is_answered(const HaReport *observer, const HaNfsClient *client)
{
    return ha_facts_find(observer->facts, HA_NFS_ANSWERS_FACT, client->address) != NULL;
}

static void add_addresses(const HaReport *host, GPtrArray *addresses)
{
    guint first = 0, n = clients_of(host, &first);

    for (guint i = first; i < first + n; i++) {
        g_autoptr(HaNfsClient) client = ha_nfs_client_parse(((const HaFact *)host->facts->pdata[i])->text);
        if (client && !g_ptr_array_find_with_equal_func(addresses, client->address, g_str_equal, NULL))
            g_ptr_array_add(addresses, g_strdup(client->address));
    }
}

static gboolean has_address(const HaViewReport *last, const char *address)
{
    g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func(g_free);

    if (last)
        add_addresses(last->report, addresses);
    return g_ptr_array_find_with_equal_func(addresses, address, g_str_equal, NULL);
}

GPtrArray *ha_ground_lease_targets(const HaView *view)
{
    GPtrArray *addresses = g_ptr_array_new_with_free_func(g_free);
    gboolean wanted = view->config && ha_option_of(view->config, HA_OPTION_NFS_RELEASE);

    for (guint i = 0; wanted && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *host = g_str_equal(node, view->self) ? NULL : ha_view_report(view, node);
        if (host)
            add_addresses(host, addresses);
    }
    return addresses;
}

static void answer_free(gpointer data)
{
    Answer *answer = data;
    g_free(answer->address);
    g_free(answer->node);
    g_free(answer);
}

GPtrArray *ha_ground_lease_answers_new(void)
{
    return g_ptr_array_new_with_free_func(answer_free);
}

static void note_answer(GPtrArray *answers, const HaView *view, const char *address)
{
    for (guint i = 0; i < view->members->len; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        if (!node || !has_address(ha_view_last_report(view, node), address))
            continue;
        Answer *answer = g_new(Answer, 1);
        *answer = (Answer){g_strdup(address), g_strdup(node), view->now_ms};
        ha_sorted_put(answers, answer);
        return;
    }
}

void ha_ground_lease_note(GPtrArray *answers, const HaView *view, const GPtrArray *addresses)
{
    for (guint i = answers->len; i-- > 0;) {
        const Answer *answer = answers->pdata[i];
        if (!has_address(last_of(view, answer->node), answer->address))
            g_ptr_array_remove_index(answers, i);
    }
    for (guint i = 0; i < addresses->len; i++)
        note_answer(answers, view, addresses->pdata[i]);
}

static gboolean lies_on(const HaReportStorage *pool, const char *point)
{
    g_autofree char *directory = g_strconcat(pool->key, "/", NULL), *mount = g_strconcat("file:", point, "/", NULL);
    return g_str_has_prefix(directory, mount);
}

/* Returns: for how long @host has not reached the server through @address; 0 if it does. */
static gint64 cut_off_ms(const HaReport *host, const char *address)
{
    guint first = 0, n = clients_of(host, &first);
    gint64 least_ms = -1;

    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = host->facts->pdata[i];
        g_autoptr(HaNfsClient) client = ha_nfs_client_parse(fact->text);
        for (guint j = 0; client && g_str_equal(client->address, address) && j < host->storage->len; j++) {
            const HaReportStorage *pool = host->storage->pdata[j];
            if (!lies_on(pool, fact->subject))
                continue;
            if (pool->ok)
                return 0;
            least_ms = least_ms < 0 ? pool->good_age_ms : MIN(least_ms, pool->good_age_ms);
        }
    }
    return MAX(least_ms, 0);
}

/* A host that has lost its storage network answers no ping there either, and may be fenced for that loss. */
void ha_ground_lease_fill(const GPtrArray *answers, const HaView *view, GPtrArray *facts)
{
    for (guint i = 0; i < answers->len; i++) {
        const Answer *answer = answers->pdata[i];
        const HaViewReport *last = last_of(view, answer->node);
        if (!last)
            continue;
        gint64 excess_ms = last->at_ms - answer->at_ms - UNANSWERED_MS;
        if (excess_ms <= 0 || excess_ms <= cut_off_ms(last->report, answer->address))
            g_ptr_array_add(facts, ha_fact_new(HA_NFS_ANSWERS_FACT, answer->address, NULL, 0));
    }
}
