/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/seed/sim_load_seed.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_load.h"
#include "agent/sim/sim_rest.h"

#define LEARNED_MS 330000 /* the leader has a forecast of every VM */
#define RELIEF_MS 1800000
#define STILL_MS 420000
#define DRAIN_MS 7200000
#define STEP_MS 5000
#define MARGIN_MIB 2048
#define ESTIMATE_FACTOR 2.5

typedef struct {
    Sim *sim;
    guint node; /* that the episode is about */
    guint at[SIM_VMS_MAX];
    guint moves, database_moves;
} Story;

static gboolean pass(Story *story, gint64 ms)
{
    Sim *sim = story->sim;
    for (gint64 until_ms = sim->now_ms + ms; sim->now_ms < until_ms && sim_run_until(sim, sim->now_ms + STEP_MS);) {
        for (guint i = 0; i < sim->n_vms; i++) {
            gboolean moved = sim_host_where(sim, i) != story->at[i];
            story->moves += moved;
            story->database_moves += moved && sim->vms[i].load.pages_mib;
            story->at[i] = sim_host_where(sim, i);
        }
        for (guint node = 0; node < sim->n_nodes; node++)
            if (sim_load_free_pages_mib(sim, node) < 0)
                sim_fail(sim, SIM_OVER_LIMIT, "%s has more VMs than huge pages", sim_node_name(sim, node));
    }
    return !sim->failed;
}

/* @is_short: nullable. */
static void expect_relief(Story *story, const char *what, gboolean (*is_short)(const Sim *, guint), guint moves_max)
{
    Sim *sim = story->sim;
    gint64 until_ms = sim->now_ms + RELIEF_MS;
    while (is_short && is_short(sim, story->node) && sim->now_ms < until_ms && pass(story, STEP_MS))
        ;
    pass(story, STILL_MS);
    for (guint node = 0; is_short && node < sim->n_nodes; node++)
        if (is_short(sim, node))
            sim_fail(sim, SIM_STALLED, "%s is still short of %s", sim_node_name(sim, node), what);
    if (story->moves > moves_max)
        sim_fail(sim, SIM_UNTIMELY, "%u migrations for %s, where %u would do", story->moves, what, moves_max);
    sim_rest_settle(sim, DRAIN_MS);
}

static void ask(Story *story, HaRequestKind kind, guint node)
{
    HaRequest *request = ha_request_new(kind, 0);
    request->node = g_strdup(sim_node_name(story->sim, node));
    request->by = g_strdup("root@node1");
    sim_daemon_ask(story->sim, node, request);
    pass(story, STEP_MS);
}

/* ---- the episodes ---- */

static gboolean lacks_memory(const Sim *sim, guint node)
{
    return sim_load_available_mib(sim, node) < MARGIN_MIB;
}

static void service_grows(Story *story)
{
    Sim *sim = story->sim;
    sim->nodes[story->node].service_mib = sim_load_available_mib(sim, story->node) - sim_draw(sim, 100, 1000);
    expect_relief(story, "memory", lacks_memory, 1);
    if (story->database_moves)
        sim_fail(sim, SIM_UNTIMELY, "a VM on huge pages was migrated for memory that it does not use");
}

static void backup_runs(Story *story)
{
    Sim *sim = story->sim;
    const SimCard *card = sim->reference->cards;
    sim->nodes[story->node].backup_mibps = sim_card_mibps(card);
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].load.disk_mibps = sim_host_has(sim, story->node, i) ? (double)sim_draw(sim, 35, 80) : 0;
    expect_relief(story, "a backup", NULL, card->storage ? sim->n_vms / 2 : 0);
}

static gboolean lacks_bandwidth(const Sim *sim, guint node)
{
    const SimCard *card = sim_reference_uplink(sim->reference);
    for (guint member = 0; member < card->members; member++)
        if (sim_load_asked_mibps(sim, node, card, member) > sim_card_mibps(card))
            return TRUE;
    return FALSE;
}

static void two_vms_send(Story *story)
{
    Sim *sim = story->sim;
    guint member = (guint)sim_draw(sim, 0, SIM_MEMBERS_MAX - 1), n = 0;
    for (guint i = 0; i < sim->n_vms && n < 2; i++) {
        if (!sim_host_has(sim, story->node, i))
            continue;
        sim->vms[i].load.member = member;
        sim->vms[i].load.net_mibps =
            sim_card_mibps(sim_reference_uplink(sim->reference)) * (double)sim_draw(sim, 55, 75) / 100;
        n++;
    }
    expect_relief(story, "network bandwidth", lacks_bandwidth, 1);
}

