/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_cards.h"

#include "agent/base/io_task.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/host/io_route.h"
#include "agent/io/storage/io_flow.h"
#include "agent/migrate/mig_link.h"

#include <string.h>

#define PERIOD_MS 10000
#define LOWER "lower_"
#define BYTES_PER_MBIT 125000U
#define ROUTES_READINGS 6U /* the routes to the pools are looked up once in so many readings */
#define MEMBER '/'         /* in a reading, "bond0/eth1" has the counters of that member */

static gboolean has(const char *net, const char *interface, const char *file)
{
    g_autofree char *path = g_build_filename(net, interface, file, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

/* Returns: 0 where the kernel does not know, as for the speed of a card that is down. */
static guint64 number(const char *net, const char *interface, const char *file)
{
    g_autofree char *path = g_build_filename(net, interface, file, NULL), *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) && *text != '-' ? g_ascii_strtoull(text, NULL, 10) : 0;
}

/* Adds the interfaces directly below @name to @found. Returns: whether it has any. */
static gboolean add_lower(const char *net, const char *name, GPtrArray *found, gboolean *has_guests)
{
    g_autofree char *path = g_build_filename(net, name, NULL);
    g_autoptr(GDir) entries = g_dir_open(path, 0, NULL);
    gboolean any = FALSE;
    for (const char *entry; entries && (entry = g_dir_read_name(entries));) {
        if (!g_str_has_prefix(entry, LOWER))
            continue;
        any = TRUE;
        if (has(net, entry + strlen(LOWER), "tun_flags"))
            *has_guests = TRUE;
        else
            g_ptr_array_add(found, g_strdup(entry + strlen(LOWER)));
    }
    return any;
}

static HaReportCard *read_card(const char *net, const char *interface, const char *name)
{
    HaReportCard *card = ha_report_card_new(name);
    card->speed_bytes_per_s = number(net, interface, "speed") * BYTES_PER_MBIT;
    card->in_bytes_per_s = number(net, interface, "statistics/rx_bytes");
    card->out_bytes_per_s = number(net, interface, "statistics/tx_bytes");
    return card;
}

/* Only balance-rr spreads one connection over the members, and broadcast sends it over all of them. */
static gboolean is_hashing_bond(const char *net, const char *name)
{
    g_autofree char *path = g_build_filename(net, name, "bonding/mode", NULL), *mode = NULL;
    return g_file_get_contents(path, &mode, NULL, NULL) &&
           (g_str_has_prefix(mode, "802.3ad") ||
               (g_str_has_prefix(mode, "balance-") && !g_str_has_prefix(mode, "balance-rr")));
}

static void read_members(const char *net, const char *bond, GPtrArray *cards)
{
    g_autoptr(GPtrArray) members = g_ptr_array_new_with_free_func(g_free);
    gboolean guests = FALSE;
    add_lower(net, bond, members, &guests);
    for (guint i = 0; i < members->len; i++) {
        g_autofree char *name = g_strdup_printf("%s%c%s", bond, MEMBER, (const char *)members->pdata[i]);
        ha_sorted_put(cards, read_card(net, members->pdata[i], name));
    }
}

static guint count_cards(const GPtrArray *cards)
{
    guint n = 0;
    for (guint i = 0; i < cards->len; i++)
        n += !strchr(((const HaReportCard *)cards->pdata[i])->name, MEMBER);
    return n;
}

/* Returns: borrowed from @cards; NULL if its speed is unknown, or a report has no room for it. */
static HaReportCard *card_of(const char *net, const char *name, GPtrArray *cards)
{
    HaReportCard *card = ha_sorted_find(cards, name);
    if (card || count_cards(cards) >= HA_REPORT_CARDS_MAX || !number(net, name, "speed"))
        return card;
    card = read_card(net, name, name);
    ha_sorted_put(cards, card);
    if (is_hashing_bond(net, name))
        read_members(net, name, cards);
    return card;
}

static void add_pools(HaReportCard *card, const GPtrArray *pools)
{
    for (guint i = 0; pools && i < pools->len && card->pools->len < HA_REPORT_CARD_POOLS_MAX; i++)
        g_ptr_array_add(card->pools, g_strdup(pools->pdata[i]));
    card->addressed = card->pools->len > 0;
}

/* Tells the cards below the interface @top what it is used for. */
static void read_below(const char *net, const char *top, HaReportCard use, GPtrArray *cards)
{
    g_autoptr(GPtrArray) found = g_ptr_array_new_with_free_func(g_free);
    gboolean bridge = has(net, top, "bridge");
    g_ptr_array_add(found, g_strdup(top));
    for (guint i = 0; i < found->len; i++) { /* the kernel permits no cycles */
        const char *name = found->pdata[i];
        gboolean real = has(net, name, "device") || has(net, name, "bonding");
        if (!real && (add_lower(net, name, found, &use.guests) || has(net, name, "bridge")))
            continue;
        /* The ports of a bridge for containers lead nowhere. */
        HaReportCard *card =
            use.guests || ((real || i == 0) && (bridge || use.addressed)) ? card_of(net, name, cards) : NULL;
        if (!card)
            continue;
        card->guests |= use.guests;
        add_pools(card, use.pools);
        card->migrations |= use.migrations;
        if (bridge && card->bridges->len < HA_REPORT_BRIDGES_MAX)
            g_ptr_array_add(card->bridges, g_strdup(top));
    }
}

GPtrArray *io_cards_read(const char *net, const char *const *addressed, const char *migration, GHashTable *pools)
{
    GPtrArray *cards = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_card_free);
    g_autoptr(GDir) dir = g_dir_open(net, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        if (has(net, name, "tun_flags"))
            continue;
        HaReportCard use = {.guests = has(net, name, "macvtap"), .addressed = g_strv_contains(addressed, name)};
        use.migrations = migration ? g_str_equal(name, migration) : use.addressed;
        use.pools = pools ? g_hash_table_lookup(pools, name) : NULL;
        read_below(net, name, use, cards);
    }
    return cards;
}

