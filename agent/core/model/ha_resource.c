/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_resource.h"

#include <math.h>

#define RECENT_S 60.0
#define MEAN_S 900.0
#define VARIANCE_S 18000.0
#define BURST_SHARE 0.5 /* of a burst of I/O that is expected to go on */

static const struct {
    const char *word, *name, *unit;
    int decimals;
} resources[HA_RESOURCES] = {
    [HA_RESOURCE_CPU] = {"cpu", "CPU", "cores", 1},
    [HA_RESOURCE_MEMORY] = {"memory", "memory", "MiB", 0},
    [HA_RESOURCE_DISK] = {"disk", "disk bandwidth", "MiB/s", 1},
    [HA_RESOURCE_NET_IN] = {"network_in", "inbound network bandwidth", "MiB/s", 1},
    [HA_RESOURCE_NET_OUT] = {"network_out", "outbound network bandwidth", "MiB/s", 1},
};

const char *ha_resource_word(HaResource resource)
{
    return resources[resource].word;
}

const char *ha_resource_name(HaResource resource)
{
    return resources[resource].name;
}

char *ha_resource_amount(HaResource resource, double amount)
{
    return g_strdup_printf("%.*f %s", resources[resource].decimals, MAX(amount, 0), resources[resource].unit);
}

/* VMs wait for each other before all cores are busy, and a higher demand cannot be measured. */
double ha_resource_full(HaResource resource)
{
    return resource == HA_RESOURCE_CPU ? 0.9 : 0.97;
}

/* While less than @span_s has been observed, this is the plain mean. */
static float follow(const HaTrend *trend, double average, double value, double seconds, double span_s)
{
    double share = MAX(1 - exp(-seconds / span_s), seconds / (double)trend->seconds);
    return (float)(average + MIN(share, 1) * (value - average));
}

void ha_trend_put(HaTrend *trend, double value, double seconds)
{
    if (seconds <= 0)
        return;
    trend->seconds = (float)MIN((double)trend->seconds + seconds, 2 * VARIANCE_S);
    trend->recent = follow(trend, trend->recent, value, seconds, RECENT_S);
    trend->mean = follow(trend, trend->mean, value, seconds, MEAN_S);
    double off = trend->recent - trend->mean;
    trend->variance = follow(trend, trend->variance, off * off, seconds, VARIANCE_S);
}

HaExpected ha_trend_expect(const HaTrend *trend, HaResource resource)
{
    double recent = trend->recent, mean = trend->mean;
    return (HaExpected){
        resource == HA_RESOURCE_MEMORY ? recent : mean + BURST_SHARE * (recent - mean), trend->variance};
}
