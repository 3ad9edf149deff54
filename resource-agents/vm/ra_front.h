/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_front - what Pacemaker starts: it runs the agent proper, and answers for it when that can't run.
 *
 * The agent needs some sixty libraries. Half-way through an upgrade one of them may be missing or of the wrong version,
 * and a file may be damaged. Pacemaker takes a monitor that can't run for a VM that has failed, and a stop that can't
 * run for a host that has to be fenced, with all VMs on it. This program needs GLib alone. It looks for the VM's QEMU
 * process meanwhile, and tries again: an upgrade ends.
 *
 * It also answers for a probe that is about to time out. Pacemaker would take the VM to be active on this host, and
 * might stop it on the host where it really runs.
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
    gint64 probe_us;     /* monotonic; for a probe, when the agent proper is given up; 0 for any other action */
} RaFront;

/** ra_front_run - SIGTERM and SIGINT are passed on to the agent. Returns: an RaExit. */
int ra_front_run(const RaFront *front);
