/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_usage - the load of each host over the last day, as five-minute means of its reports. Pure and bounded. */
#pragma once

#include "agent/core/model/ha_report.h"

#define HA_USAGE_STEP_S 300
#define HA_USAGE_STEPS 288U
#define HA_USAGE_HOSTS_MAX 128U

typedef enum {
    HA_USAGE_CPU,    /* per mille of all cores */
    HA_USAGE_MEMORY, /* per mille of the memory that is not available */
    HA_USAGE_DISK,   /* KiB/s of all VMs, as the next two */
    HA_USAGE_NET_IN,
    HA_USAGE_NET_OUT,
    HA_USAGE_FIGURES
} HaUsageFigure;

typedef struct {
    gint64 time_s; /* Unix: the beginning of its five minutes */
    guint32 of[HA_USAGE_FIGURES];
} HaUsageSample;

typedef struct HaUsage HaUsage;

/** ha_usage_new - @text: nullable; from ha_usage_format. Lines that cannot be read are skipped. */
HaUsage *ha_usage_new(const char *text);
void ha_usage_free(HaUsage *usage);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaUsage, ha_usage_free)

/** ha_usage_put - count one report. One without libvirt says nothing about the VMs, and is left out. @now_s: Unix. */
void ha_usage_put(HaUsage *usage, const HaReport *report, gint64 now_s);
/** ha_usage_get - Returns: (transfer full) HaUsageSample of the last day, oldest first; times without reports have
 * none. */
GArray *ha_usage_get(const HaUsage *usage, const char *node, gint64 now_s);
/** ha_usage_trim - forget the hosts that have no sample in the last day. */
void ha_usage_trim(HaUsage *usage, gint64 now_s);
/** ha_usage_format - a line "TIME FIGURE... HOST" for each sample. Returns: (transfer full). */
char *ha_usage_format(const HaUsage *usage, gint64 now_s);
