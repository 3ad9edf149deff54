/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_look_fence - probe whether this host can use every fence device that it may need. Pacemaker monitors a device from
 * only one host, so a missing password or agent on another would go unnoticed until the first one fails.
 */
#ifndef IO_LOOK_FENCE_H
#define IO_LOOK_FENCE_H

#include <glib.h>

/** io_look_fence - a look of io_facts.h: for each such device a fact "fence-login": subject: its id; text: why it does
 * not answer, NULL: it does; value: ms that it took. Logs in when the device, or a file that it names, has changed, and
 * again as io_fence_round.h says; what failed is tried again at each look, except a rejected login (io_rejected.h). */
void io_look_fence(GPtrArray *facts);

#endif
