/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_resource - the resources that a host can run short of (CPU, memory, disk and network bandwidth), and the trend of
 * a VM's use of each. Pure.
 */
#pragma once

#include "agent/core/model/ha_forecast.h"

#define HA_RESOURCE_NEGLIGIBLE 0.02 /* of a capacity: a VM that uses less is not moved for it */

typedef enum {
    HA_RESOURCE_CPU,    /* cores */
    HA_RESOURCE_MEMORY, /* MiB that are resident */
    HA_RESOURCE_DISK,   /* MiB/s on the host's path to the storage, reads and writes together */
    HA_RESOURCE_NET_IN, /* MiB/s on the guests' uplink; each direction has the link's whole speed */
    HA_RESOURCE_NET_OUT,
    HA_RESOURCES
} HaResource;

/** ha_resource_word - for metrics and JSON: "network_out". ha_resource_name - for sentences. Both static. */
const char *ha_resource_word(HaResource resource);
const char *ha_resource_name(HaResource resource);
/** ha_resource_amount - Returns: (transfer full) "12.5 MiB/s". */
char *ha_resource_amount(HaResource resource, double amount);

/** ha_resource_full - the share of its CPU or memory from which on a whole cluster is too small for its VMs. */
double ha_resource_full(HaResource resource);

/* Moving averages of one figure; zeroed at first. Far smaller than an HaForecast, because each VM has four. */
typedef struct {
    float recent;   /* over about a minute */
    float mean;     /* over a quarter of an hour */
    float variance; /* of recent around mean */
    float seconds;  /* observed so far; 0: nothing is known */
} HaTrend;

/** ha_trend_put - @value has held for the last @seconds, which may be 0. */
void ha_trend_put(HaTrend *trend, double value, double seconds);
/** ha_trend_expect - what to expect in the next minutes, in the unit of @resource. */
HaExpected ha_trend_expect(const HaTrend *trend, HaResource resource);
