/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_pool.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_pool_named.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/model/ha_needs.h"
#include "agent/core/model/ha_pool_fault.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

#define COLUMNS_MAX 8u /* with more hosts, a column for each is wider than a terminal */

/* What the hosts say about one pool. All but the name is borrowed from the view. */
typedef struct {
    const char *name;                 /* first: sorted by it */
    const Hactl__ReportStorage *on[]; /* as the view's nodes; NULL while that host has said nothing about it */
} Pool;

static Pool *pool_new(const Hactl__View *view, const char *name)
{
    gsize size = sizeof(Pool) + view->n_nodes * sizeof(gpointer);
    Pool *pool = g_malloc0(size + strlen(name) + 1);
    pool->name = memcpy((char *)pool + size, name, strlen(name));
    return pool;
}

/* Returns: (transfer full) Pool*: what any host was asked about, and the named pools; by key. */
static GPtrArray *pools_of(const Hactl__View *view)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    GPtrArray *pools = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__Report *report = view->nodes[i]->report;
        for (gsize k = 0; report && k < report->n_storage; k++) {
            Pool *pool = g_hash_table_lookup(seen, report->storage[k]->key);
            if (!pool) {
                pool = pool_new(view, report->storage[k]->key);
                g_hash_table_insert(seen, report->storage[k]->key, pool);
                g_ptr_array_add(pools, pool);
            }
            pool->on[i] = report->storage[k];
        }
    }
    for (gsize i = 0; i < view->n_pools; i++) {
        g_autofree char *key = cli_pool_named_key(view->pools[i]);
        if (!g_hash_table_contains(seen, key))
            g_ptr_array_add(pools, pool_new(view, key));
    }
    ha_sorted_sort(pools);
    return pools;
}

/* Returns: borrowed, NULL while the node has said nothing about it. */
static const Hactl__ReportStorage *find(const Hactl__ViewNode *node, const char *name)
{
    for (gsize i = 0; node->report && i < node->report->n_storage; i++)
        if (strcmp(node->report->storage[i]->key, name) == 0)
            return node->report->storage[i];
    return NULL;
}

static Pool *pool_of(const Hactl__View *view, const char *name)
{
    Pool *pool = pool_new(view, name);
    for (gsize i = 0; i < view->n_nodes; i++)
        pool->on[i] = find(view->nodes[i], name);
    return pool;
}

/* ---- one host's word ---- */

typedef struct {
    const char *word;
    CliColour colour;
    const char *text, *remedy; /* nullable */
} Grade;

static Grade grade_of(const Hactl__ReportStorage *storage)
{
    if (!storage)
        return (Grade){NULL, CLI_DIM, NULL, NULL};
    if (!storage->ok)
        return (Grade){"lost", CLI_BAD, storage->reason ? storage->reason : "no reason given",
            "check the connection from this host to the storage"};
    if (storage->fault == HA_POOL_FOREIGN && storage->has_device_sectors)
        return (Grade){"foreign", CLI_BAD,
            "the device is a different disk than on the other hosts or than before, so no VM can start on it",
            "run 'hactl vm edit VM' and refer to the disk by a persistent name (/dev/disk/by-id/...)"};
    if (storage->fault == HA_POOL_FOREIGN)
        return (Grade){"foreign", CLI_BAD,
            "the path leads to different storage than on the other hosts, so no VM can start on it",
            "mount the same storage as on the other hosts"};
    if (storage->fault == HA_POOL_READ_ONLY)
        return (Grade){"read-only", CLI_BAD, "mounted read-only on this host, but not on other hosts",
            "look for the cause in the kernel log, then remount the file system"};
    if (storage->filling)
        return (Grade){"full", CLI_WARN, "running out of space (VMs that need more space will be paused)",
            "free some space or enlarge the storage (paused VMs then resume automatically)"};
    if (storage->slow)
        return (Grade){"slow", CLI_WARN, "responding slowly", "check the load on the storage and the connection to it"};
    return (Grade){"ok", CLI_GOOD, NULL, NULL};
}

