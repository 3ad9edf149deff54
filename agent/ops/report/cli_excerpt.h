/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_excerpt - the lines of a log or a configuration file that belong in a report. Pure. */
#ifndef CLI_EXCERPT_H
#define CLI_EXCERPT_H

#include <glib.h>

/**
 * cli_excerpt_since - skip the lines before a time.
 * @log: lines that begin like "Dec 26 23:01:59", in local time and within the year before @now_s.
 * Returns: borrowed from @log; all of it if no line has such a time.
 */
const char *cli_excerpt_since(const char *log, gint64 since_s, gint64 now_s);

/** cli_excerpt_tail - Returns: borrowed from @log: all of it if it is shorter than @bytes_max, else the whole lines in
 * its last @bytes_max bytes. A partial line could hold a secret without the name that identifies it. */
const char *cli_excerpt_tail(const char *log, gsize bytes_max);

/** cli_excerpt_qemu - Returns: (transfer full) the messages in a VM's log, without QEMU's command line. */
char *cli_excerpt_qemu(const char *log);

/** cli_excerpt_settings - Returns: (transfer full) @conf without comments and empty lines. */
char *cli_excerpt_settings(const char *conf);

#endif
