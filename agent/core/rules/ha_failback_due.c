/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_failback_due.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_plan_failback.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_return_home.h"

/* Nothing is urgent about a failback. The longest delay ends before the attempts are forgotten (HA_ATTEMPTS_KEPT_S). */
#define RETRY_MIN_MS 300000
#define RETRY_MAX_MS 1800000

#define SAY(obstacles, ...) g_ptr_array_add(obstacles, g_strdup_printf(__VA_ARGS__))

typedef struct {
    char *node;
    gint64 since_ms; /* healthy and in service since; 0: it is not */
    guint64 joined;  /* of its hactld, as in HaMember */
    guint n_lost;    /* the storage that it does not reach */
} Host;
static const HaRecallKind HOSTS = {HA_RECALL_NODES, sizeof(Host), NULL};

static int seconds(gint64 ms)
{
    return (int)((ms + 999) / 1000);
}

/* ---- the hosts ---- */

static guint64 joined_of(const HaView *view, const char *node)
{
    for (guint i = 0; i < view->members->len; i++)
        if (g_strcmp0(((const HaMember *)view->members->pdata[i])->node, node) == 0)
            return ((const HaMember *)view->members->pdata[i])->joined;
    return 0;
}

static guint count_lost(const HaReport *report)
{
    guint n = 0;

    for (guint i = 0; report && i < report->storage->len; i++)
        n += !((const HaReportStorage *)report->storage->pdata[i])->ok;
    return n;
}

/* A host may lack some storage for good, so it is the return of one that restarts the time. */
void ha_failback_due_watch(HaCore *core, GPtrArray *effects G_GNUC_UNUSED)
{
    const HaView *view = core->view;

    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        Host *host = ha_recall_of(core->recall, &HOSTS, node->node);
        guint64 joined = joined_of(view, node->node);
        guint n_lost = count_lost(ha_view_report(view, node->node));
        if (!ha_place_in_service(view, node) || node->stopping || ha_return_home_is_ill(view, node))
            host->since_ms = 0;
        else if (!host->since_ms || host->since_ms < view->awake_ms || joined != host->joined || n_lost < host->n_lost)
            host->since_ms = view->now_ms;
        host->joined = joined;
        host->n_lost = n_lost;
    }
}

/* Returns: (transfer container) char*: the preferred hosts of @vm that have been healthy for long enough. */
static GPtrArray *ready_hosts(const HaCore *core, const HaConfigVm *vm, GPtrArray *obstacles)
{
    const HaView *view = core->view;
    int delay_s = (int)ha_config_group_of(view->config, vm)->failback_delay_s;
    GPtrArray *ready = g_ptr_array_new();

    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (ha_failback_is_away(view->config, vm, node->node))
            continue;
        gint64 since_ms = ((const Host *)ha_recall_of(core->recall, &HOSTS, node->node))->since_ms;
        gint64 left_ms = since_ms + delay_s * (gint64)1000 - view->now_ms;
        if (!since_ms)
            SAY(obstacles, "%s %s, and has to be healthy and in service for %d s first", node->node,
                node->state != HA_NODE_ONLINE       ? "is not online"
                : ha_return_home_is_ill(view, node) ? "has a hardware alert"
                                                    : "accepts no VMs",
                delay_s);
        else if (left_ms > 0)
            SAY(obstacles, "%s has to stay healthy for another %d s", node->node, seconds(left_ms));
        else
            g_ptr_array_add(ready, node->node);
    }
    return ready;
}

/* ---- the cluster ---- */

/* A drain may need the room, and may have moved this very VM to make it. */
static gboolean is_emptied(const HaCore *core, const HaConfigNode *node)
{
    const HaWish *wish = ha_node_wish(node);

    if (node->state != HA_NODE_ONLINE || wish->kind != HA_WISH_DRAIN)
        return FALSE;
    return wish->hardware ? ha_evacuate_has_work(core, node) : !node->standby;
}