/* For people; Grade.word is the JSON's. */
static const char *state_of(const Hactl__ReportStorage *storage)
{
    return storage && !storage->ok && ha_needs_is_hosts(storage->key) ? "missing" : grade_of(storage).word;
}

static void add_state(CliTable *table, const Hactl__ReportStorage *storage)
{
    cli_table_cell(table, grade_of(storage).colour, state_of(storage));
}

const char *cli_pool_problem(const Hactl__ReportStorage *storage, const char **ret_remedy)
{
    Grade grade = grade_of(storage);
    *ret_remedy = grade.remedy;
    return grade.text;
}

/* ---- two storages under one name ---- */

/* One that a host can use, and that nobody has called foreign. */
static gboolean is_taken_for_right(const Hactl__ReportStorage *storage)
{
    return storage && storage->ok && storage->shared && storage->fault != HA_POOL_FOREIGN;
}

static gboolean are_same(const Hactl__ReportStorage *a, const Hactl__ReportStorage *b)
{
    HaReportStorage one = {.inode = a->inode, .born_s = a->born_s, .total_bytes = a->total_bytes};
    HaReportStorage other = {.inode = b->inode, .born_s = b->born_s, .total_bytes = b->total_bytes};
    return ha_rbd_is_url(a->key) || ha_pool_fault_same(&one, &other);
}

static char *dispute_over(const Hactl__View *view, const Pool *pool)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        for (gsize k = i + 1; k < view->n_nodes; k++) {
            const Hactl__ReportStorage *one = pool->on[i], *other = pool->on[k];
            if (is_taken_for_right(one) && is_taken_for_right(other) && !are_same(one, other))
                return g_strdup_printf(
                    "%s is different storage on %s than on %s, and hactl cannot tell which is the right one",
                    pool->name, view->nodes[i]->node, view->nodes[k]->node);
        }
    return NULL;
}

static GPtrArray *disputes_over(const Hactl__View *view, const GPtrArray *all)
{
    GPtrArray *disputes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < all->len; i++) {
        char *dispute = dispute_over(view, all->pdata[i]);
        if (dispute)
            g_ptr_array_add(disputes, dispute);
    }
    return disputes;
}

GPtrArray *cli_pool_disputes(const Hactl__View *view)
{
    g_autoptr(GPtrArray) all = pools_of(view);
    return disputes_over(view, all);
}

/* ---- all of them ---- */

static void append_reason(
    const CliStyle *style, const char *node, const Hactl__ReportStorage *storage, const Grade *grade, GString *out)
{
    if (storage->ok)
        cli_style_append(style, out, grade->colour, "%s on %s", storage->key, node);
    else
        cli_style_append(style, out, grade->colour, "%s %s %s", node,
            ha_needs_is_hosts(storage->key) ? "lacks" : "cannot reach", storage->key);
    g_string_append_printf(out, ": %s\n", grade->text);
}

static guint append_reasons(const CliStyle *style, const Hactl__View *view, const GPtrArray *all, GString *out)
{
    guint n = 0;
    for (guint i = 0; i < all->len; i++)
        for (gsize k = 0; k < view->n_nodes; k++) {
            const Hactl__ReportStorage *storage = ((const Pool *)all->pdata[i])->on[k];
            Grade grade = grade_of(storage);
            if (!grade.text)
                continue;
            append_reason(style, view->nodes[k]->node, storage, &grade, out);
            n++;
        }
    g_autoptr(GPtrArray) disputes = disputes_over(view, all);
    for (guint i = 0; i < disputes->len; i++) {
        cli_style_append(style, out, CLI_BAD, "%s", (const char *)disputes->pdata[i]);
        g_string_append(out, "; " CLI_POOL_DISPUTE_REMEDY "\n");
    }
    return n + disputes->len;
}

static guint count_pools(const GPtrArray *all)
{
    guint n = 0;
    for (guint i = 0; i < all->len; i++)
        n += !ha_needs_is_hosts(((const Pool *)all->pdata[i])->name);
    return n;
}

