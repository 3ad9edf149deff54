/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_notify - notify systemd that this program is ready, and that its main loop is still running (watchdog).
 *
 * The protocol of sd_notify(3): a datagram to $NOTIFY_SOCKET. Without that variable nothing is sent.
 */
#ifndef IO_NOTIFY_H
#define IO_NOTIFY_H

#include <glib.h>

/** io_notify_send - @state: "READY=1". Returns: FALSE when nobody asked for it, or nobody takes it. */
gboolean io_notify_send(const char *state);

/** io_notify_alive - feed the unit's watchdog; it never waits for systemd. Returns: as io_notify_send(). */
gboolean io_notify_alive(void);

/** io_notify_begin - say that it is ready; then, from the default main context, that it is alive, four times in the
 * unit's WatchdogSec. */
void io_notify_begin(void);

#endif
