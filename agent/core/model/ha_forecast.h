/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_forecast - predict a VM's CPU load for the next five minutes, and the error of that prediction. Pure.
 *
 * Loads differ in kind: some jump to a new level and stay there, some only fluctuate, and some recur every night. So
 * several predictions are made each time: the load of the last five minutes; the means of the last 20 minutes, 80
 * minutes and five hours; and the load at the same time yesterday. The error of each is recorded, and the more accurate
 * a prediction has been, the more weight it gets. The same errors give the uncertainty of the forecast.
 */
#ifndef HA_FORECAST_H
#define HA_FORECAST_H

#include <glib.h>

#define HA_FORECAST_STEP_S 300
#define HA_FORECAST_STEPS_A_DAY 288u
#define HA_FORECAST_GUESSES 5u
#define HA_FORECAST_SLOTS 48u /* half hours */

/* One VM's; zeroed at first. Loads in cores, errors in cores squared. */
typedef struct {
    guint32 steps;
    double guess[HA_FORECAST_GUESSES];
    double error[HA_FORECAST_GUESSES];
    float day[HA_FORECAST_SLOTS]; /* the last 24 hours */
    double slot_sum;              /* of the half hour under way */
} HaForecast;

/* How far each guess is off where nothing else is known: over all VMs, a vcpu. Zeroed at first. */
typedef struct {
    double error[HA_FORECAST_GUESSES];
    guint64 vcpus;
} HaForecastCommon;

typedef struct {
    double load;     /* cores */
    double variance; /* cores squared */
} HaExpected;

/** ha_forecast_put - the mean load of five more minutes, in cores. */
void ha_forecast_put(HaForecast *forecast, double load);

/** ha_forecast_share - add what @forecast has learnt to what is common. */
void ha_forecast_share(const HaForecast *forecast, guint32 vcpus, HaForecastCommon *common);

/**
 * ha_forecast_get - @forecast: has had a step at least.
 * @common: a VM that has been quiet so far is trusted only half: the other half is what its like do.
 */
HaExpected ha_forecast_get(const HaForecast *forecast, guint32 vcpus, const HaForecastCommon *common);

/** ha_forecast_highest - the busiest half hour of the next @hours (24 at most), if they are as yesterday.
 * @ret_load: cores. Returns: FALSE while less than a day is known. */
gboolean ha_forecast_highest(const HaForecast *forecast, guint hours, double *ret_load);

/** ha_forecast_unknown - what to expect of a VM that takes @load and was never watched. */
HaExpected ha_forecast_unknown(double load);

#endif
