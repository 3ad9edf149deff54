/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_watchdog_plan - what `hactl fence watchdog enable` is going to do, or why it refuses. Pure. */
#ifndef CLI_WATCHDOG_PLAN_H
#define CLI_WATCHDOG_PLAN_H

#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/core/model/ha_config.h"
#include "agent/core/fencing/ha_sbd.h"

/* All borrowed. */
typedef struct {
    const HaConfig *config;
    const GPtrArray *hosts; /* CliWatchdogHost*: every host of the cluster */
    HaRing ring;
    guint links;           /* of corosync */
    const char *disk;      /* nullable: the hosts have inspected it */
    guint32 timeout_s;     /* 0: not given */
    guint32 bmc_timeout_s; /* above 0 */
    gboolean force, allow_softdog;
} CliWatchdogInput;

typedef struct {
    HaSbdTimes times;
    SuSbdSettings settings; /* its disk is borrowed from the input */
    gboolean formats;       /* the disk gets a new header */
} CliWatchdogPlan;

/** cli_watchdog_plan - Returns: FALSE with CLI_EXIT_REFUSED. */
gboolean cli_watchdog_plan(const CliWatchdogInput *input, CliWatchdogPlan *ret_plan, GError **error);

/** cli_watchdog_plan_restarts - does @host have to restart corosync and Pacemaker? */
gboolean cli_watchdog_plan_restarts(const CliWatchdogPlan *plan, const CliWatchdogHost *host);

/** cli_watchdog_plan_show - the hosts, the times, and what the variant costs. @width: 0 for no wrapping. */
void cli_watchdog_plan_show(const CliWatchdogInput *input, const CliWatchdogPlan *plan, guint width, GString *out);

/** cli_watchdog_check_restarts - refuse if one host would reset itself when another restarts corosync. */
gboolean cli_watchdog_check_restarts(const GPtrArray *hosts, const HaRing *ring, GError **error);

/** cli_watchdog_check_devices - refuse if an sbd device is not the one that this command manages. */
gboolean cli_watchdog_check_devices(const HaConfig *config, GError **error);

#endif
