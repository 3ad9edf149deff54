/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_disarm - `hactl disarm`: for a time Pacemaker fences no host, and no VM is started, stopped or moved.
 *
 * It is a set of cluster properties with maintenance-mode=true and a rule that expires at a given time
 * (io_cib_disarm.h). So Pacemaker itself ends it, without quorum and without hactl, and an admin's own setting of
 * maintenance-mode is preserved. Pacemaker fences no host while it manages no resource (needs_fencing() in
 * pcmk_sched_allocate.c, 2.1.5 and 3.0). DLM and sbd ignore this, so ha_disarm_request.c refuses or warns where they
 * are in use.
 *
 * Maintenance mode cancels all monitors at once, which in a large cluster keeps the fencer busy until it is killed.
 * There the monitors are paused in steps beforehand. The VMs stay managed meanwhile.
 */
#ifndef HA_DISARM_H
#define HA_DISARM_H

#include <glib.h>

#define HA_DISARM_MIN_S 60
#define HA_DISARM_MAX_S (24 * 3600)
#define HA_DISARM_PAUSE_S 300 /* without a further step, after which the leader resumes the monitors */

typedef enum {
    HA_MONITOR_FOREIGN, /* an admin has replaced or disabled the operation */
    HA_MONITOR_ON,
    HA_MONITOR_PAUSED,
} HaMonitor;

typedef struct {
    gint64 since_s, until_s; /* Unix time; until_s 0: it is not */
    char *by, *why;          /* nullable */
} HaDisarm;

/** ha_disarm_parse - "since=S until=S by=WHO [why=TEXT]"; in TEXT "%20" is a blank. @text: nullable. @ret_disarm:
 * overwritten. */
void ha_disarm_parse(const char *text, HaDisarm *ret_disarm);
/** ha_disarm_format - the inverse. Returns: (transfer full). */
char *ha_disarm_format(const HaDisarm *disarm);
void ha_disarm_clear(HaDisarm *disarm);

/** ha_disarm_holds - at @now_s. */
gboolean ha_disarm_holds(const HaDisarm *disarm, gint64 now_s);

#endif
