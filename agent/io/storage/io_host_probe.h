/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_host_probe - check whether this host provides something that a VM requires of it (the keys of ha_needs_is_hosts).
 * Blocks, so call it from a worker thread.
 */
#ifndef IO_HOST_PROBE_H
#define IO_HOST_PROBE_H

#include <glib.h>

/**
 * io_host_probe - look.
 * @root: "" but in tests: before /sys and /proc.
 * Returns: (transfer full) what is missing and what to do, "WHAT; REMEDY"; NULL when it is there.
 */
char *io_host_probe(const char *root, const char *key);

/** io_host_probe_asks_libvirt - the answer for @key comes from libvirt, which may be busy for many seconds. */
gboolean io_host_probe_asks_libvirt(const char *key);

/** io_host_probe_size - how much there is of what VMs share, and how much nobody uses: of huge pages. 0: it has no
 * size. */
void io_host_probe_size(const char *root, const char *key, guint64 *ret_total_bytes, guint64 *ret_free_bytes);

#endif
