/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_start_wait.h"

#include "agent/core/model/ha_group.h"

#define READY_MS 30000  /* a group's `ready` condition can keep a successful start pending for minutes */
#define FAILED_MS 60000 /* until Pacemaker begins the stop, which it does not in maintenance mode */

static gboolean has_ready_condition(const Hactl__View *view, const Hactl__ViewVm *vm)
{
    for (gsize i = 0; i < view->n_groups; i++) {
        const Hactl__Group *group = view->groups[i];
        if (g_str_equal(group->name, vm->group ? vm->group : HA_GROUP_DEFAULT))
            return group->ready != HA_READY_STARTED || group->ready_delay_s > 0;
    }
    return FALSE;
}

static gboolean has_failed_on_its_host(const Hactl__ViewVm *vm)
{
    for (gsize i = 0; i < vm->n_barred; i++)
        if (g_strcmp0(vm->barred[i], vm->node) == 0)
            return TRUE;
    return FALSE;
}

static gint64 limit_of(const Hactl__View *view, const Hactl__ViewVm *vm)
{
    if (!vm || vm->state != HA_VM_RUNNING || !vm->wanted_running || vm->off_since_s)
        return 0;
    if (!vm->unsettled)
        return has_failed_on_its_host(vm) ? FAILED_MS : 0;
    return !vm->stopping && has_ready_condition(view, vm) ? READY_MS : G_MAXINT64; /* Pacemaker's timeout applies */
}

gboolean cli_start_wait(CliStartWait *wait, const Hactl__View *view, const char *vm, gint64 now_ms)
{
    gint64 limit_ms = limit_of(view, cli_view_vm(view, vm));

    if (limit_ms != wait->limit_ms)
        *wait = (CliStartWait){limit_ms, now_ms};
    return now_ms - wait->since_ms < limit_ms;
}

gint64 cli_start_wait_extra_ms(const Hactl__View *view)
{
    guint32 longest_s = HA_START_DEFAULT_S;
    for (gsize i = 0; i < view->n_groups; i++)
        longest_s = MAX(longest_s, view->groups[i]->start_s);
    return (gint64)(longest_s - HA_START_DEFAULT_S) * 1000;
}
