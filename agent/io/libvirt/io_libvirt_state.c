/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_libvirt_state.h"

#include <libvirt/libvirt.h>

static HaVmState running(int reason, IoLibvirtJob job)
{
    if (reason == VIR_DOMAIN_RUNNING_POSTCOPY_FAILED)
        return HA_VM_POSTCOPY_BROKEN;
    return job == IO_LIBVIRT_JOB_OUTGOING ? HA_VM_MIGRATING : HA_VM_RUNNING;
}

static HaVmState paused(int reason, IoLibvirtJob job)
{
    switch (reason) {
    case VIR_DOMAIN_PAUSED_IOERROR:
        return HA_VM_IO_ERROR;
    case VIR_DOMAIN_PAUSED_CRASHED:
        return HA_VM_CRASHED;
    case VIR_DOMAIN_PAUSED_POSTCOPY_FAILED:
        return HA_VM_POSTCOPY_BROKEN;
    case VIR_DOMAIN_PAUSED_POSTCOPY: /* the source, whose guest runs on the target already */
        return HA_VM_MIGRATING;
    case VIR_DOMAIN_PAUSED_MIGRATION: /* the source in its last moments, or the target */
        return job == IO_LIBVIRT_JOB_OUTGOING ? HA_VM_MIGRATING : HA_VM_INCOMING;
    case VIR_DOMAIN_PAUSED_STARTING_UP: /* a target, or a start that may take minutes and may fail: no guest runs yet */
        return HA_VM_INCOMING;
    default: /* by a user, a snapshot, a save, a watchdog, ... */
        return job == IO_LIBVIRT_JOB_OUTGOING ? HA_VM_MIGRATING : HA_VM_PAUSED;
    }
}

HaVmState io_libvirt_state(int state, int reason, IoLibvirtJob job)
{
    switch (state) {
    case VIR_DOMAIN_SHUTOFF:
        return HA_VM_ABSENT;
    case VIR_DOMAIN_CRASHED:
        return HA_VM_CRASHED;
    case VIR_DOMAIN_PAUSED:
        return paused(reason, job);
    case VIR_DOMAIN_PMSUSPENDED:
        return job == IO_LIBVIRT_JOB_OUTGOING ? HA_VM_MIGRATING : HA_VM_PAUSED;
    case VIR_DOMAIN_RUNNING:
        return running(reason, job);
    default: /* blocked, being shut down, or not known to us: QEMU is there */
        return job == IO_LIBVIRT_JOB_OUTGOING ? HA_VM_MIGRATING : HA_VM_RUNNING;
    }
}

IoLibvirtDoubt io_libvirt_state_doubt(int state, int reason, IoLibvirtJob job)
{
    if (state == VIR_DOMAIN_PAUSED && (reason == VIR_DOMAIN_PAUSED_MIGRATION || reason == VIR_DOMAIN_PAUSED_POSTCOPY ||
                                          reason == VIR_DOMAIN_PAUSED_POSTCOPY_FAILED))
        return IO_LIBVIRT_DOUBT_HALF;
    if (job == IO_LIBVIRT_JOB_OUTGOING)
        return IO_LIBVIRT_DOUBT_LEAVES;
    return state == VIR_DOMAIN_RUNNING && reason == VIR_DOMAIN_RUNNING_MIGRATION_CANCELED ? IO_LIBVIRT_DOUBT_RETURNED
                                                                                          : IO_LIBVIRT_DOUBT_NONE;
}

gboolean io_libvirt_state_needs_job(int state, int reason)
{
    return state == VIR_DOMAIN_PAUSED &&
           (reason == VIR_DOMAIN_PAUSED_MIGRATION || reason == VIR_DOMAIN_PAUSED_STARTING_UP);
}

gboolean io_libvirt_state_is_aborted(int state, HaVmState before)
{
    return state == VIR_DOMAIN_SHUTDOWN && before == HA_VM_INCOMING;
}

HaVmOrigin io_libvirt_state_origin(int state, int reason)
{
    if (state != VIR_DOMAIN_RUNNING)
        return HA_ORIGIN_UNKNOWN;
    if (reason == VIR_DOMAIN_RUNNING_BOOTED)
        return HA_ORIGIN_BOOTED;
    return reason == VIR_DOMAIN_RUNNING_MIGRATED ? HA_ORIGIN_MIGRATED : HA_ORIGIN_UNKNOWN;
}
