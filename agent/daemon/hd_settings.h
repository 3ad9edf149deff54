/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_settings - what hactl.conf(5) says to hactld. */
#ifndef HD_SETTINGS_H
#define HD_SETTINGS_H

#include "agent/core/ha_core.h"
#include "agent/core/settings/ha_conf.h"
#include "agent/sensor/sn_sensors.h"

typedef struct {
    HaSettings core;
    guint32 handover_s;             /* [shutdown] handover_s */
    guint64 reserve_bytes;          /* [host] reserve_mib; 0: io_host's default */
    gboolean sensors_off[SN_KINDS]; /* [sensors] NAME=no */
    char metrics_path[256];         /* [metrics] textfile; "": none */
} HdSettings;

/** hd_settings_of - @conf: borrowed. */
HdSettings hd_settings_of(const HaConf *conf);

#endif
