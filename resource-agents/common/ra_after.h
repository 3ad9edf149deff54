/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_after - a fast path for the two actions that follow a migration: answer them without libvirt when they have
 * nothing to do.
 *
 * Pacemaker runs migrate_from on the target only when migrate_to has found the guest there, then stop on the source,
 * then a monitor on the target. Each start of the full resource agent takes CPU time from a guest that has just
 * arrived, and libvirt on the source answers nothing about the VM for 200 ms after its QEMU has exited. Needs only
 * GLib.
 */
#pragma once

#include <glib.h>

typedef struct {
    const char *run_dir, *hooks_dir, *proc_dir;
    const char *resource; /* nullable: its id in the CIB, as Pacemaker gave it */
    const char *vm;       /* the domain's name */
} RaAfter;

/** ra_after_left - migrate_to has seen the VM's QEMU end, and a stop would find nothing to do. It holds for the next
 * action alone. */
void ra_after_left(const char *run_dir, const char *resource);

/** ra_after_is_done - to be asked before every action. Returns: it is a success as things are, or, for
 * "probe", the VM is not running. */
gboolean ra_after_is_done(const RaAfter *after, const char *action);
