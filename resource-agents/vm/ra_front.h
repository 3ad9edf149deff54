/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_front - the small wrapper that Pacemaker executes. It runs the real resource agent, and answers in its place if
 * that cannot run.
 *
 * The agent needs some sixty libraries. Halfway through an upgrade, one of them may be missing or of the wrong version,
 * and a file may be damaged. Pacemaker treats a monitor that cannot run as a failed VM, and a stop that cannot run as a
 * reason to fence the host, with all its VMs. The wrapper needs only GLib. While the agent cannot run, the wrapper
 * looks for the VM's QEMU process, and retries, since an upgrade is temporary.
 *
 * It also answers for a monitor that is about to time out, as on an overloaded host. Pacemaker would otherwise restart
 * a healthy VM. After a probe, it would consider the VM active on this host, and might stop it where it really runs.
 */
#pragma once

#include <glib.h>

typedef struct {
    const char *program; /* the agent proper */
    const char *proc_dir;
    const char *action;
    const char *vm;
    gint64 end_us;       /* monotonic; an answer is there by then */
    const char *run_dir; /* nullable: where the agent records QEMU processes (ra_qemu.h) */
    gint64 late_us;      /* monotonic; for a monitor, when the agent proper is too slow; 0 for any other action */
    gboolean probe;      /* the monitor does not recur */
} RaFront;

/** ra_front_run - SIGTERM and SIGINT are passed on to the agent. Returns: an RaExit. */
int ra_front_run(const RaFront *front);
