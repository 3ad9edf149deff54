/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_scope - the CPU weight of the systemd scope in which libvirt runs a domain.
 *
 * libvirt's cpu_shares sets the same property, but also adds <shares> to the live XML. From there it would travel into
 * migrations, snapshots and saved states, look like the definition's own value, and keep the domain from starting on a
 * host without a CPU controller. It is also not scaled between cgroup v1 and v2. The scope's property leaves no trace
 * in libvirt, systemd scales it, and it ends with the QEMU process.
 */
#ifndef IO_SCOPE_H
#define IO_SCOPE_H

#include <glib.h>

typedef enum {
    IO_SCOPE_DONE,
    IO_SCOPE_INEFFECTIVE, /* done, but the host has no CPU controller */
    IO_SCOPE_NONE,        /* QEMU runs in no scope of that domain, as on a host without systemd-machined */
    IO_SCOPE_GONE,        /* the domain has ended */
    IO_SCOPE_FAILED,
} IoScopeOutcome;

/**
 * io_scope_set_weight - give a domain's scope the weight ha_weight_next(). Blocks for up to two calls of systemctl.
 * @id: libvirt's id of the domain @vm, so that a later start of it is not affected. @wanted: 0 for none.
 * @ret_weight: set with DONE and INEFFECTIVE: the scope's weight now, 0 for none. @error: set with FAILED.
 */
IoScopeOutcome io_scope_set_weight(const char *vm, int id, guint32 wanted, guint32 *ret_weight, GError **error);

/**
 * io_scope_read - find the scope of the domain @id in @cgroups, the text of /proc/PID/cgroup.
 * @controllers: nullable; the text of cgroup v2's cgroup.controllers.
 * @ret_effective: whether a CPU controller of either cgroup version applies to the scope.
 * Returns: (transfer full) the unit's name; NULL if there is none.
 */
char *io_scope_read(const char *cgroups, const char *controllers, int id, gboolean *ret_effective);

#endif
