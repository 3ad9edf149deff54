/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_updates - print planned and past software updates of the hosts. */
#ifndef CLI_UPDATES_H
#define CLI_UPDATES_H

#include "agent/cli/cli_style.h"
#include "agent/core/history/ha_update_record.h"
#include "agent/wire/wire_control.h"

#include <json-glib/json-glib.h>

/** cli_updates_plan - in which order the hosts would go. */
void cli_updates_plan(const CliStyle *style, const Hactl__UpdatePlan *plan, GString *out);
void cli_updates_plan_json(JsonBuilder *json, const Hactl__UpdatePlan *plan);

/** cli_updates_notes - Returns: (transfer full) HaNote*, those that can be read. */
GPtrArray *cli_updates_notes(Hactl__Note *const *notes, gsize n);

/** cli_updates_list - @records: HaUpdateRecord*. */
void cli_updates_list(const CliStyle *style, const GPtrArray *records, gint64 now_s, GString *out);
void cli_updates_show(const CliStyle *style, const HaUpdateRecord *record, gint64 now_s, GString *out);
/** cli_updates_json - one object; @whole: with packages and VMs. */
void cli_updates_json(JsonBuilder *json, const HaUpdateRecord *record, gboolean whole);

#endif
