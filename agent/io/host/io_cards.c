/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_cards.h"

#include "agent/base/io_task.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/host/io_route.h"
#include "agent/migrate/mig_link.h"

#include <string.h>

#define PERIOD_MS 10000
#define LOWER "lower_"
#define BYTES_PER_MBIT 125000U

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

/* Returns: borrowed from @cards; NULL if its speed is unknown, or a report has no room for it. */
static HaReportCard *card_of(const char *net, const char *name, GPtrArray *cards)
{
    HaReportCard *card = ha_sorted_find(cards, name);
    guint64 mbit = card || cards->len >= HA_REPORT_CARDS_MAX ? 0 : number(net, name, "speed");
    if (!mbit)
        return card;
    card = ha_report_card_new(name);
    card->speed_bytes_per_s = mbit * BYTES_PER_MBIT;
    card->in_bytes_per_s = number(net, name, "statistics/rx_bytes");
    card->out_bytes_per_s = number(net, name, "statistics/tx_bytes");
    ha_sorted_put(cards, card);
    return card;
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
        card->addressed |= use.addressed;
        card->migrations |= use.migrations;
        if (bridge && card->bridges->len < HA_REPORT_BRIDGES_MAX)
            g_ptr_array_add(card->bridges, g_strdup(top));
    }
}

GPtrArray *io_cards_read(const char *net, const char *const *addressed, const char *migration)
{
    GPtrArray *cards = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_card_free);
    g_autoptr(GDir) dir = g_dir_open(net, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        if (has(net, name, "tun_flags"))
            continue;
        HaReportCard use = {.guests = has(net, name, "macvtap"), .addressed = g_strv_contains(addressed, name)};
        use.migrations = migration ? g_str_equal(name, migration) : use.addressed;
        read_below(net, name, use, cards);
    }
    return cards;
}

void io_cards_rates(const GPtrArray *before, const GPtrArray *now, gint64 passed_us, GPtrArray *cards)
{
    double seconds = (double)passed_us / G_USEC_PER_SEC;
    for (guint i = 0; i < now->len; i++) {
        const HaReportCard *is = now->pdata[i], *was = ha_sorted_find(before, is->name);
        if (!was || is->in_bytes_per_s < was->in_bytes_per_s || is->out_bytes_per_s < was->out_bytes_per_s)
            continue;
        HaReportCard *card = ha_record_copy(&ha_report_card_record, is);
        card->in_bytes_per_s = (guint64)((double)(is->in_bytes_per_s - was->in_bytes_per_s) / seconds);
        card->out_bytes_per_s = (guint64)((double)(is->out_bytes_per_s - was->out_bytes_per_s) / seconds);
        g_ptr_array_add(cards, card);
    }
}

/* ---- in a thread: a card's speed is read under a lock that a stuck driver may hold ---- */

struct IoCards {
    IoTask *task;            /* nullable */
    GPtrArray *before, *now; /* nullable: the last two readings */
    gint64 before_us, now_us, due_us;
};

static gpointer work(gpointer unused)
{
    g_auto(GStrv) addressed = io_route_addressed();
    g_autofree char *migration = io_route_migration_card();
    return io_cards_read(MIG_LINK_NET_DIR, (const char *const *)addressed, migration);
}

static void on_done(gpointer cards, gpointer data)
{
    IoCards *io = data;
    gint64 now_us = g_get_monotonic_time();
    g_clear_pointer(&io->before, g_ptr_array_unref);
    *io = (IoCards){NULL, io->now, cards, io->now_us, now_us, now_us + PERIOD_MS * G_TIME_SPAN_MILLISECOND};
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
    g_free(io);
}

void io_cards_fill(IoCards *io, HaReport *report)
{
    static const IoTaskHandler handler = {on_done, forget, on_returned};
    if (!io->task && g_get_monotonic_time() >= io->due_us) {
        io->task =
            io_task_run("cards", work, NULL, NULL, (GDestroyNotify)g_ptr_array_unref, PERIOD_MS, &handler, io, NULL);
        if (!io->task) /* no figures are better than old ones; the next report tries again */
            forget(io);
    }
    if (io->before)
        io_cards_rates(io->before, io->now, io->now_us - io->before_us, report->cards);
}
