/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_rule - the placement rules of a view, in tables and in JSON. Pure. */
#pragma once

#include <json-glib/json-glib.h>

#include "agent/cli/cli_style.h"
#include "agent/core/model/ha_placement.h"
#include "proto/hactl.pb-c.h"

/** cli_rule_find - the named rule @name. Returns: borrowed; NULL if there is none. */
const Hactl__ViewRule *cli_rule_find(const Hactl__View *view, const char *name);
/** cli_rule_read - Returns: (transfer full). */
HaPlacement *cli_rule_read(const Hactl__ViewRule *message);

/** cli_rule_bans - does a hard named rule keep @vm (nullable) of @group (nullable) off @node? */
gboolean cli_rule_bans(const Hactl__View *view, const char *vm, const char *group, const char *node);

/** cli_rule_supported - do all hosts know named rules? An older hactld would drop them from a request, and report
 * success. Returns: FALSE with CLI_EXIT_REFUSED. */
gboolean cli_rule_supported(const Hactl__View *view, const char *title, GError **error);

void cli_rule_show_list(const CliStyle *style, const Hactl__View *view, GString *out);
/** cli_rule_show_unmet - a line for each soft affinity or anti-affinity that does not hold. Other violations are
 * problems. */
void cli_rule_show_unmet(const CliStyle *style, const Hactl__View *view, GString *out);
/** cli_rule_json_all - an array of all rules. */
void cli_rule_json_all(JsonBuilder *json, const Hactl__View *view);
