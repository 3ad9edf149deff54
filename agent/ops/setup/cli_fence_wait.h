/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_fence_wait - wait until a newly added fence device responds. Pacemaker keeps the results of an older device of
 * the same name, and may start the new one only later, so only results that were not recorded before the addition
 * count.
 */
#ifndef CLI_FENCE_WAIT_H
#define CLI_FENCE_WAIT_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

typedef enum {
    CLI_FENCE_WAITS, /* nobody has tried it yet, or somebody is at it */
    CLI_FENCE_ANSWERS,
    CLI_FENCE_SILENT, /* who tried it failed; another node may still try */
} CliFenceAnswer;

/** cli_fence_known - what is on record of the device @name. Returns: (transfer full) char*. */
GPtrArray *cli_fence_known(const Hactl__View *view, const char *name);

/** cli_fence_answer - by the results that are not @known. @ret_result: borrowed from @view; set unless it waits. */
CliFenceAnswer cli_fence_answer(
    const Hactl__View *view, const char *name, const GPtrArray *known, const Hactl__ViewFenceResult **ret_result);

/**
 * cli_fence_wait - until it answers. A device that fails is removed again.
 * @known: before it was added. @ret_text: (transfer full) how it answers.
 * Returns: FALSE with CLI_EXIT_FAILED, CLI_EXIT_TIMEOUT or CLI_EXIT_INTERRUPTED.
 */
gboolean cli_fence_wait(
    const char *name, const GPtrArray *known, gint64 timeout_s, const char *title, char **ret_text, GError **error);

#endif