static gboolean lacks_cpu(const Sim *sim, guint node)
{
    guint64 permille = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        permille += sim_host_has(sim, node, i) ? sim->vms[i].cpu_permille : 0;
    return permille > 1000ULL * sim->nodes[node].cores;
}

/* Returns: the number of its VMs. */
static guint keep_busy(Sim *sim, guint node, gint64 percent)
{
    guint n = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        n += sim_host_has(sim, node, i) ? 1 : 0;
    for (guint i = 0; n && i < sim->n_vms; i++)
        if (sim_host_has(sim, node, i))
            sim->vms[i].cpu_permille = (guint32)(10 * percent * sim->nodes[node].cores / n);
    return n;
}

/* Only the last host has room. It is empty, and each VM sends more than its management card could carry. */
static void host_gets_busy(Story *story)
{
    Sim *sim = story->sim;
    guint empty = sim->n_nodes - 1, n = 0;
    story->node %= empty;
    ask(story, HA_REQUEST_DRAIN, empty);
    sim_rest_settle(sim, DRAIN_MS);
    ask(story, HA_REQUEST_UNDRAIN, empty);
    story->moves = story->database_moves = 0;
    for (guint node = 0; node < empty; node++)
        n = MAX(n, keep_busy(sim, node, node == story->node ? sim_draw(sim, 110, 120) : 75));
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].load.net_mibps = sim_card_mibps(sim_reference_uplink(sim->reference)) / (n + 1);
    pass(story, 3600000); /* the VMs that have just been migrated stay for that long */
    expect_relief(story, "CPU", lacks_cpu, sim->n_nodes + 2);
}

static void all_get_busy(Story *story)
{
    Sim *sim = story->sim;
    gboolean named = FALSE;
    for (guint node = 0; node < sim->n_nodes; node++)
        keep_busy(sim, node, sim_draw(sim, 93, 100));
    expect_relief(story, "a cluster that is too small", NULL, 0);
    g_autoptr(GPtrArray) findings = ha_ground_judge(ha_core_view(sim_daemon_core(sim, 0)));
    for (guint i = 0; i < findings->len; i++)
        named |= g_str_equal(((const HaFinding *)findings->pdata[i])->id, "overloaded");
    if (!named)
        sim_fail(sim, SIM_UNNAMED, "no problem says that the cluster is too small");
}

static void check_estimate(Story *story, const HaPlanMove *move)
{
    double real_ms = (double)sim_load_migration_ms(story->sim, sim_find_vm(story->sim, move->vm));
    if (!move->to || move->estimate_ms > ESTIMATE_FACTOR * real_ms || ESTIMATE_FACTOR * move->estimate_ms < real_ms)
        sim_fail(story->sim, SIM_UNTRUE, "the plan gives %s %u s, but its migration takes %.0f s", move->vm,
            move->estimate_ms / 1000, real_ms / 1000);
}

static void host_is_drained(Story *story)
{
    Sim *sim = story->sim;
    g_autoptr(HaPlan) plan =
        ha_core_plan_drain(sim_daemon_core(sim, sim_daemon_leader(sim)), sim_node_name(sim, story->node), NULL);
    for (guint i = 0; i < plan->moves->len; i++)
        check_estimate(story, plan->moves->pdata[i]);
    ask(story, HA_REQUEST_DRAIN, story->node);
    sim_rest_settle(sim, DRAIN_MS);
    expect_relief(story, "a drain", NULL, plan->moves->len);
    if (keep_busy(sim, story->node, 0))
        sim_fail(sim, SIM_STALLED, "%s is not empty", sim_node_name(sim, story->node));
}

void sim_load_seed_play(Sim *sim)
{
    static void (*const episodes[])(Story *) = {
        service_grows, backup_runs, two_vms_send, host_gets_busy, all_get_busy, host_is_drained};
    Story story = {sim, (guint)sim_draw(sim, 0, sim->n_nodes - 1)};
    for (guint i = 0; i < sim->n_vms; i++)
        story.at[i] = sim_host_where(sim, i);
    if (pass(&story, LEARNED_MS))
        episodes[sim->seed % G_N_ELEMENTS(episodes)](&story);
}
