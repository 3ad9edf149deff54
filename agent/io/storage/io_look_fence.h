/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_look_fence - can this host use the fence devices that it may have to use? Pacemaker has one host monitor a device;
 * that another lacks the password, or the agent, would show when the first one is lost.
 */
#ifndef IO_LOOK_FENCE_H
#define IO_LOOK_FENCE_H

#include <glib.h>

/** io_look_fence - a look of io_facts.h: for each such device a fact "fence-login": subject: its id; text: why it does
 * not answer, NULL: it does; value: ms that it took. Logs in when the device, or a file that it names, has changed, and
 * again as io_fence_round.h says; what failed is tried again at each look, except a rejected login (io_rejected.h). */
void io_look_fence(GPtrArray *facts);

#endif
