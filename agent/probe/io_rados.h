/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_rados - log in to Ceph as a starting VM would, and read or write a pool's marker through an OSD.
 *
 * The marker is a RADOS object named after the pool's ID. It is no image, so `rbd ls` does not show it.
 */
#ifndef IO_RADOS_H
#define IO_RADOS_H

#include "agent/core/model/ha_report.h"
#include "agent/image/io_rbd.h"
#include "agent/probe/io_rados_work.h"

#define IO_RADOS_ERROR io_rados_error_quark()
GQuark io_rados_error_quark(void);

typedef struct {
    const IoRbd *rbd;
    IoRadosAct act;
    gboolean asks_blocklist;
    const char *key; /* nullable: in place of rbd->key_file */
} IoRadosVisit;

/** io_rados_visit - blocks for up to 15 s at each step. Returns: FALSE with IO_RADOS_ERROR, "WHAT; REMEDY". */
gboolean io_rados_visit(const IoRadosVisit *visit, IoRadosFound *ret_found, GError **error);

/* On the default main context, with the sequence of IoLookHandler. */
typedef struct {
    /* @said: with the latency and the sizes only. @reason: NULL if the pool is usable. */
    void (*found)(const HaReportStorage *said, const char *reason, gpointer data);
    void (*overdue)(gpointer data);
    void (*returned)(gpointer data);
} IoRadosHandler;

typedef struct IoRadosProbe IoRadosProbe;

/** io_rados_begin - read the marker of the pool @key in a child process (io_child.h). @handler: borrowed, static.
 * Returns: borrowed; NULL with @error if the pool is not set up here, or the system gives no process. */
IoRadosProbe *io_rados_begin(
    const char *key, guint timeout_ms, const IoRadosHandler *handler, gpointer data, GError **error);
/** io_rados_allow_late - see io_child_allow_late. */
void io_rados_allow_late(IoRadosProbe *probe, guint late_ms);
/** io_rados_drop - no callback follows. @probe: nullable. */
void io_rados_drop(IoRadosProbe *probe);

#endif
