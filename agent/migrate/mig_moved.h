/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_moved - the name of an image that a VM has left: no start finds it, an admin does. */
#pragma once

#include <glib.h>

/** mig_moved_name - "PATH.moved-20260102-150405"; pure but for the time zone. Returns: (transfer full). */
char *mig_moved_name(const char *path, gint64 now_s);

/** mig_moved_rename - rename(2), but it never replaces a file: EEXIST. */
int mig_moved_rename(const char *path, const char *name);
