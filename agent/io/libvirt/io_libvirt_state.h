/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_libvirt_state - what libvirt's state, its reason and the running job mean to hactl. Pure.
 */
#ifndef IO_LIBVIRT_STATE_H
#define IO_LIBVIRT_STATE_H

#include "agent/core/model/ha_report.h"

typedef enum {
    IO_LIBVIRT_JOB_UNKNOWN, /* nobody asked, or no answer yet */
    IO_LIBVIRT_JOB_NONE,
    IO_LIBVIRT_JOB_OUTGOING, /* a migration away from here */
    IO_LIBVIRT_JOB_INCOMING,
    IO_LIBVIRT_JOB_OTHER, /* start, save, backup, snapshot, dump */
} IoLibvirtJob;

/**
 * io_libvirt_state - map.
 * @state: virDomainState. @reason: of that state.
 *
 * Returns: never UNKNOWN. ABSENT for a domain that is shut off. Anything that libvirt says of an active domain and we
 * don't know is RUNNING: to take a running VM for stopped is the worse error.
 */
HaVmState io_libvirt_state(int state, int reason, IoLibvirtJob job);

/** io_libvirt_state_origin - was the domain booted here, or has it migrated here? */
HaVmOrigin io_libvirt_state_origin(int state, int reason);

/* What a migration may have left of a VM here (agent/migrate/mig_settle.h). */
typedef enum {
    IO_LIBVIRT_DOUBT_UNKNOWN, /* libvirt does not answer */
    IO_LIBVIRT_DOUBT_NONE,    /* it is not here, or runs here and goes nowhere */
    IO_LIBVIRT_DOUBT_LEAVES,  /* its memory flows */
    IO_LIBVIRT_DOUBT_HALF,    /* it stands still for the end of a migration */
    IO_LIBVIRT_DOUBT_RETURNED /* it runs again after it had stood still for that */
} IoLibvirtDoubt;

/** io_libvirt_state_doubt - never UNKNOWN. */
IoLibvirtDoubt io_libvirt_state_doubt(int state, int reason, IoLibvirtJob job);

/** io_libvirt_state_needs_job - does the state by itself leave open whether the VM comes or goes? */
gboolean io_libvirt_state_needs_job(int state, int reason);

/** io_libvirt_state_is_aborted - is libvirt ending the QEMU of a failed start or incoming migration? It reports that as
 * a shutdown, although the guest never ran. @before: the same QEMU in the previous sample. */
gboolean io_libvirt_state_is_aborted(int state, HaVmState before);

#endif