/* "14 of 16", and "lost on node3; slow on node7". */
static void add_summary(CliTable *table, const Hactl__View *view, const Pool *pool)
{
    static const char *const states[] = {"lost", "missing", "foreign", "read-only", "full", "slow", NULL};
    GString *text = g_string_new(NULL);
    CliColour colour = CLI_GOOD;
    gsize ok = view->n_nodes;
    for (guint i = 0; i < G_N_ELEMENTS(states); i++) {
        gboolean first = TRUE;
        for (gsize k = 0; k < view->n_nodes; k++) {
            if (g_strcmp0(state_of(pool->on[k]), states[i]) != 0)
                continue;
            colour = text->len ? colour : grade_of(pool->on[k]).colour;
            if (first)
                g_string_append_printf(text, "%s%s on ", text->len ? "; " : "", states[i] ? states[i] : "unknown");
            g_string_append_printf(text, "%s%s", first ? "" : ", ", view->nodes[k]->node);
            first = FALSE;
            ok--;
        }
    }
    cli_table_take(table, colour, g_strdup_printf("%zu of %zu", ok, view->n_nodes));
    cli_table_take(table, colour, g_string_free(text, text->len == 0));
}

/* @pools: the storage among @all; else the rest. Scripts, which pass --no-headings, always get a column for each host.
 */
static void append_table(
    const CliStyle *style, const Hactl__View *view, const GPtrArray *all, gboolean pools, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    gboolean summary = view->n_nodes > COLUMNS_MAX && !style->no_headings;
    cli_table_column(table, pools ? "POOL" : "RESOURCE", CLI_COLUMN_LEFT);
    for (gsize k = 0; !summary && k < view->n_nodes; k++)
        cli_table_column(table, view->nodes[k]->node, CLI_COLUMN_LEFT);
    if (summary) {
        cli_table_column(table, "OK ON", CLI_COLUMN_RIGHT);
        cli_table_column(table, "OTHER HOSTS", CLI_COLUMN_WRAP);
    }
    for (guint i = 0; i < all->len; i++) {
        const Pool *pool = all->pdata[i];
        if (ha_needs_is_hosts(pool->name) == pools)
            continue;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, pool->name);
        for (gsize k = 0; !summary && k < view->n_nodes; k++)
            add_state(table, pool->on[k]);
        if (summary)
            add_summary(table, view, pool);
    }
    cli_table_append(table, out, 0);
}

void cli_pool_show(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GPtrArray) all = pools_of(view);
    guint n_pools = count_pools(all);
    if (view->n_pools && !style->no_headings) {
        cli_pool_named_table(style, view, NULL, out);
        g_string_append_c(out, '\n');
    }
    append_table(style, view, all, TRUE, out);
    if (n_pools < all->len && !style->no_headings) {
        g_string_append_printf(out, "%sOther resources that VMs need on each host:\n", n_pools ? "\n" : "");
        append_table(style, view, all, FALSE, out);
    }
    append_reasons(style, view, all, out);
    cli_pool_named_problems(style, view, out);
}

/* ---- one of them ---- */

gboolean cli_pool_is_known(const Hactl__View *view, const char *name)
{
    for (gsize k = 0; k < view->n_nodes; k++)
        if (find(view->nodes[k], name))
            return TRUE;
    return cli_pool_named_find(view, name) != NULL;
}

static char *latency_text(const Hactl__ReportStorage *storage)
{
    return storage->latency_us
               ? g_strdup_printf("%.1f / %.1f ms", storage->latency_us / 1000.0, storage->latency_high_us / 1000.0)
               : NULL;
}

static void take_numbers(CliTable *table, const Hactl__ReportStorage *storage)
{
    g_autofree char *latency = storage ? latency_text(storage) : NULL;
    gboolean sized = storage && storage->total_bytes;
    g_autofree char *size = sized ? cli_format_mib(storage->total_bytes >> 20) : NULL;
    g_autofree char *left = sized ? cli_format_mib(storage->free_bytes >> 20) : NULL;
    g_autofree char *full = sized && storage->full_in_s ? cli_format_duration(storage->full_in_s * 1000) : NULL;
    cli_table_cell(table, CLI_PLAIN, latency);
    cli_table_cell(table, CLI_PLAIN, size);
    cli_table_cell(table, CLI_PLAIN, left);
    cli_table_cell(table, CLI_PLAIN, full);
}

