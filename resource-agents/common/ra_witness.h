/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_witness - asks a member of the cluster whether a VM has a QEMU process there. The question and the answer travel
 * in a corosync process group, so they need neither libvirt, Pacemaker nor hactld on that host.
 *
 * Both sides run on the default main context. libvirt uses that in the resource agent, which therefore asks by running
 * `hactl-guard ask`.
 */
#ifndef RA_WITNESS_H
#define RA_WITNESS_H

#include <glib.h>

#define RA_WITNESS_PROGRAM "/usr/lib/hactl/hactl-guard"
#define RA_WITNESS_MS 3000U
#define RA_WITNESS_ABSENT "absent"
#define RA_WITNESS_PRESENT "present" /* also while the process is exiting */
#define RA_WITNESS_UNKNOWN "unknown"

/** ra_witness_serve - answer the questions for this host, across restarts of corosync. */
G_NORETURN void ra_witness_serve(void);

/** ra_witness_ask - waits for at most RA_WITNESS_MS. @uuid: may be empty. Returns: (transfer full) one of the words
 * above; NULL with @error if there was no answer. */
char *ra_witness_ask(const char *node, const char *vm, const char *uuid, GError **error);

#endif
