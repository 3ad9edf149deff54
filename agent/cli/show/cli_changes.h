/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_changes - the output of `hactl status --watch --changes --json`: the whole status first, then only what changed,
 * so that a page that shows 5,000 VMs reads kilobytes per second instead of megabytes. Pure, apart from the state that
 * it keeps between lines.
 *
 * A later line has the members that changed. Of `nodes`, `vms` and `groups` it has the elements that changed or are
 * new, each whole, and under `gone` the names of those that are no more. docs/schema/status-changes.json has the form.
 */
#ifndef CLI_CHANGES_H
#define CLI_CHANGES_H

#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

typedef struct CliChanges CliChanges;

/** cli_changes_new - @brief: without the figures that no picture of the cluster shows (--brief). */
CliChanges *cli_changes_new(gboolean brief);
void cli_changes_free(CliChanges *changes);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliChanges, cli_changes_free)

/** cli_changes_next - Returns: (transfer full) the object of the next line. */
JsonNode *cli_changes_next(CliChanges *changes, const Hactl__View *view);

/** cli_changes_brief - leave out of a status what --brief leaves out. */
void cli_changes_brief(JsonObject *status);

#endif
