/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_tiny_fill - fill the tiny guest's memory with incompressible data. */
#pragma once

#include <stdint.h>

#define HA_TINY_FILL_FROM 0x400000U /* the program is below */

/* Fills @mib MiB with pseudo-random numbers: from HA_TINY_FILL_FROM up to the end of the memory below 4 GiB, which has
 * @low_mib MiB, and the rest from 4 GiB on. Paging must be off, and is off afterwards. */
void ha_tiny_fill(uint32_t mib, uint32_t low_mib);
