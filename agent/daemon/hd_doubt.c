/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs of this host that a migration may have left running on two. Migrations that an admin begins past the cluster have
 * nobody else to look after them. */
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/daemon/hd_daemon.h"

/* Its word counts as much as that host's libvirt's: it may be out of reach from here. */
static void settle(HdDaemon *daemon, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(ha_core_view(daemon->core), vm->name);
    gboolean elsewhere = where.state == HA_VM_RUNNING && where.report && !g_str_equal(where.node, daemon->self);

    io_doubt_settle(daemon->doubt, vm->name, vm->definition, elsewhere ? where.node : NULL);
}

static void look_at(HdDaemon *daemon, const HaConfigVm *vm)
{
    g_autofree char *target = NULL, *held = io_doubt_held(daemon->doubt, vm->name);
    HaWhere where;

    if (held) { /* whatever libvirt said last: it can't look into a process that is stopped */
        settle(daemon, vm);
        return;
    }
    switch (io_libvirt_doubt(daemon->libvirt, vm->name)) {
    case IO_LIBVIRT_DOUBT_UNKNOWN:
        return;
    case IO_LIBVIRT_DOUBT_NONE:
        io_doubt_over(daemon->doubt, vm->name);
        return;
    case IO_LIBVIRT_DOUBT_LEAVES:
        where = ha_view_where(ha_core_view(daemon->core), vm->name);
        if (where.incoming) {
            io_doubt_leaves(daemon->doubt, vm->name, where.incoming);
            settle(daemon, vm);
        }
        return;
    case IO_LIBVIRT_DOUBT_HALF: /* the last moment of any migration, on either side */
        target = io_doubt_target(daemon->doubt, vm->name);
        if (target)
            settle(daemon, vm);
        return;
    case IO_LIBVIRT_DOUBT_RETURNED:
        settle(daemon, vm);
        return;
    }
    g_assert_not_reached();
}

/* To the leader it still migrates: nothing of it is to be cleaned up, or begun. */
static void fill_report(HdDaemon *daemon, HaReport *report)
{
    for (guint i = report->ends->len; i-- > 0;)
        if (io_doubt_hides(daemon->doubt, report->ends->pdata[i]))
            g_ptr_array_remove_index(report->ends, i);
    for (guint i = 0; i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        g_autofree char *target = io_doubt_held(daemon->doubt, vm->name);

        if (target == NULL)
            continue;
        vm->state = HA_VM_MIGRATING;
        g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_HELD, vm->name, target, 0));
    }
}

static void tick(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;

    for (guint i = 0; config && i < config->vms->len; i++)
        look_at(daemon, config->vms->pdata[i]);
}

static void start(HdDaemon *daemon)
{
    daemon->doubt = io_doubt_new(ST_RUN, IO_AGENT_PATH);
}

static void stop(HdDaemon *daemon)
{
    io_doubt_free(daemon->doubt);
}

const HdPart hd_part_doubt = {.start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
