/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_remedy - extract the commands from a remedy, for programs that turn them into buttons and links.
 *
 * hactl's own checks mark their commands (ha_remedy.h). This is the decoder for remedies that arrive as plain text:
 * from hactld, other hosts, Pacemaker or stored files. Older versions did not put the commands in quotes.
 */
#ifndef CLI_REMEDY_H
#define CLI_REMEDY_H

#include "agent/cli/line/cli_verb.h"

#include <json-glib/json-glib.h>

/** cli_remedy_init - @all: hactl's commands, static. They tell an unquoted "hactl arm" from "hactl moves nothing". */
void cli_remedy_init(const CliVerb *const *all);

/**
 * cli_remedy_commands - @remedy: "run 'hactl vm show vm4' or 'crm_mon -1'"; nullable.
 * Returns: (transfer full) char*, as they stand there: "hactl vm show vm4", "crm_mon -1".
 */
GPtrArray *cli_remedy_commands(const char *remedy);

/** cli_remedy_json - members "remedy" and "commands" of an open object. @commands: char*; NULL: decode them. */
void cli_remedy_json(JsonBuilder *json, const char *remedy, GPtrArray *commands);

#endif
