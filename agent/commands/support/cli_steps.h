/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_steps - apply a manifest step by step (ha_apply_step.h), and wait for Pacemaker after each. */
#ifndef CLI_STEPS_H
#define CLI_STEPS_H

#include "agent/commands/support/cli_manifest.h"

/**
 * cli_steps_apply - have the leader write all steps. Most manifests have one.
 * @shown: the plan that the admin has seen. No later step touches a VM that it does not change.
 *
 * Returns: FALSE with an error; CLI_EXIT_PARTIAL or CLI_EXIT_INTERRUPTED once a step has been written.
 */
gboolean cli_steps_apply(const CliRun *run, const MfFile *file, const Hactl__Apply *shown, GError **error);

/** cli_steps_disarm - send @request until the cluster is disarmed. Only a large one has several steps (ha_disarm.h). */
gboolean cli_steps_disarm(const CliRun *run, const Hactl__Request *request, GError **error);

typedef enum { CLI_LOAD_IDLE, CLI_LOAD_ACTIVE, CLI_LOAD_BEHIND } CliLoad;

/* All 0 at first. */
typedef struct {
    guint idle;       /* answers in a row */
    gint64 behind_ms; /* when Pacemaker last had a backlog */
} CliStepWait;

/** cli_steps_may_continue - take in Pacemaker's @load, @waited_ms after a step. Pure. Returns: whether the wait ends.
 */
gboolean cli_steps_may_continue(CliStepWait *wait, CliLoad load, gint64 waited_ms);

#endif
