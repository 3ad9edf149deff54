/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmd - the commands. Each cmd_*.c defines a command's function and its CliVerb, with the options and the help.
 */
#ifndef CMD_H
#define CMD_H

#include "agent/cli/line/cli_verb.h"

#define ROW(name) extern const CliVerb cmd_verb_##name;
#include "agent/commands/cmd_rows.h"
#undef ROW

/* Functions that another command calls. */
CliExit cmd_node_show(CliRun *run, GError **error);
CliExit cmd_vm_show(CliRun *run, GError **error);
CliExit cmd_migrate_check(CliRun *run, GError **error); /* migrate --check */
CliExit cmd_migrate_out(CliRun *run, GError **error);   /* migrate --to-uri */
/* job follow update; @listed: it is in the list of jobs, else the last one that has ended is meant */
CliExit cmd_update_follow(CliRun *run, gboolean listed, GError **error);

#endif
