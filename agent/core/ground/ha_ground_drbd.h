/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_drbd - the health check fact that a host reports when an LVM pool is on a DRBD device that is at risk of
 * split brain.
 */
#ifndef HA_GROUND_DRBD_H
#define HA_GROUND_DRBD_H

#define HA_GROUND_DRBD "drbd-split" /* subject: the pool; text: "WHAT; REMEDY". Older versions do not report it */

#endif
