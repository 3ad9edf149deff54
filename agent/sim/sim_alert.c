/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_alert.h"

#include <string.h>

#include "agent/core/rules/ha_evacuate.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_schedule.h"

#define SENSOR "bmc"
#define PART "memory DIMM 1"

/* ---- the hardware ---- */

void sim_alert_set(Sim *sim, guint node, HaHealthGrade grade)
{
    SimNode *host = &sim->nodes[node];
    if (host->ailing == grade)
        return;
    sim_tell(sim, "the hardware of %s is %s", host->name, ha_health_grade_name(grade));
    host->ailing = grade;
    host->ailed = MAX(host->ailed, grade);
    sim_daemon_report_soon(sim, node);
}

void sim_alert_begin(Sim *sim, guint node, HaHealthGrade grade, gboolean acked)
{
    SimNode *host = &sim->nodes[node];
    g_autoptr(GPtrArray) alerts = ha_alerts_new();
    HaAlert *alert = ha_alert_new(PART, SENSOR, HA_SEVERITY_CRITICAL, grade, "it warns");
    ha_alerts_put(alerts, alert, sim_clock_unix_s(sim, node));
    alert->acked = host->acked = acked;
    host->alerts = ha_alerts_format(alerts);
    host->ailing = host->ailed = grade;
    host->health = HA_SCORE_REPEL;
}

void sim_alert_report(const Sim *sim, guint node, HaReport *report)
{
    HaHealthGrade grade = sim->nodes[node].ailing;
    g_ptr_array_add(report->sensors, ha_report_sensor_new(SENSOR, grade != HA_GRADE_UNKNOWN, NULL));
    if (grade >= HA_GRADE_WATCH)
        g_ptr_array_add(report->alerts, ha_alert_new(PART, SENSOR, HA_SEVERITY_CRITICAL, grade, "it warns"));
}

HaRequest *sim_alert_ack(Sim *sim, guint node)
{
    HaRequest *request = ha_request_new(HA_REQUEST_ALERT_ACK, 0);
    request->node = g_strdup(sim_node_name(sim, node));
    request->by = g_strdup("root@node1");
    sim->nodes[node].acked = TRUE;
    return request;
}

/* ---- a seed's warnings ---- */

static void on_grade(Sim *sim, SimEvent *event)
{
    sim_alert_set(sim, event->node, (HaHealthGrade)event->number);
}

static void on_ack(Sim *sim, SimEvent *event)
{
    sim_daemon_ask(sim, event->node, sim_alert_ack(sim, event->node));
}

static void plan_one(Sim *sim, GRand *rand, gint64 at_ms)
{
    static const HaHealthGrade grades[] = {
        HA_GRADE_WATCH, HA_GRADE_DEGRADED, HA_GRADE_FAILING, HA_GRADE_FAILING, HA_GRADE_FAILING};
    guint node = (guint)g_rand_int_range(rand, 0, (gint32)sim->n_nodes);
    SimEvent *begin = sim_at(sim, at_ms, on_grade);
    begin->node = node;
    begin->number = grades[g_rand_int_range(rand, 0, G_N_ELEMENTS(grades))];
    if (g_rand_int_range(rand, 0, 2)) {
        SimEvent *end = sim_at(sim, at_ms + g_rand_int_range(rand, 500, 60000), on_grade);
        end->node = node;
        end->number = g_rand_int_range(rand, 0, 4) ? HA_GRADE_HEALTHY : HA_GRADE_UNKNOWN;
    }
    if (g_rand_int_range(rand, 0, 3) == 0)
        sim_at(sim, at_ms + g_rand_int_range(rand, 100, 90000), on_ack)->node = node;
}

/* hactl would refuse to give such a group an alert policy of its own. */
static gboolean is_bound_to_others(const Sim *sim, const SimGroup *group)
{
    for (guint i = 0; i < sim->n_vms; i++)
        for (guint j = 0; sim->vms[i].group == group && j < sim->n_vms; j++)
            if (sim->vms[j].group != group && sim_named_bound(&sim->vms[i], &sim->vms[j]))
                return TRUE;
    return FALSE;
}

void sim_alert_plan(Sim *sim, gint64 until_ms)
{
    GRand *rand = g_rand_new_with_seed((guint32)sim->seed * 2654435761u + 17);
    gboolean warns = g_rand_int_range(rand, 0, 3) == 0;
    for (gint n = warns ? g_rand_int_range(rand, 1, 5) : 0; n > 0; n--) {
        gint64 at_ms = g_rand_int_range(rand, 20000, (gint32)until_ms);
        for (gint at_once = g_rand_int_range(rand, 0, 3) ? 1 : g_rand_int_range(rand, 2, 4); at_once > 0; at_once--)
            plan_one(sim, rand, at_ms + g_rand_int_range(rand, 0, 1500));
    }
    for (guint i = 0; warns && i < sim->groups->len; i++)
        if (g_rand_int_range(rand, 0, 3) == 0 && !is_bound_to_others(sim, sim->groups->pdata[i]))
            ((SimGroup *)sim->groups->pdata[i])->policy->alert = HA_ALERT_REPORT;
    g_rand_free(rand);
}

/* ---- planted bugs ---- */

void sim_alert_picture(const Sim *sim, HaConfigNode *picture)
{
    for (guint i = 0; i < picture->alerts->len; i++) {
        HaAlert *alert = picture->alerts->pdata[i];
        if (sim->plant == SIM_PLANT_STAMPEDE)
            alert->acked = TRUE;
        if (sim->plant == SIM_PLANT_ALARMIST)
            alert->grade = HA_GRADE_FAILING;
    }
}

