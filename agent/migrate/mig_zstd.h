/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_zstd - how fast one core of this host compresses memory, as QEMU's transport zstd does. */
#pragma once

#include <glib.h>

/** mig_zstd_mibps - measure it on a piece of this program, which takes a few milliseconds of CPU time.
 * Returns: MiB/s before compression; 0 if it could not be measured. */
guint mig_zstd_mibps(void);
