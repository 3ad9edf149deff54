/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_stall - do a QEMU's requests to one pool still complete?
 *
 * Only the kernel is asked: libvirt and QEMU's monitor may hang with the storage, and their statistics don't tell a
 * hung VM from an idle one. Nothing here touches the storage. A VM counts as stalled after HA_HANG_STALL_MS of this:
 *
 *   file, block   a thread is blocked in one I/O call, and no other call on that descriptor was seen to end
 *   the same, with io='native' or 'io_uring', whose pending requests can't be seen:
 *                 the pool's probe has not returned, and no request has completed
 *   iSCSI, RBD    nothing was received, although these clients ping their servers every 5 s (IO_STALL_PING_MS)
 *   NBD, others   a connection to the server has sent data, and has received nothing since
 *
 * On a saturated link, a ping or an answer waits for the writes before it. So a network disk is not stalled while its
 * server keeps acknowledging HA_FLOW_BYTES.
 */
#ifndef IO_STALL_H
#define IO_STALL_H

#include <glib.h>
#include <sys/types.h>

#define IO_STALL_PING_MS 8000

typedef struct IoStall IoStall;

/**
 * io_stall_new - begin to watch one process. All copied.
 * @proc_dir: "/proc", or a stand-in.
 * @key: the pool, as in HaReportStorage.
 * @others: NULL-terminated: the keys of the VM's other storage, whose connections say nothing of this pool.
 */
IoStall *io_stall_new(const char *proc_dir, pid_t pid, const char *key, const char *const *others);
/** io_stall_free - @stall: nullable. */
void io_stall_free(IoStall *stall);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoStall, io_stall_free)

/**
 * io_stall_look - look once more; to be called about once a second. May block: not on the main loop.
 * @now_ms: monotonic, > 0.
 * @probe_hangs: the pool's probe has not returned.
 * Returns: FALSE and @error when the kernel does not tell; else TRUE and @ret_stalled.
 */
gboolean io_stall_look(IoStall *stall, gint64 now_ms, gboolean probe_hangs, gboolean *ret_stalled, GError **error);

#endif
