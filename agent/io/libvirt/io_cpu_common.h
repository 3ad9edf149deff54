/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cpu_common - compute the baseline CPU model that several hosts can all provide to a VM. Blocks. */
#ifndef IO_CPU_COMMON_H
#define IO_CPU_COMMON_H

#include <gio/gio.h>

/** io_cpu_blamed - a call of libvirt about @text has failed. Returns: (transfer full) what libvirt does not know of it,
 * since it is older than the one that made it; NULL: it failed for something else. */
char *io_cpu_blamed(const char *text);

/**
 * io_cpu_common - ask this host's libvirt. A feature that it does not know is not common: this host can't give it.
 * @uri: libvirt's. @texts: char*, at least one: what each host can give (io_cpu_read_own).
 * @counts: of each of @texts: FALSE: it was left out, since libvirt does not know its model.
 * Returns: (transfer full) a <cpu> element for a definition; NULL and @error: the hosts have different architectures or
 * hypervisors, or nothing in common.
 */
char *io_cpu_common(const char *uri, const GPtrArray *texts, gboolean *counts, GError **error);

#endif
