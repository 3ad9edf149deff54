/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cards - speed and traffic of this host's network cards, out of /sys. A bond counts as one card. */
#pragma once

#include "agent/core/model/ha_report.h"

/**
 * io_cards_read - the cards that carry guests, a bridge or an address, and whose speed is known. May block.
 * @net: "/sys/class/net", or a stand-in.
 * @addressed: the interfaces that have an address. @migration: the one that migrations take; NULL: any of those may.
 * @pools: nullable; interface -> GPtrArray of the keys of the pools whose servers are reached through it.
 * Returns: (transfer full) HaReportCard*, ascending name, with byte counters in place of the two rates, and with
 * entries for the members of bonds.
 */
GPtrArray *io_cards_read(const char *net, const char *const *addressed, const char *migration, GHashTable *pools);

/** io_cards_rates - add to @cards those that are in both readings, with their rates. @passed_us: > 0. */
void io_cards_rates(const GPtrArray *before, const GPtrArray *now, gint64 passed_us, GPtrArray *cards);

typedef struct IoCards IoCards;

IoCards *io_cards_new(void);
void io_cards_free(IoCards *io);
/** io_cards_fill - set the report's cards from the last two readings, and begin the next one if it is due.
 * @report: with its storage. */
void io_cards_fill(IoCards *io, HaReport *report);
