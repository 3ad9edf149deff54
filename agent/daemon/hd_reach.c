/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_reach.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/host/io_forward.h"
#include "agent/base/io_tool.h"

#define FIRST_MS 1500     /* QEMU announces the guest by itself until then */
#define AGAIN_MS 8000     /* a port that opens late has opened by then */
#define WATCHED_MS 600000 /* by then any guest has sent something, or is silent for reasons of its own */
#define LATER_MS 60000    /* and whenever the network is mended */
#define ANNOUNCE_TIMEOUT_MS 10000u
#define ANNOUNCE "{\"execute\":\"announce-self\",\"arguments\":{\"initial\":50,\"max\":550,\"rounds\":5,\"step\":50}}"

/* A VM that left this host. */
typedef struct {
    char *vm;                  /* first: sorted by it */
    GPtrArray *bridges, *macs; /* char* */
    gint64 left_ms, left_s;
    char *unheard; /* nullable: where it was looked for in vain */
} Left;

/* A VM of this host that others have not heard. */
typedef struct {
    char *vm;      /* first */
    gint64 left_s; /* which move it is about */
    guint times;
    gint64 next_ms;
} Announced;

typedef struct HdReach {
    HdDaemon *daemon;
    GPtrArray *left;      /* Left*, ascending vm */
    GPtrArray *announced; /* Announced*, ascending vm */
} HdReach;

static void left_free(gpointer data)
{
    Left *left = data;
    g_free(left->vm);
    g_ptr_array_unref(left->bridges);
    g_ptr_array_unref(left->macs);
    g_free(left->unheard);
    g_free(left);
}

static void announced_free(gpointer data)
{
    Announced *announced = data;
    g_free(announced->vm);
    g_free(announced);
}

static void start(HdDaemon *daemon)
{
    HdReach *reach = daemon->own.reach;
    reach->daemon = daemon;
    reach->left = g_ptr_array_new_with_free_func(left_free);
    reach->announced = g_ptr_array_new_with_free_func(announced_free);
}

static void stop(HdDaemon *daemon)
{
    HdReach *reach = daemon->own.reach;
    g_ptr_array_unref(reach->left);
    g_ptr_array_unref(reach->announced);
}

/* ---- the host that it left ---- */

/* @networks: nullable: what this host calls them. */
static GPtrArray *copy_of(const GPtrArray *strings, const HaNetworks *networks)
{
    GPtrArray *copy = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < strings->len; i++)
        g_ptr_array_add(copy, g_strdup(ha_networks_there(networks, strings->pdata[i])));
    return copy;
}

void hd_reach_left(HdDaemon *daemon, const char *vm, const IoProgressLine *line)
{
    HdReach *reach = daemon->own.reach;
    const HaView *view = ha_core_view(reach->daemon->core);
    const HaConfigVm *known = view->config ? ha_config_find_vm(view->config, vm) : NULL;
    const HaNeeds *needs = known && known->definition ? ha_view_needs(view, known->definition) : NULL;
    const Left *before = ha_sorted_find(reach->left, vm);
    gboolean told = before && hd_now_ms() - before->left_ms < IO_PROGRESS_KEEP_MS * 2;
    if (!line || line->phase != IO_PROGRESS_DONE || !needs || !needs->macs->len || told)
        return;
    g_autoptr(HaNetworks) networks = ha_networks_of(view->config, reach->daemon->self);
    Left *left = g_new0(Left, 1);
    left->vm = g_strdup(vm);
    left->bridges = copy_of(needs->bridges, networks);
    left->macs = copy_of(needs->macs, NULL);
    left->left_ms = hd_now_ms();
    left->left_s = hd_now_s();
    ha_sorted_put(reach->left, left);
}

static gboolean is_over(const HdReach *reach, const Left *left)
{
    const HaView *view = ha_core_view(reach->daemon->core);
    return hd_now_ms() - left->left_ms >= WATCHED_MS ||
           g_strcmp0(ha_view_where(view, left->vm).node, reach->daemon->self) == 0;
}

static void look_at(Left *left)
{
    g_autofree char *where = NULL;
    IoForward forward = io_forward_guest("", left->bridges, left->macs, &where);
    gboolean unheard = forward == IO_FORWARD_UNHEARD || forward == IO_FORWARD_INWARD;
    g_free(left->unheard);
    left->unheard = unheard ? g_steal_pointer(&where) : NULL;
}

static void look_here(HdReach *reach)
{
    for (guint i = reach->left->len; i-- > 0;) {
        Left *left = reach->left->pdata[i];
        if (hd_now_ms() - left->left_ms < FIRST_MS)
            continue;
        look_at(left);
        if (!left->unheard || is_over(reach, left))
            g_ptr_array_remove_index(reach->left, i);
    }
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    HdReach *reach = daemon->own.reach;
    for (guint i = 0; i < reach->left->len; i++) {
        const Left *left = reach->left->pdata[i];
        if (left->unheard)
            g_ptr_array_add(report->facts, ha_fact_new(HA_REACH, left->vm, left->unheard, left->left_s));
    }
}

/* ---- its new host ---- */

static void on_announced(const IoToolResult *result, gpointer data)
{
    g_autofree char *vm = data;
    if (result->error)
        g_warning("cannot announce %s on the network again: %s", vm, result->error);
    else
        g_message("announced %s on the network again, because the source host of its migration had not seen its "
                  "traffic arrive from this host",
            vm);
}

static void announce(const char *vm)
{
    const char *argv[] = {"virsh", "--quiet", "--connect", "qemu:///system", "qemu-monitor-command", "--domain", vm,
        "--cmd", ANNOUNCE, NULL};
    io_tool_run(argv, NULL, ANNOUNCE_TIMEOUT_MS, on_announced, g_strdup(vm));
}

static Announced *announced_of(HdReach *reach, const char *vm, gint64 left_s)
{
    Announced *known = ha_sorted_find(reach->announced, vm);
    if (known && known->left_s == left_s)
        return known;
    known = g_new0(Announced, 1);
    known->vm = g_strdup(vm);
    known->left_s = left_s;
    ha_sorted_put(reach->announced, known);
    return known;
}

static void hear(HdReach *reach, const HaFact *fact)
{
    HaWhere where = ha_view_where(ha_core_view(reach->daemon->core), fact->subject);
    if (where.state != HA_VM_RUNNING || g_strcmp0(where.node, reach->daemon->self) != 0)
        return;
    Announced *announced = announced_of(reach, fact->subject, fact->value);
    if (hd_now_ms() < announced->next_ms)
        return;
    announced->next_ms = hd_now_ms() + (announced->times++ ? LATER_MS : AGAIN_MS);
    announce(fact->subject);
}

static void look_elsewhere(HdReach *reach)
{
    const HaView *view = ha_core_view(reach->daemon->core);
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = report ? ha_facts_of(report->facts, HA_REACH, &first) : 0;
        for (guint j = first; j < first + n; j++)
            hear(reach, report->facts->pdata[j]);
    }
}

static void tick(HdDaemon *daemon)
{
    look_here(daemon->own.reach);
    look_elsewhere(daemon->own.reach);
}

const HdPart hd_part_reach = {
    .size = sizeof(HdReach), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
