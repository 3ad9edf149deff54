/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_shutdown - `hactl shutdown`: its record in the CIB, and how its time is divided (docs/internals/states.md, rule
 * R40). Pure.
 *
 *   since                                                   guests' end                 until
 *     | step 1 (last tier) | step 2      | step 3 (first tier) | reserve for the hosts    |
 *
 * A step begins as soon as the VMs of the steps before it are off, so time that one step leaves goes to the next.
 */
#ifndef HA_SHUTDOWN_H
#define HA_SHUTDOWN_H

#include "agent/core/model/ha_view.h"

#define HA_SHUTDOWN_PROPERTY "hactl-shutdown"
#define HA_SHUTDOWN_FACT "cluster-shutdown" /* text: the host's boot; value: 1 while it shuts down alone */
#define HA_SHUTDOWN_PARKED ":shutdown"      /* hactl-parked, in place of a host's name */
#define HA_SHUTDOWN_NO_BOOT "-"             /* of a host whose hactld did not report */

#define HA_WITHIN_MIN_S 60
#define HA_WITHIN_MAX_S 86400
#define HA_WITHIN_LEFT_MIN_S 40 /* of HA_WITHIN_MIN_S, after the command has waited for a leader */

typedef enum {
    HA_SHUTDOWN_STOPPING, /* the hosts stop their guests */
    HA_SHUTDOWN_OFF,      /* the hosts end Pacemaker and power off; too late to cancel */
    HA_SHUTDOWN_WAITING,  /* power is back, and some hosts are not; nobody is fenced yet */
    HA_SHUTDOWN_STARTING, /* the VMs start, step by step, as their storage is there */
    HA_SHUTDOWN_PHASES
} HaShutdownPhase;

typedef struct {
    HaShutdownPhase phase;
    gint64 since_s, until_s; /* Unix time */
    char *by, *why;          /* nullable */
    GPtrArray *hosts;        /* char*: "NODE:BOOT". Only that boot of a host powers off */
    gboolean maintenance;    /* it has set maintenance-mode, and has to remove it */
    gboolean unfenced;       /* it has set startup-fencing=false, and has to remove it */
    gboolean impatient;      /* missing hosts and storage no longer hold up the start of other VMs */
} HaShutdown;

HaShutdown *ha_shutdown_new(void);
void ha_shutdown_free(HaShutdown *shutdown);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaShutdown, ha_shutdown_free)

/** ha_shutdown_parse - @text: nullable. Returns: (transfer full); NULL if it is no record. */
HaShutdown *ha_shutdown_parse(const char *text);
/** ha_shutdown_format - the inverse. Returns: (transfer full). */
char *ha_shutdown_format(const HaShutdown *shutdown);
/** ha_shutdown_of - @config: nullable. Returns: (transfer full); NULL if none is under way. */
HaShutdown *ha_shutdown_of(const HaConfig *config);
const char *ha_shutdown_phase_word(HaShutdownPhase phase);

/** ha_shutdown_holds - does a shutdown suspend everything else? In all phases but the last. */
gboolean ha_shutdown_holds(const HaConfig *config);
/** ha_shutdown_parked - is @vm to be started again after a shutdown? */
gboolean ha_shutdown_parked(const HaConfigVm *vm);

/** ha_shutdown_boot - Returns: borrowed: the boot of @node on record; NULL if the host is not on record. */
const char *ha_shutdown_boot(const HaShutdown *shutdown, const char *node);
/** ha_shutdown_set_boot - put @node on record, or change its boot. */
void ha_shutdown_set_boot(HaShutdown *shutdown, const char *node, const char *boot);
/** ha_shutdown_reported_boot - Returns: borrowed; NULL if @node does not report, or has an older version. */
const char *ha_shutdown_reported_boot(const HaView *view, const char *node);
/** ha_shutdown_own_report - this host's last one, however old: corosync may have died. Borrowed, nullable. */
const HaReport *ha_shutdown_own_report(const HaView *view);

/* ---- the order, and the time ---- */

typedef struct {
    guint rank;      /* ascending in the order of starting */
    guint32 tier;    /* the tier in which its VMs start: a later one than their own if they wait for that */
    guint32 guest_s; /* the longest shutdown_s of its groups */
    gint64 end_s;    /* after the shutdown's beginning: guests that still run are powered off */
    GPtrArray *vms;  /* const char*, borrowed, in the order in which they were added */
} HaShutdownStep;

typedef struct HaShutdownPlan HaShutdownPlan;

/** ha_shutdown_plan_new - @groups: HaGroup*, ascending name; nullable; must outlive the plan. */
HaShutdownPlan *ha_shutdown_plan_new(const GPtrArray *groups);
void ha_shutdown_plan_free(HaShutdownPlan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaShutdownPlan, ha_shutdown_plan_free)

/** ha_shutdown_plan_add - @vm: must outlive the plan. @group: NULL for a domain that is not the cluster's. Such
 * domains stop last, because the cluster's VMs may depend on them. */
void ha_shutdown_plan_add(HaShutdownPlan *plan, const char *vm, const char *group);
/** ha_shutdown_plan_steps - Returns: borrowed HaShutdownStep*, in the order of stopping. */
const GPtrArray *ha_shutdown_plan_steps(HaShutdownPlan *plan, gint64 within_s);
/** ha_shutdown_plan_of - with every VM that runs or ran. It borrows from @view. Returns: (transfer full). */
HaShutdownPlan *ha_shutdown_plan_of(const HaView *view);

/** ha_shutdown_guests_s - how much of @within_s the guests have. The hosts have a quarter, from 30 s to 2 min. */
gint64 ha_shutdown_guests_s(gint64 within_s);

#endif
