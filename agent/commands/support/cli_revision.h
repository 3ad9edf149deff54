/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_revision - detect an outdated manifest. An exported manifest records the cluster's newest change at that time.
 * When it is applied later, the changes that it would revert are listed (docs/manifest.md).
 */
#ifndef CLI_REVISION_H
#define CLI_REVISION_H

#include "agent/cli/line/cli_verb.h"
#include "agent/core/settings/ha_manifest.h"
#include "proto/hactl.pb-c.h"

/** cli_revision_of - @id: of the newest event that tells a change. Returns: (transfer full) "7.412". */
char *cli_revision_of(guint64 id);

/**
 * cli_revision_conflicts - which changes since @revision would be taken back? What was applied from a file of the same
 * revision is none.
 * @notes: events that tell changes, oldest first.
 * Returns: (transfer full) char*: what the manifest would change, and the event that changed it last.
 */
GPtrArray *cli_revision_conflicts(const char *revision, Hactl__Note *const *notes, gsize n, const Hactl__Apply *apply);

/** cli_revision_check - name them on standard error. Returns: FALSE with CLI_EXIT_REFUSED when there are any; a dry run
 * goes on. */
gboolean cli_revision_check(const CliRun *run, const HaManifest *manifest, const Hactl__Apply *apply, GError **error);

#endif
