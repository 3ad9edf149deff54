/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_moves - print migrations in progress and past migrations, as text and JSON. Pure. */
#ifndef CLI_MOVES_H
#define CLI_MOVES_H

#include "agent/cli/cli_style.h"
#include "agent/core/model/ha_note.h"
#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

/* ---- under way: out of a view ---- */

/** cli_moves_now - a table of them; @vm: nullable: of that one alone. Nothing is appended when none is. */
void cli_moves_now(const CliStyle *style, const Hactl__View *view, const char *vm, GString *out);
/** cli_moves_brief - the same for 80 columns: a short row for each, and its figures in lines below it. */
void cli_moves_brief(const CliStyle *style, const Hactl__View *view, guint indent, GString *out);
/** cli_moves_progress - Returns: permille of the memory that is there. */
guint32 cli_moves_progress(const Hactl__Migration *migration);
/** cli_moves_now_json - adds an array: docs/schema/move-now.json. */
void cli_moves_now_json(JsonBuilder *json, const Hactl__View *view, const char *vm);

/* ---- ended: out of events ---- */

/** cli_moves_ended - those of @notes that tell how a move ended. Returns: (transfer full) HaNote*, oldest first. */
GPtrArray *cli_moves_ended(Hactl__Note *const *notes, gsize n);

/** cli_moves_history - a table of them. @now_s: decides which dates are shown. */
void cli_moves_history(const CliStyle *style, const GPtrArray *ended, gint64 now_s, GString *out);
/** cli_moves_detail - one of them, a line for each thing that is known. */
void cli_moves_detail(const CliStyle *style, const HaNote *ended, gint64 now_s, GString *out);
/** cli_moves_history_json - adds an array: docs/schema/move-ended.json. */
void cli_moves_history_json(JsonBuilder *json, const GPtrArray *ended);

/** cli_moves_pairs - what they took between each two hosts (ha_move_pairs.h). @pairs: HaMovePair*. */
void cli_moves_pairs(const CliStyle *style, const GPtrArray *pairs, GString *out);
/** cli_moves_pairs_json - adds an array: the elements of docs/schema/migrate-stats.json. */
void cli_moves_pairs_json(JsonBuilder *json, const GPtrArray *pairs);

#endif
