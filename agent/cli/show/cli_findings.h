/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_findings - the doctor's findings for people and programs.
 */
#ifndef CLI_FINDINGS_H
#define CLI_FINDINGS_H

#include "agent/check/chk_report.h"
#include "agent/cli/line/cli_verb.h"

#include <json-glib/json-glib.h>

/* Follows a list of findings, each of which ends with its id in brackets. */
#define CLI_FINDINGS_HINT "Run 'hactl help ID' to look up an [ID]."

/** cli_finding_word - "error", "warning" or "note". */
const char *cli_finding_word(HaFindingSeverity severity);
CliColour cli_finding_colour(HaFindingSeverity severity);

/** cli_findings_collect - all facts of these areas (ChkArea), hactld's view among them. Returns: (transfer full). */
ChkFacts *cli_findings_collect(guint areas);

/** cli_findings_show - findings, worst first, each with its fix; a line that counts them last. */
void cli_findings_show(const CliStyle *style, const GPtrArray *findings, GString *out);
/** cli_findings_json - an array. */
void cli_findings_json(JsonBuilder *json, const GPtrArray *findings);

/** cli_findings_exit - @findings: worst first. CLI_EXIT_DONE (none, or notes alone), CLI_EXIT_WARNINGS or CLI_EXIT_ERRORS. */
CliExit cli_findings_exit(const GPtrArray *findings);

#endif
