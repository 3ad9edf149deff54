/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_notifier - list the programs in a directory, either event notifiers (notify.d) or migration hooks (migrate.d), and
 * check that each can run. */
#ifndef IO_NOTIFIER_H
#define IO_NOTIFIER_H

#include <glib.h>

#define IO_NOTIFIER_DIR "/etc/hactl/notify.d"
#define IO_NOTIFIER_HOOKS_DIR "/etc/hactl/migrate.d"
#define IO_NOTIFIERS_MAX 16u

/** io_notifier_list - Returns: (transfer full) char*: paths, ascending, at most IO_NOTIFIERS_MAX. */
GPtrArray *io_notifier_list(const char *dir);

/** io_notifier_fault - of one of them. Returns: (transfer full) what is wrong, a semicolon, what to do; NULL: it can
 * work. */
char *io_notifier_fault(const char *path);

/**
 * io_notifier_faults - files that are there and will never tell anybody anything.
 *
 * A link that leads nowhere; a file that can't be run; an interpreter that is missing, or something of what the script
 * says it needs, in a line "# Needs: jq /usr/sbin/sendmail" among its first: commands, or files by their paths.
 *
 * Returns: (transfer full) char*: name, a colon, what is wrong and what to do.
 */
GPtrArray *io_notifier_faults(const char *dir);

#endif
