/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_off - shut down the guest of a VM on this host while Pacemaker still considers the VM started.
 *
 * The marker file DIR/ID (ha_vm_name.h) holds the deadline for the shutdown, in decimal microseconds of the monotonic
 * clock. The resource agent reads it (resource-agents/common/ra_off.h): its monitor reports success for a guest that is
 * off, and its stop asks the guest only until the deadline. The shutdown request is also sent by the agent, which is
 * called with `shutdown` in a separate process.
 */
#ifndef IO_OFF_H
#define IO_OFF_H

#include "agent/io/libvirt/io_agent.h"

#define IO_OFF_AGENTS_MAX 64u /* at once; the others are asked when it is their turn */

typedef struct IoOff IoOff;

/** io_off_new - @dir, @agent: copied. Returns: (transfer full). */
IoOff *io_off_new(const char *dir, const char *agent);
/** io_off_free - @off: nullable. Ends the agents that it has called; the marks stay. */
void io_off_free(IoOff *off);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoOff, io_off_free)

/**
 * io_off_ask - ask the guest, or go on asking; may be repeated.
 * @definition: nullable: the VM's hash, by which the agent tells it from another of that name.
 * @left_ms: its time; 0: it is over; below 0: the guest stays on, and the mark goes.
 * Returns: FALSE and @error when the mark can't be written or removed.
 */
gboolean io_off_ask(IoOff *off, const char *vm, const char *definition, gint64 left_ms, GError **error);

/** io_off_busy - are guests still being asked? */
gboolean io_off_busy(const IoOff *off);

#endif