/* Returns: (transfer full); NULL if the counters have begun anew. */
static HaReportCard *rates_of(const HaReportCard *is, const GPtrArray *before, double seconds)
{
    const HaReportCard *was = ha_sorted_find(before, is->name);
    if (!was || is->in_bytes_per_s < was->in_bytes_per_s || is->out_bytes_per_s < was->out_bytes_per_s)
        return NULL;
    HaReportCard *card = ha_record_copy(&ha_report_card_record, is);
    card->in_bytes_per_s = (guint64)((double)(is->in_bytes_per_s - was->in_bytes_per_s) / seconds);
    card->out_bytes_per_s = (guint64)((double)(is->out_bytes_per_s - was->out_bytes_per_s) / seconds);
    return card;
}

/* A connection is limited by its member, and a VM that arrives may be hashed to the busiest one. */
static void take_busiest_member(HaReportCard *bond, const GPtrArray *before, const GPtrArray *now, double seconds)
{
    g_autofree char *prefix = g_strdup_printf("%s%c", bond->name, MEMBER);
    guint64 speed = G_MAXUINT64, in = 0, out = 0;
    for (guint i = 0; i < now->len; i++) {
        const HaReportCard *is = now->pdata[i];
        HaReportCard *member =
            is->speed_bytes_per_s && g_str_has_prefix(is->name, prefix) ? rates_of(is, before, seconds) : NULL;
        if (!member)
            continue;
        speed = MIN(speed, member->speed_bytes_per_s);
        in = MAX(in, member->in_bytes_per_s);
        out = MAX(out, member->out_bytes_per_s);
        ha_report_card_free(member);
    }
    if (speed == G_MAXUINT64)
        return;
    bond->speed_bytes_per_s = speed;
    bond->in_bytes_per_s = in;
    bond->out_bytes_per_s = out;
}

void io_cards_rates(const GPtrArray *before, const GPtrArray *now, gint64 passed_us, GPtrArray *cards)
{
    double seconds = (double)passed_us / G_USEC_PER_SEC;
    for (guint i = 0; i < now->len; i++) {
        const HaReportCard *is = now->pdata[i];
        HaReportCard *card = strchr(is->name, MEMBER) ? NULL : rates_of(is, before, seconds);
        if (!card)
            continue;
        take_busiest_member(card, before, now, seconds);
        g_ptr_array_add(cards, card);
    }
}

/* ---- in a thread: a card's speed is read under a lock that a stuck driver may hold ---- */

struct IoCards {
    IoTask *task;            /* nullable */
    GPtrArray *before, *now; /* nullable: the last two readings */
    gint64 before_us, now_us, due_us;
    GHashTable *pools; /* nullable: as for io_cards_read; never changed, so a thread may share it */
    guint n_readings;
};

