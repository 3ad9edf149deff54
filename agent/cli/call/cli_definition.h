/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_definition - a VM's definition on its way between hactld, a file and the admin.
 */
#ifndef CLI_DEFINITION_H
#define CLI_DEFINITION_H

#include "agent/cli/line/cli_verb.h"

/** cli_definition_read - a definition from a file, "-" for standard input: bounded, not empty, made UTF-8
 * (io_definition_text). Returns: (transfer full). */
GBytes *cli_definition_read(const char *path, GError **error);

typedef enum {
    CLI_DEFINITION_WANTED,  /* the one of the next start */
    CLI_DEFINITION_RUNNING, /* the one that the VM was started with */
} CliDefinitionWhich;

/**
 * cli_definition_fetch - ask hactld for it.
 * @ret_hash: nullable; (transfer full).
 * Returns: (transfer full).
 */
GBytes *cli_definition_fetch(
    const char *vm, CliDefinitionWhich which, const char *title, char **ret_hash, GError **error);

/** cli_definition_change - make @xml the VM's definition, if @expected still is. Returns: FALSE with the reason. */
gboolean cli_definition_change(
    const char *vm, const char *expected, GBytes *xml, gboolean allow_local, const char *title, GError **error);

/** cli_definition_store - give every host a copy of @xml, without making it a VM's definition.
 * Returns: (transfer full) its hash. */
char *cli_definition_store(GBytes *xml, const char *title, GError **error);

/** cli_definition_changed_text - what a change means, and what brings it about. Returns: (transfer full). */
char *cli_definition_changed_text(const char *vm);

/** cli_definition_print - the end of a verb that changed one VM: a line, or the JSON of vm-change.json. */
void cli_definition_print(const CliRun *run, const char *vm, const char *text);
void cli_definition_print_exit(const CliRun *run, const char *vm, const char *text, CliExit exit);

#endif
