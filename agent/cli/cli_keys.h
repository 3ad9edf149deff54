/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_keys - single key presses on the terminal of standard input, for a display that runs until it is ended. */
#pragma once

#include <glib.h>

/** cli_keys_quit - has q been pressed? Never blocks. The first call turns off the terminal's echo and line editing.
 * Returns: FALSE also if standard input is no terminal, or if hactl runs in its background. */
gboolean cli_keys_quit(void);

/** cli_keys_restore - leave the terminal as it was found. */
void cli_keys_restore(void);
