/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sn_sensors - hactld's hardware monitoring of its own host: sensors that poll periodically, each in a process or
 * thread that may hang without harm.
 *
 * A sensor only fetches data. The readers in agent/health parse it, and ha_health evaluates it. A sensor that has
 * nothing to poll on this host (no BMC, no smartctl) reports nothing: it counts as neither healthy nor broken.
 */
#ifndef SN_SENSORS_H
#define SN_SENSORS_H

#include "agent/core/model/ha_fence_device.h"
#include "agent/core/model/ha_report.h"

typedef enum {
    SN_EDAC,         /* memory controllers: /sys */
    SN_HWMON,        /* temperatures and fans: /sys */
    SN_NETWORK,      /* links and bonds: /sys, /proc */
    SN_KMSG,         /* the kernel's log */
    SN_SMART,        /* disks: smartctl */
    SN_IPMI_SEL,     /* the BMC's event log: ipmitool */
    SN_IPMI_SENSORS, /* the BMC's sensors: ipmitool */
    SN_REDFISH,      /* the same by Redfish: curl */
    SN_KINDS
} SnKind;

const char *sn_kind_name(SnKind kind);

typedef struct {
    const char *root;         /* "" for the real /sys, /proc and /dev; a directory in tests */
    const char *state_dir;    /* where the place in the BMC's event log is kept */
    const char *rejected_dir; /* where a rejected login to the BMC is recorded (io_rejected.h) */
    gboolean off[SN_KINDS];
    guint quicker; /* tests: looks come so many times as often; 0: as they should */
} SnOptions;

typedef struct SnSensors SnSensors;

/** sn_sensors_new - begin to look. @changed: an alert came or ended, or a sensor broke or works again. */
SnSensors *sn_sensors_new(const SnOptions *options, void (*changed)(gpointer data), gpointer data);
/** sn_sensors_free - @sensors: nullable. What hangs is left behind. */
void sn_sensors_free(SnSensors *sensors);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SnSensors, sn_sensors_free)

/** sn_sensors_set_bmc - how the host's own BMC is reached over the network. @access: borrowed, nullable: unknown. Where
 * the host has a device for its BMC, /dev/ipmi0, that is used. */
void sn_sensors_set_bmc(SnSensors *sensors, const HaFenceAccess *access);

/** sn_sensors_fill - into the report's sensors and alerts. */
void sn_sensors_fill(const SnSensors *sensors, HaReport *report);

#endif
