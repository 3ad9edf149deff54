/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_caller - identify the user at the other end of a socket, from the kernel's information about the process. */
#ifndef IO_CALLER_H
#define IO_CALLER_H

#include <glib.h>
#include <sys/types.h>

/**
 * io_caller_uid - whom to name for a process of @uid: for root the user who logged in and became root since.
 * @root: "", or where a copy of /proc is. Returns: @uid where nobody logged in (a service, cron).
 */
uid_t io_caller_uid(const char *root, uid_t uid, pid_t pid);

/** io_caller_local - the user's name in /etc/passwd: asks nobody, and never waits. Returns: (transfer full); NULL: of a
 * directory, or unknown. */
char *io_caller_local(const char *passwd, uid_t uid);

/** io_caller_name - the same of whatever the system knows users from. May hang. Returns: (transfer full) "uid-1234"
 * for one without a name. */
char *io_caller_name(uid_t uid);

/** io_caller_group - a group's number. May hang. Returns: FALSE: there is none of that name. */
gboolean io_caller_group(const char *name, gid_t *ret_gid);

#endif