typedef struct {
    GPtrArray *keys;   /* of the pools */
    GHashTable *pools; /* NULL: to be looked up */
    GPtrArray *cards;
} Reading;

static void reading_free(gpointer data)
{
    Reading *reading = data;
    g_clear_pointer(&reading->keys, g_ptr_array_unref);
    g_clear_pointer(&reading->pools, g_hash_table_unref);
    g_clear_pointer(&reading->cards, g_ptr_array_unref);
    g_free(reading);
}

static GHashTable *find_routes(const GPtrArray *keys)
{
    GHashTable *pools = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    for (guint i = 0; i < keys->len; i++) {
        g_auto(GStrv) servers = io_flow_servers(keys->pdata[i]);
        for (char **server = servers; *server; server++) {
            g_autofree char *interface = mig_link_to(*server);
            if (!interface)
                continue;
            g_strdelimit(interface, ":", '\0'); /* eth0:1 is a label of an address */
            if (!g_hash_table_contains(pools, interface))
                g_hash_table_insert(pools, g_strdup(interface), g_ptr_array_new_with_free_func(g_free));
            GPtrArray *its = g_hash_table_lookup(pools, interface);
            if (!g_ptr_array_find_with_equal_func(its, keys->pdata[i], g_str_equal, NULL))
                g_ptr_array_add(its, g_strdup(keys->pdata[i]));
        }
    }
    return pools;
}

static gpointer work(gpointer input)
{
    const Reading *asked = input;
    Reading *reading = g_new0(Reading, 1);
    g_auto(GStrv) addressed = io_route_addressed();
    g_autofree char *migration = io_route_migration_card();
    reading->pools = asked->pools ? g_hash_table_ref(asked->pools) : find_routes(asked->keys);
    reading->cards = io_cards_read(MIG_LINK_NET_DIR, (const char *const *)addressed, migration, reading->pools);
    return reading;
}

static void on_done(gpointer result, gpointer data)
{
    IoCards *io = data;
    Reading *reading = result;
    gint64 now_us = g_get_monotonic_time();
    g_clear_pointer(&io->before, g_ptr_array_unref);
    g_clear_pointer(&io->pools, g_hash_table_unref);
    *io = (IoCards){NULL, io->now, g_steal_pointer(&reading->cards), io->now_us, now_us,
        now_us + PERIOD_MS * G_TIME_SPAN_MILLISECOND, g_steal_pointer(&reading->pools), io->n_readings + 1};
    reading_free(reading);
}

static Reading *reading_for(const IoCards *io, const HaReport *report)
{
    Reading *reading = g_new0(Reading, 1);
    reading->keys = g_ptr_array_new_with_free_func(g_free);
    reading->pools = io->pools && io->n_readings % ROUTES_READINGS != 1 ? g_hash_table_ref(io->pools) : NULL;
    for (guint i = 0; i < report->storage->len; i++) {
        const HaReportStorage *storage = report->storage->pdata[i];
        if (storage->ok)
            g_ptr_array_add(reading->keys, g_strdup(storage->key));
    }
    return reading;
}

static void forget(gpointer data)
{
    IoCards *io = data;
    g_clear_pointer(&io->before, g_ptr_array_unref);
    g_clear_pointer(&io->now, g_ptr_array_unref);
}

static void on_returned(gpointer data)
{
    ((IoCards *)data)->task = NULL;
}

IoCards *io_cards_new(void)
{
    return g_new0(IoCards, 1);
}

void io_cards_free(IoCards *io)
{
    io_task_drop(io->task);
    forget(io);
    g_clear_pointer(&io->pools, g_hash_table_unref);
    g_free(io);
}

void io_cards_fill(IoCards *io, HaReport *report)
{
    static const IoTaskHandler handler = {on_done, forget, on_returned};
    if (!io->task && g_get_monotonic_time() >= io->due_us) {
        io->task = io_task_run(
            "cards", work, reading_for(io, report), reading_free, reading_free, PERIOD_MS, &handler, io, NULL);
        if (!io->task) /* no figures are better than old ones; the next report tries again */
            forget(io);
    }
    if (io->before)
        io_cards_rates(io->before, io->now, io->now_us - io->before_us, report->cards);
}
