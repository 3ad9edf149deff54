/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_halt - warn at once that a command may have no effect, because Pacemaker is not acting on any VM. */
#ifndef CLI_HALT_H
#define CLI_HALT_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

/** cli_halt_warn - say on standard error why Pacemaker starts none of the VMs that are to run. @title: the command.
 * Nothing is said when there are none, or when it starts them. Asks hactld. */
void cli_halt_warn(const char *title);

/** cli_halt_text - the same, of a view. Returns: (transfer full); NULL for nothing. */
char *cli_halt_text(const Hactl__View *view);

#endif
