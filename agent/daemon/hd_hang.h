/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_hang - which VMs of this host hang on a pool that it has lost (ha_hang.h).
 *
 * While a pool is lost, each VM with a disk there is looked at once a second (io_stall.h), without libvirt. The result
 * goes into the host's report, and into a mark for the resource agent. A pool on which a VM of another host hangs is
 * probed more often: the leader acts only on a recent answer.
 */
#ifndef HD_HANG_H
#define HD_HANG_H

#include "agent/daemon/hd_daemon.h"

typedef struct HdHang HdHang;

HdHang *hd_hang_new(HdDaemon *daemon);
/** hd_hang_free - @hang: nullable. The marks stay, and expire. */
void hd_hang_free(HdHang *hang);

/** hd_hang_fill - facts, into this host's report. */
void hd_hang_fill(const HdHang *hang, HaReport *report);

#endif
