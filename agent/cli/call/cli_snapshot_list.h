/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_snapshot_list - fetch a VM's snapshots from hactld, which lists them for any role, and print them. */
#ifndef CLI_SNAPSHOT_LIST_H
#define CLI_SNAPSHOT_LIST_H

#include "agent/cli/cli_style.h"
#include "agent/definition/io_snapshots.h"

#include <json-glib/json-glib.h>

/** cli_snapshot_fetch - Returns: (transfer full) without firmware content; NULL with a CLI_ERROR. */
IoSnapshots *cli_snapshot_fetch(const char *vm, const char *title, GError **error);

/** cli_snapshot_check_none - for a command that would lose a VM's snapshots. A hactld that does not tell them has not
 * created any. Returns: FALSE with CLI_EXIT_REFUSED. */
gboolean cli_snapshot_check_none(const char *vm, const char *title, GError **error);

/** cli_snapshot_json - the object of snapshot-list.json. */
void cli_snapshot_json(JsonBuilder *json, const char *vm, const IoSnapshots *snapshots);
void cli_snapshot_table(const CliStyle *style, const IoSnapshots *snapshots, GString *out);

/** cli_snapshot_other_disks - the disks that the VM writes to, and that its snapshot @name does not include. Pure.
 * @xml: its definition. Returns: (transfer full) "vdb, vdc"; NULL if there are none. */
char *cli_snapshot_other_disks(const char *xml, const char *name);

#endif
