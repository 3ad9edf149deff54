/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_outside - run hactl outside hactld's service, which may write neither below /etc nor to the storage. */
#pragma once

#include "agent/base/io_tool.h"

/** hd_outside_run - io_tool_run in a transient unit. @option: one for systemd-run. @words: hactl's arguments. */
IoTool *hd_outside_run(
    const char *option, const char *const *words, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data);
