/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_cores - how many of this host's cores are idle now. The load average cannot tell: it still counts the previous
 * migration of a drain for a minute, and every process that waits for storage.
 */
#pragma once

#include <glib.h>

/** mig_cores_idle_share - Returns: 0 to 1, between two readings of /proc/stat; 0 if they cannot be compared. */
double mig_cores_idle_share(const char *before, const char *after);

/** mig_cores_idle - measure it, which blocks for a tenth of a second. Returns: 0 if it could not be measured. */
double mig_cores_idle(void);
