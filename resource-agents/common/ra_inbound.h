/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_inbound - has a live migration created the VM's QEMU process, and how far is it? Needs GLib alone.
 *
 * The answer comes from the command line and from libvirtd's status file, so it is the same while libvirtd is stalled
 * or restarting. libvirtd saves each phase of the job before it acts, and starts the guest's CPUs only after "prepare".
 */
#ifndef RA_INBOUND_H
#define RA_INBOUND_H

#include "resource-agents/common/ra_qemu.h"

typedef enum {
    RA_INBOUND_NONE,      /* there is no process, or it has booted the guest */
    RA_INBOUND_COPYING,   /* the guest has never run here */
    RA_INBOUND_SWITCHING, /* the switchover or post-copy: it may be running here, and may need its source */
    RA_INBOUND_ENDED,     /* libvirt has no incoming job on record */
} RaInbound;

/** ra_inbound_find - tests move libvirtd's directory with HACTL_QEMU_STATUS_DIR. */
RaInbound ra_inbound_find(const RaQemu *qemu);

#endif
