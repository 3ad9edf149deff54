/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_storage_probe - one look at one storage key. Internal to io_storage.
 */
#ifndef IO_STORAGE_PROBE_H
#define IO_STORAGE_PROBE_H

#include "agent/core/model/ha_report.h"

typedef struct IoProbe IoProbe;

/* On the main context, never inside io_probe_begin. Either verdict, or hang and then (perhaps never) returned or
 * a late verdict; after verdict or returned the IoProbe is gone. */
typedef struct {
    /* @said: borrowed; latency_us is that of this look */
    void (*verdict)(const HaReportStorage *said, gpointer data);
    void (*hang)(const char *reason, gpointer data);
    void (*returned)(gpointer data);
} IoProbeHandler;

/**
 * io_probe_begin - look.
 * @key: "PROTOCOL://HOST:PORT[,HOST:PORT...]" (ok when one of them accepts a connection), "rbd://POOL" (ok when the
 * host has Ceph's configuration), an RBD pool's key (ha_rbd.h), "file:DIRECTORY", "block:PATH", "unix:PATH". Any other
 * key's verdict is "not understood".
 * @handler: borrowed, static.
 */
IoProbe *io_probe_begin(const char *key, guint timeout_ms, const IoProbeHandler *handler, gpointer data);
/** io_probe_allow_late - after its timeout, the probe of a path may still give a verdict for @late_ms. */
void io_probe_allow_late(IoProbe *probe, guint late_ms);
/** io_probe_drop - no callback any more. @probe: nullable. */
void io_probe_drop(IoProbe *probe);

#endif
