/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_start_wait - is the start of a running VM complete? QEMU runs before the resource agent has restored the VM's
 * backup checkpoints, and Pacemaker stops the VM again if the agent then fails or times out. Pure.
 */
#ifndef CLI_START_WAIT_H
#define CLI_START_WAIT_H

#include "agent/cli/cli_view.h"

/* All 0 at first. */
typedef struct {
    gint64 limit_ms, since_ms;
} CliStartWait;

/** cli_start_wait - call it with each view. @now_ms: monotonic. Returns: whether the command has to wait. */
gboolean cli_start_wait(CliStartWait *wait, const Hactl__View *view, const char *vm, gint64 now_ms);

/** cli_start_wait_extra_ms - how far the longest start_s exceeds the default. Every group counts, because Pacemaker
 * completes a pending start before it begins another transition. */
gint64 cli_start_wait_extra_ms(const Hactl__View *view);

#endif
