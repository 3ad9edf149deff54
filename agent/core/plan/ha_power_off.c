/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_power_off.h"

#include <string.h>

#include "agent/core/model/ha_clock.h"

HaPowerOff ha_power_off_parse(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", -1);
    if (g_strv_length(words) < 4)
        return (HaPowerOff){0};
    return (HaPowerOff){g_ascii_strtoll(words[0], NULL, 10), g_ascii_strtoll(words[1], NULL, 10),
        g_ascii_strtoll(words[2], NULL, 10), words[3][0] == '1'};
}

char *ha_power_off_format(const HaPowerOff *state)
{
    return g_strdup_printf("%" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %d\n", state->end_ms,
        state->within_s, state->until_s, state->going ? 1 : 0);
}

void ha_power_off_expire(HaPowerOff *state, gint64 now_ms)
{
    if (state->until_s && !state->going && now_ms >= state->end_ms)
        *state = (HaPowerOff){0};
}

gboolean ha_power_off_awaits_cib(const HaPowerOff *state, const HaView *view, gint64 up_ms)
{
    return state->until_s && !state->going && !view->config && up_ms < HA_POWER_OFF_CIB_MS;
}

/* Without a majority, the writer's clock is taken to be the one by which the record is newest. */
gint64 ha_power_off_end_ms(const HaView *view, const HaShutdown *shutdown)
{
    gint64 gone_s = view->now_s - shutdown->since_s, ahead_s = 0;
    guint n = ha_clock_agreed(view) ? 0 : view->members->len;
    for (guint i = 0; i < n; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        gint64 skew_s = node ? ha_clock_skew_s(view, node) : 0;
        if (ABS(gone_s + skew_s) < ABS(gone_s + ahead_s))
            ahead_s = skew_s;
    }
    return ha_clock_end_ms(view, shutdown->since_s - ahead_s, shutdown->until_s - ahead_s);
}

static void end_by(HaPowerOff *state, gint64 end_ms, gint64 within_s)
{
    if (state->going || (state->end_ms && state->end_ms <= end_ms))
        return;
    state->end_ms = end_ms;
    state->within_s = within_s;
}

void ha_power_off_alone(HaPowerOff *state, gint64 now_ms, gint64 within_s)
{
    end_by(state, now_ms + within_s * 1000, within_s);
}

void ha_power_off_follow(HaPowerOff *state, const HaView *view, const char *boot)
{
    if (state->going || !view->config)
        return;
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(view->config);
    gboolean mine =
        shutdown && shutdown->phase <= HA_SHUTDOWN_OFF && g_strcmp0(ha_shutdown_boot(shutdown, view->self), boot) == 0;
    if (!mine && state->until_s)
        *state = (HaPowerOff){0};
    if (!mine || state->until_s == shutdown->until_s)
        return;
    state->until_s = shutdown->until_s;
    end_by(state, ha_power_off_end_ms(view, shutdown), shutdown->until_s - shutdown->since_s);
}

const char *ha_power_off_running_on(const HaView *view, const char *vm)
{
    HaWhere where = ha_view_where(view, vm);
    const char *node = where.node ? where.node : where.incoming;
    return node && ha_view_report(view, node) ? node : NULL;
}

static gint64 begin_ms(const HaPowerOff *state)
{
    return state->end_ms - state->within_s * 1000;
}

/* By this host's own report, which also has a second copy, and the arriving half of a migration. */
static HaVmState state_here(const HaView *view, const char *vm)
{
    const HaReport *own = ha_shutdown_own_report(view);
    const HaReportVm *here = own ? ha_report_find_vm(own, vm) : NULL;
    if (here)
        return here->state;
    return g_strcmp0(ha_view_where(view, vm).node, view->self) == 0 ? HA_VM_UNKNOWN : HA_VM_ABSENT;
}

/* Without quorum the silent hosts are probably alive and do the same, so the steps go by the clock. */
static gboolean may_run_elsewhere(const HaView *view, const char *vm)
{
    return ha_power_off_running_on(view, vm) || (!view->quorate && ha_view_where(view, vm).state == HA_VM_UNKNOWN);
}

static gboolean cannot_shut_down(HaVmState state)
{
    return state == HA_VM_PAUSED || state == HA_VM_IO_ERROR || state == HA_VM_CRASHED;
}

static gint64 asked_ms(GHashTable *asked, const char *vm, gint64 now_ms)
{
    const gint64 *since_ms = g_hash_table_lookup(asked, vm);
    if (since_ms)
        return *since_ms;
    g_hash_table_insert(asked, g_strdup(vm), g_memdup2(&now_ms, sizeof now_ms));
    return now_ms;
}

/* Returns: TRUE while a VM of @step runs that the next step has to wait for. */
static gboolean order_step(
    const HaPowerOff *state, const HaView *view, const HaShutdownStep *step, GHashTable *asked, GArray *orders)
{
    gint64 end_ms = begin_ms(state) + step->end_s * 1000;
    gboolean busy = FALSE;
    for (guint i = 0; i < step->vms->len; i++) {
        const char *vm = step->vms->pdata[i];
        HaVmState here = state_here(view, vm);
        busy |= here != HA_VM_ABSENT || (state->until_s && may_run_elsewhere(view, vm));
        if (here == HA_VM_ABSENT || (here == HA_VM_INCOMING && view->now_ms < end_ms))
            continue;
        gint64 own_end_ms = MIN(end_ms, asked_ms(asked, vm, view->now_ms) + (gint64)step->guest_s * 1000);
        HaPowerOffOrder order = {vm, cannot_shut_down(here) ? 0 : MAX(own_end_ms - view->now_ms, 0)};
        g_array_append_val(orders, order);
    }
    return busy && view->now_ms < end_ms + HA_POWER_OFF_STEP_GRACE_MS;
}

GArray *ha_power_off_guests(const HaPowerOff *state, const HaView *view, GHashTable *asked)
{
    GArray *orders = g_array_new(FALSE, FALSE, sizeof(HaPowerOffOrder));
    g_autoptr(HaShutdownPlan) plan = ha_shutdown_plan_of(view);
    const GPtrArray *steps = ha_shutdown_plan_steps(plan, state->within_s);
    for (guint i = 0; i < steps->len; i++)
        if (order_step(state, view, steps->pdata[i], asked, orders))
            break;
    return orders;
}

gboolean ha_power_off_due(const HaPowerOff *state, const HaView *view)
{
    const HaReport *own = ha_view_report(view, view->self);
    if (view->now_ms >= begin_ms(state) + ha_shutdown_guests_s(state->within_s) * 1000 + HA_POWER_OFF_HOST_GRACE_MS)
        return TRUE;
    if (!own || own->libvirt != HA_LIBVIRT_OK || own->vms->len)
        return FALSE;
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(view->config);
    return !state->until_s || (shutdown && shutdown->phase == HA_SHUTDOWN_OFF);
}
