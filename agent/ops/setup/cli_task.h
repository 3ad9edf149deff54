/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_task - declarations of the remote steps (tasks) that cli_task_rows.h lists. */
#ifndef CLI_TASK_H
#define CLI_TASK_H

#include <glib.h>

#define ROW(name, function) gboolean function(const char *input, GString *output, GError **error);
#include "agent/ops/setup/cli_task_rows.h"
#undef ROW

#endif
