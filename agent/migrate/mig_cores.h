/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_cores - how many of this host's cores are idle. The load average still counts the previous migration of a drain,
 * and every process that waits for storage. A sample of /proc/stat counts the work of starting this migration. Both
 * show too few, so the higher figure is taken.
 */
#pragma once

#include <glib.h>

/** mig_cores_idle_share - Returns: 0 to 1, between two readings of /proc/stat; 0 if they cannot be compared. */
double mig_cores_idle_share(const char *before, const char *after);

/** mig_cores_idle - measure it, which may block for a tenth of a second. Returns: 0 if it could not be measured. */
double mig_cores_idle(void);
