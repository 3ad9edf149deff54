/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_collect - this host's part of `hactl report`. cli_collect.c lists everything that is collected.
 *
 * It needs no daemon and does not access shared storage. Each command has a timeout, and what fails is listed in the
 * part's notes.txt.
 */
#ifndef CLI_COLLECT_H
#define CLI_COLLECT_H

#include <glib.h>

#define CLI_COLLECT_S 240 /* the longest that a busy host should need */

/**
 * cli_collect - @root: put before each path; "" except in tests. @dir: the part's directory in the archive.
 * @since_s: Unix time at which the logs begin.
 * Returns: (transfer full) a part of an archive (cli_tar.h), without secrets.
 */
GBytes *cli_collect(const char *root, const char *dir, gint64 since_s);

#endif
