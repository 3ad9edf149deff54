/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_libvirt_traffic - a domain's disk and network traffic, from libvirt's counters. Internal to io_libvirt. */
#pragma once

#include "agent/core/model/ha_report.h"

#include <libvirt/libvirt.h>

#define IO_LIBVIRT_LATENCIES 3U

/* Sums over all its disks and interfaces. */
typedef struct {
    gint64 at_us; /* monotonic; 0: they could not be read */
    guint64 disk_bytes, disk_requests, disk_ns, in_bytes, out_bytes;
} IoLibvirtCounters;

/** io_libvirt_traffic_read - @record: has the interfaces' statistics. Needs QEMU's monitor, and so may block. */
IoLibvirtCounters io_libvirt_traffic_read(const virDomainStatsRecord *record);

/* Zeroed at first. */
typedef struct {
    IoLibvirtCounters last;
    guint64 disk_bytes_per_s, in_bytes_per_s, out_bytes_per_s;
    guint32 latency_us[IO_LIBVIRT_LATENCIES];
    guint n_samples;
} IoLibvirtTraffic;

void io_libvirt_traffic_put(IoLibvirtTraffic *traffic, const IoLibvirtCounters *now);
/** io_libvirt_traffic_fill - set the three rates and the latency of @vm. */
void io_libvirt_traffic_fill(const IoLibvirtTraffic *traffic, HaReportVm *vm);
