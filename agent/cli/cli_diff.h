/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_diff - compare two texts. */
#ifndef CLI_DIFF_H
#define CLI_DIFF_H

#include <glib.h>

/**
 * cli_diff - what differs, as a unified diff (diff(1)).
 * Returns: (transfer full) "" when nothing does; NULL when diff can't be run.
 */
char *cli_diff(GBytes *old, const char *old_label, GBytes *new, const char *new_label, GError **error);

#endif
