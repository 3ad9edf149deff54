/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_drbd - the fact of a host on which an LVM pool lies on a DRBD device that could split. */
#ifndef HA_GROUND_DRBD_H
#define HA_GROUND_DRBD_H

#define HA_GROUND_DRBD "drbd-split" /* subject: the pool; text: "WHAT; REMEDY". Older versions do not report it */

#endif
