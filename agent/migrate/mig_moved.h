/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_moved - rename an image that a VM has moved away from, so that no start uses it but an admin can still find it.
 */
#pragma once

#include <glib.h>

/** mig_moved_name - "PATH.moved-20260102-150405"; pure but for the time zone. Returns: (transfer full). */
char *mig_moved_name(const char *path, gint64 now_s);

/** mig_moved_rename - rename(2), but it never replaces a file: EEXIST. */
int mig_moved_rename(const char *path, const char *name);

/** mig_moved_ssh_command - the mig_ssh_command() that does the same on the host of a libvirt URI. */
GStrv mig_moved_ssh_command(const char *uri, const char *path, const char *name);

/** mig_moved_rename_at - run that command. Returns: whether the file is known to have been renamed. */
gboolean mig_moved_rename_at(const char *uri, const char *path, const char *name);