static void check_cluster(const HaCore *core, GPtrArray *obstacles)
{
    const HaView *view = core->view;
    HaQuiet quiet = ha_option_quiet(view->config);
    guint quiet_min = 0;

    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        if (report && !report->knows_failback) /* as the leader, it would not record an admin's migration */
            SAY(obstacles, "%s runs an older hactl, and has to be upgraded first", node->node);
        else if (is_emptied(core, node))
            SAY(obstacles, "%s has to be emptied first", node->node);
        else if (node->state == HA_NODE_ONLINE && ha_node_wish(node)->kind == HA_WISH_RETURN)
            SAY(obstacles, "the return of VMs to %s has to end first", node->node);
    }
    if (!ha_fence_permits(view->config, NULL))
        SAY(obstacles, "fencing is not set up for every host; see 'hactl status'");
    while (quiet_min < HA_QUIET_DAY_MIN && ha_quiet_now(&quiet, view->now_s + quiet_min * (gint64)60))
        quiet_min++;
    if (quiet_min == HA_QUIET_DAY_MIN)
        SAY(obstacles, "the quiet hours (hactl-balance-quiet) cover the whole day");
    else if (quiet_min)
        SAY(obstacles, "the quiet hours (hactl-balance-quiet) end in %u min", quiet_min);
}

/* ---- the VMs ---- */

gint64 ha_failback_due_retry_ms(const HaCore *core, const HaConfigVm *vm)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
    const GPtrArray *notes = ha_memory_notes(core->memory);
    gint64 left_ms = 0;

    if (attempts)
        left_ms =
            attempts->retry_at_ms + MIN(RETRY_MIN_MS * (gint64)attempts->attempts, RETRY_MAX_MS) - core->view->now_ms;
    for (guint i = notes->len; i-- > 0;) { /* a drain of any host makes the memory forget the attempts */
        const HaNote *note = notes->pdata[i];
        gint64 age_ms = ABS(core->view->now_s - note->time_s) * 1000;
        if (age_ms >= RETRY_MIN_MS)
            break;
        if (note->failback && note->kind != HA_NOTE_MOVE_BEGUN && g_strcmp0(note->vm, vm->name) == 0)
            return MAX(left_ms, note->kind == HA_NOTE_MOVE_LANDED ? 0 : RETRY_MIN_MS - age_ms);
    }
    return MAX(left_ms, 0);
}

static void check_member(const HaCore *core, const HaConfigVm *vm, GPtrArray *obstacles)
{
    const char *placed = ha_failback_placed(core->view->config, vm, ha_view_where(core->view, vm->name).node);
    gint64 retry_ms = ha_failback_due_retry_ms(core, vm);

    if (placed)
        SAY(obstacles,
            "an admin has migrated %s to %s, which suspends failback until it is migrated to a preferred host",
            vm->name, placed);
    else if (!vm->wanted_running || vm->off.since_s)
        SAY(obstacles, "%s is being stopped", vm->name);
    else if (!ha_memory_may_retry(core->memory, vm->name, G_MAXINT64))
        SAY(obstacles, "%s did not survive its last migration", vm->name);
    else if (retry_ms)
        SAY(obstacles, "the last migration of %s did not complete, and the next attempt is in %d s", vm->name,
            seconds(retry_ms));
}

gboolean ha_failback_due_is_away(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);

    return group && group->failback == HA_FAILBACK_YES && ha_move_state(view, vm) == HA_MOVE_NONE &&
           ha_failback_is_away(view->config, vm, ha_view_where(view, vm->name).node);
}

HaPlan *ha_failback_due_plan(const HaCore *core, const HaConfigVm *vm, GPtrArray *obstacles)
{
    g_autoptr(GPtrArray) unit = ha_plan_failback_unit(core->view, vm);
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
    guint before = obstacles->len;

    for (guint i = 0; i < unit->len; i++)
        check_member(core, unit->pdata[i], obstacles);
    check_cluster(core, obstacles);
    gboolean waits = obstacles->len > before;
    g_autoptr(GPtrArray) hosts = ready_hosts(core, vm, obstacles);
    if (waits)
        return NULL;
    HaLimits limits = ha_core_limits(core);
    const char *failed = attempts && attempts->tried->len ? attempts->tried->pdata[attempts->tried->len - 1] : NULL;
    return ha_plan_failback(core->view, &limits, unit, hosts, failed, obstacles);
}
