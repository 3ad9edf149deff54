/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_age - the age of a file by the file system's clock, which set its timestamp and may differ from the process's
 * clock. */
#ifndef IO_AGE_H
#define IO_AGE_H

#include <glib.h>

/** io_age_s - Returns: FALSE when @path is not there; else *@ret_s, below 0 when the clock was put back since. */
gboolean io_age_s(const char *path, gint64 *ret_s);

#endif