void cli_pool_show_one(const CliStyle *style, const Hactl__View *view, const char *name, GString *out)
{
    static const char *const columns[] = {"NODE", "STATE", "LATENCY", "SIZE", "FREE", "FULL IN"};
    g_autoptr(CliTable) table = cli_table_new(style);
    g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func(g_free);
    const Hactl__ViewPool *named = cli_pool_named_find(view, name);
    if (named && !style->no_headings) {
        cli_pool_named_table(style, view, named, out);
        g_string_append_c(out, '\n');
    }
    for (guint i = 0; i < G_N_ELEMENTS(columns); i++)
        cli_table_column(table, columns[i], i < 2 ? CLI_COLUMN_LEFT : CLI_COLUMN_RIGHT);
    for (gsize k = 0; k < view->n_nodes; k++) {
        const Hactl__ReportStorage *storage = find(view->nodes[k], name);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, view->nodes[k]->node);
        add_state(table, storage);
        take_numbers(table, storage);
    }
    cli_table_append(table, out, 0);
    g_ptr_array_add(all, pool_of(view, name));
    append_reasons(style, view, all, out);
}

/* ---- the check ---- */

guint cli_pool_check(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GPtrArray) all = pools_of(view);
    guint n = append_reasons(style, view, all, out), n_pools = count_pools(all);
    n += cli_pool_named_problems(style, view, out);
    if (!n)
        g_string_append_printf(out, "%u pool%s checked, no problems found\n", n_pools, n_pools == 1 ? "" : "s");
    return n;
}

/* ---- JSON ---- */

static void add_number(JsonBuilder *json, const char *name, gboolean known, gint64 number)
{
    json_builder_set_member_name(json, name);
    if (known)
        json_builder_add_int_value(json, number);
    else
        json_builder_add_null_value(json);
}

static void add_node(JsonBuilder *json, const Hactl__ViewNode *node, const Hactl__ReportStorage *storage)
{
    Grade grade = grade_of(storage);
    gboolean sized = storage && storage->total_bytes;
    json_builder_begin_object(json);
    cli_json_text(json, "node", node->node);
    cli_json_text(json, "state", grade.word);
    cli_json_text(json, "reason", grade.text);
    add_number(json, "latency_us", storage && storage->latency_us, storage ? storage->latency_us : 0);
    add_number(json, "latency_high_us", storage && storage->latency_us, storage ? storage->latency_high_us : 0);
    add_number(json, "size_bytes", sized, sized ? (gint64)storage->total_bytes : 0);
    add_number(json, "free_bytes", sized, sized ? (gint64)storage->free_bytes : 0);
    add_number(json, "full_in_s", sized && storage->full_in_s, sized ? storage->full_in_s : 0);
    json_builder_end_object(json);
}

static void add_pool(JsonBuilder *json, const Hactl__View *view, const Pool *pool)
{
    json_builder_begin_object(json);
    cli_json_text(json, "name", pool->name);
    json_builder_set_member_name(json, "named");
    cli_pool_named_json(json, view, cli_pool_named_find(view, pool->name));
    json_builder_set_member_name(json, "nodes");
    json_builder_begin_array(json);
    for (gsize k = 0; k < view->n_nodes; k++)
        add_node(json, view->nodes[k], pool->on[k]);
    json_builder_end_array(json);
    json_builder_end_object(json);
}

void cli_pool_json_one(JsonBuilder *json, const Hactl__View *view, const char *name)
{
    g_autofree Pool *pool = pool_of(view, name);
    add_pool(json, view, pool);
}

void cli_pool_json(JsonBuilder *json, const Hactl__View *view)
{
    g_autoptr(GPtrArray) all = pools_of(view);
    json_builder_begin_array(json);
    for (guint i = 0; i < all->len; i++)
        add_pool(json, view, all->pdata[i]);
    json_builder_end_array(json);
}
