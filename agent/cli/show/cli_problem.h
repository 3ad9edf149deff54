/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_problem - what in a view needs an admin, the worst first, each with its remedy. Pure.
 */
#ifndef CLI_PROBLEM_H
#define CLI_PROBLEM_H

#include "agent/core/problem/ha_finding.h"
#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

/** cli_severity_word - as `hactl status` has it: "critical" or "warning". */
const char *cli_severity_word(HaFindingSeverity severity);

/** cli_problem_list - Returns: (transfer full) HaFinding*: critical ones first, then cluster, nodes, VMs in the view's
 * order. */
GPtrArray *cli_problem_list(const Hactl__View *view);
/** cli_problem_json - the same as an array, each with the host and the VMs that it is about. */
void cli_problem_json(JsonBuilder *json, const Hactl__View *view);

#endif
