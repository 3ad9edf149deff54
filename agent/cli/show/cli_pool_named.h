/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_named - the named pools of a view, for `hactl pool list`, `show` and `check`. Pure. */
#ifndef CLI_POOL_NAMED_H
#define CLI_POOL_NAMED_H

#include "agent/cli/cli_style.h"
#include "agent/cli/show/cli_json.h"

/** cli_pool_named_key - the key under which hosts report it: "file:/srv/hactl/nas". Returns: (transfer full). */
char *cli_pool_named_key(const Hactl__ViewPool *pool);
/** cli_pool_named_find - by its name or its key. Returns: borrowed; NULL if no named pool has either. */
const Hactl__ViewPool *cli_pool_named_find(const Hactl__View *view, const char *name_or_key);

/** cli_pool_named_table - a row for each, with its size and free space. @only: nullable: for this one alone. */
void cli_pool_named_table(const CliStyle *style, const Hactl__View *view, const Hactl__ViewPool *only, GString *out);
/** cli_pool_named_problems - a line for each pool that a host could not set up or remove. Returns: how many. */
guint cli_pool_named_problems(const CliStyle *style, const Hactl__View *view, GString *out);

/** cli_pool_named_json - the value of "named" in docs/schema/pool.json. @pool: nullable. */
void cli_pool_named_json(JsonBuilder *json, const Hactl__View *view, const Hactl__ViewPool *pool);

#endif
