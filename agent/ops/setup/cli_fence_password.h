/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_fence_password - `fence add --ask-password`: reads a password, and stores it in a file on every host. */
#ifndef CLI_FENCE_PASSWORD_H
#define CLI_FENCE_PASSWORD_H

#include <glib.h>

#define CLI_FENCE_PASSWORD_DIR "/etc/hactl/fence"

/**
 * cli_fence_password_ask - for the new device @name; from the terminal without echo, or from standard input.
 * Returns: (transfer full) the file's path; NULL with a CLI_ERROR, and then no host has the file.
 */
char *cli_fence_password_ask(const char *name, const char *title, GError **error);

/** cli_fence_password_forget - remove that file from every host, unless the device exists. A failure is a warning. */
void cli_fence_password_forget(const char *name, const char *title);

#endif
