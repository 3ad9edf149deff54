/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_epoch - the partition with quorum raises the CIB's epoch when it loses a host that is to be fenced.
 *
 * That host may return during its fencing, with more status updates than the majority. The DC would choose its CIB, ask
 * for it after the fencing, and start nothing until timeouts of up to four minutes have ended. Pacemaker 3.0 then also
 * rejects the rebooted host. Source: Pacemaker 2.1.5 and 3.0.0, do_dc_join_finalize() and finalize_sync_callback().
 *
 * A write after the host's return reaches both CIBs and is of no use, so there is no time to start a program. libcib
 * blocks the main thread, so a process of its own waits for the loss.
 */
#ifndef RA_EPOCH_H
#define RA_EPOCH_H

#include <glib.h>

/** ra_epoch_serve - the main loop of that process. */
G_NORETURN void ra_epoch_serve(void);

/** ra_epoch_supervise - a GThreadFunc that keeps that process running. */
G_NORETURN gpointer ra_epoch_supervise(gpointer unused);

#endif
