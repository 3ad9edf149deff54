/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_start_order - the order in which to request starts. Pacemaker orders only the starts that it knows of together,
 * so a VM must not be requested before those that its group waits for. Pure. */
#ifndef CLI_START_ORDER_H
#define CLI_START_ORDER_H

#include "agent/cli/cli_view.h"

/** cli_start_order - @view: nullable. @vms: @n names, known or not.
 * Returns: (transfer full) guint: each index of @vms, ascending unless the groups' `after` says otherwise. */
GArray *cli_start_order(const Hactl__View *view, char *const *vms, guint n);

#endif
