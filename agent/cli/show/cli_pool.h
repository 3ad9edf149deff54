/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool - print the storage that VMs need, and which hosts can reach it. Pure: it turns a view into text or JSON. */
#ifndef CLI_POOL_H
#define CLI_POOL_H

#include "agent/cli/show/cli_json.h"
#include "agent/cli/cli_style.h"

/** cli_pool_show - a row a pool, a column a node; then, unless headings are off, a table of the other resources that
 * VMs need on each host (ha_needs_is_hosts); below them what is wrong. */
void cli_pool_show(const CliStyle *style, const Hactl__View *view, GString *out);

/** cli_pool_is_known - does any host look at it? */
gboolean cli_pool_is_known(const Hactl__View *view, const char *name);
/** cli_pool_show_one - a row a node, with its numbers. */
void cli_pool_show_one(const CliStyle *style, const Hactl__View *view, const char *name, GString *out);
/** cli_pool_check - only what is wrong, or that nothing is. Returns: how much. */
guint cli_pool_check(const CliStyle *style, const Hactl__View *view, GString *out);

/** cli_pool_disputes - pools under whose name hosts see different storages that can all be shared, with as many hosts
 * each: what is no host's fault alone. Returns: (transfer full) char *, a sentence each. */
GPtrArray *cli_pool_disputes(const Hactl__View *view);
#define CLI_POOL_DISPUTE_REMEDY "mount the same storage on all hosts"

/** cli_pool_problem - what is wrong with one host's storage, and what to do. Returns: borrowed; NULL: nothing. */
const char *cli_pool_problem(const Hactl__ReportStorage *storage, const char **ret_remedy);

/** cli_pool_json - the array "pools" of docs/schema/pool-list.json; _one: an element of it. */
void cli_pool_json(JsonBuilder *json, const Hactl__View *view);
void cli_pool_json_one(JsonBuilder *json, const Hactl__View *view, const char *name);

#endif
