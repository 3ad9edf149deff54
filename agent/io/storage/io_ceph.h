/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_ceph - check whether Ceph can tolerate the loss of this host's OSDs and monitor, and set noout for its OSDs during
 * a reboot.
 *
 * Before hactld sets noout, it records the OSDs and an expiry time in Ceph itself, as the config-key hactl/noout/HOST.
 * The host clears its flags once its OSDs are up again. If it does not come back, any other host that runs Ceph clears
 * them when the record has expired. An OSD that had the flag before is not recorded, and keeps it.
 */
#ifndef IO_CEPH_H
#define IO_CEPH_H

#include <glib.h>

#define IO_CEPH_NOOUT_S 1800 /* longer than an update waits for a host to boot */

typedef struct {
    const char *proc; /* "/proc", except in tests */
    const char *node; /* this host */
    gint64 now_s;     /* Unix time, as most hosts have it */
    gboolean reboots; /* this host is about to: set noout if Ceph can spare it */
    guint timeout_ms; /* of each command */
} IoCephQuestion;

/**
 * io_ceph_ask - ask Ceph, and set or clear noout. Blocks. Does nothing on a host without Ceph daemons.
 * @ret_present: the host runs OSDs or a monitor, also in containers.
 * Returns: (transfer full) why Ceph cannot spare the host, or which command failed; NULL: it can.
 */
char *io_ceph_ask(const IoCephQuestion *question, gboolean *ret_present);

#endif