/* ---- the promises ---- */

static const HaAlert *failing_alert(const GPtrArray *alerts, gint64 now_s)
{
    for (guint i = 0; i < alerts->len; i++) {
        const HaAlert *alert = alerts->pdata[i];
        if (alert->grade == HA_GRADE_FAILING && ha_alert_counts(alert, now_s, HA_ALERT_DECAY_S))
            return alert;
    }
    return NULL;
}

/* Hosts that warned within minutes of @node, and no admin has looked at. What has ended by the clock of who decides
 * counts no longer. */
static guint companions(const Sim *sim, guint node, gint64 now_s)
{
    g_autoptr(GPtrArray) own = ha_alerts_parse(sim->nodes[node].alerts);
    const HaAlert *first = failing_alert(own, now_s);
    guint n = 0;
    for (guint i = 0; first && i < sim->n_nodes; i++) {
        g_autoptr(GPtrArray) alerts = ha_alerts_parse(sim->nodes[i].alerts);
        const HaAlert *alert = failing_alert(alerts, now_s);
        n += alert && !sim->nodes[i].acked && ABS(alert->since_s - first->since_s) < HA_EVACUATE_COMMON_S;
    }
    return n;
}

/* Is another host of its site failing too, and does the VM leave that site? */
static gboolean leaves_site(const Sim *sim, guint node, guint to)
{
    const char *site = sim->nodes[node].site;
    guint n = 0;
    for (guint i = 0; site && i < sim->n_nodes; i++)
        n += g_strcmp0(sim->nodes[i].site, site) == 0 && sim->nodes[i].ailed == HA_GRADE_FAILING;
    return n > 1 && g_strcmp0(sim->nodes[to].site, site) != 0;
}

static gboolean is_for_hardware(const HaChange *change, HaReason reason)
{
    HaConfigVm parsed = {0};
    if (change->kind != HA_CHANGE_PIN_SET)
        return FALSE;
    ha_move_note_parse(change->value, &parsed);
    gboolean is = parsed.pin_reason == reason && g_strcmp0(parsed.pin_by, HA_EVACUATE_BY) == 0;
    g_free(parsed.pin_by);
    return is;
}

/* An admin may have moved it past Pacemaker, and so lately that hactl has not heard of it. */
static guint leaves_from(const Sim *sim, const SimVm *vm)
{
    guint runs_on = sim_host_where(sim, (guint)(vm - sim->vms)), known_on = sim_schedule_active_on(sim, vm);
    gboolean has_left = runs_on != SIM_NOBODY && known_on != SIM_NOBODY &&
                        sim->nodes[runs_on].ailed != HA_GRADE_FAILING && sim->nodes[known_on].ailed == HA_GRADE_FAILING;
    return runs_on == SIM_NOBODY || has_left ? known_on : runs_on;
}

/* Returns: the host that @change begins to send a VM to for its own host's hardware; SIM_NOBODY if it begins nothing of
 * the kind. A restart begins when the guest is asked to shut down. That cannot be taken back, so its pin must follow.
 */
static guint evacuates_to(const Sim *sim, const GPtrArray *changes, const HaChange *change)
{
    HaOff off = {0};
    ha_off_parse(change->kind == HA_CHANGE_OFF_SET ? change->value : NULL, &off);
    guint to = off.to && g_strcmp0(off.by, HA_EVACUATE_BY) == 0 ? sim_find_node(sim, off.to) : SIM_NOBODY;
    ha_off_clear(&off);
    if (!is_for_hardware(change, HA_REASON_DRAIN))
        return to;
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *other = changes->pdata[i];
        if (other->kind == HA_CHANGE_OFF_CLEAR && g_str_equal(other->vm, change->vm))
            return SIM_NOBODY;
    }
    return sim_find_node(sim, change->node);
}

void sim_alert_pins(Sim *sim, guint writer, const GPtrArray *changes)
{
    /* The writer goes by the agreed time once it has heard of it, and by its own before. */
    gint64 own_s = sim_clock_unix_s(sim, writer), agreed_s = sim_clock_agreed_s(sim, writer);
    guint from = 0, n = 0, most = MAX(sim->n_nodes / 4, 1);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        n += is_for_hardware(change, HA_REASON_BALANCE); /* a host makes room with one migration at a time */
        guint to = evacuates_to(sim, changes, change);
        if (to == SIM_NOBODY)
            continue;
        const SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
        guint node = leaves_from(sim, vm);
        if (node == SIM_NOBODY)
            continue;
        const SimNode *host = &sim->nodes[node];
        from |= 1u << node;
        if (vm->group->policy->alert != HA_ALERT_EVACUATE)
            sim_fail(sim, SIM_UNEXPLAINED, "%s leaves %s for its hardware, and %s only wants it reported", vm->name,
                host->name, vm->group->policy->name);
        if (host->ailed != HA_GRADE_FAILING)
            sim_fail(sim, SIM_UNEXPLAINED, "%s leaves %s for its hardware, which was never worse than %s", vm->name,
                host->name, ha_health_grade_name(host->ailed));
        guint warning = MIN(companions(sim, node, own_s), companions(sim, node, agreed_s));
        if (!host->acked && warning > most && !leaves_site(sim, node, to))
            sim_fail(sim, SIM_OVER_LIMIT, "%s leaves %s for its hardware, and several hosts warned at once", vm->name,
                host->name);
    }
    for (; from; from &= from - 1)
        n++;
    if (n > most)
        sim_fail(sim, SIM_OVER_LIMIT, "%u hosts are emptied for their hardware at once, the limit is %u", n, most);
}
