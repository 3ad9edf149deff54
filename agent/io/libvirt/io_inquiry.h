/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_inquiry - detect and kill a QEMU that hangs while libvirt probes its capabilities.
 *
 * On a busy host, QEMU 7.2 may accept libvirt's connection in two threads at once. One of them then waits forever for
 * another connection, and libvirt waits for QEMU. Everything that needs the capabilities blocks, including every start
 * and every definition of a domain. Such a QEMU runs no VM; once it is killed, libvirt continues, and probes again when
 * it needs to.
 *
 * On an overloaded host the probe may only be slow, and would be killed each time. So each kill doubles the timeout for
 * the probes of the next IO_INQUIRY_MEMORY_MS.
 */
#ifndef IO_INQUIRY_H
#define IO_INQUIRY_H

#include <glib.h>

#define IO_INQUIRY_DIR "/var/lib/libvirt/qemu"
#define IO_INQUIRY_PATIENCE_MS 30000 /* an answer takes a second, and some on a busy host */
#define IO_INQUIRY_MEMORY_MS 900000

/** The one that is being watched; zeros to begin with. */
typedef struct {
    char name[64]; /* of its directory */
    gint64 since_ms;
    gint64 killed_ms; /* when the last one was ended */
    guint doublings;  /* of the timeout */
} IoInquiry;

/**
 * io_inquiry_end - look, and end one that was there for its timeout. A readdir as a rule: call it every few
 * seconds.
 * @dir: IO_INQUIRY_DIR but in tests. @now_ms: monotonic.
 * Returns: whether one was ended.
 */
gboolean io_inquiry_end(IoInquiry *inquiry, const char *dir, gint64 now_ms);

#endif
