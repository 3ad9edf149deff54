/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_outcome.h"

#include <json-glib/json-glib.h>
#include <stdio.h>

#include "agent/core/plan/ha_plan.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"

typedef enum { FATE_UNCHANGED, FATE_MIGRATED, FATE_RESTARTED, FATE_STOPPED, FATE_DOWN } Fate;

typedef struct {
    gdouble at_s;
    const char *text; /* borrowed */
} Line;

void sim_outcome_begin(Sim *sim, SimOutcome *ret_outcome)
{
    *ret_outcome = (SimOutcome){.first_line = sim->story->len, .zero_ms = sim->now_ms};
    for (guint i = 0; i < sim->n_vms; i++) {
        ret_outcome->was[i] = sim_host_where(sim, i);
        sim->vms[i].boots = 0;
        sim->vms[i].down_ms = 0;
    }
}

/* ---- what happened ---- */

static gboolean is_down(const Sim *sim, guint vm)
{
    return sim->vms[vm].wanted_running && sim_host_where(sim, vm) == SIM_NOBODY;
}

guint sim_outcome_down(const Sim *sim)
{
    guint down = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        down += is_down(sim, i);
    return down;
}

static Fate fate_of(const Sim *sim, const SimOutcome *outcome, guint vm)
{
    guint now = sim_host_where(sim, vm);
    if (is_down(sim, vm))
        return FATE_DOWN;
    if (now == SIM_NOBODY)
        return now == outcome->was[vm] ? FATE_UNCHANGED : FATE_STOPPED;
    if (sim->vms[vm].boots > 0)
        return FATE_RESTARTED;
    return now == outcome->was[vm] ? FATE_UNCHANGED : FATE_MIGRATED;
}

static gboolean is_unfenced(const Sim *sim, guint node)
{
    return sim_group_quorum(sim) && sim->nodes[node].state == HA_NODE_UNCLEAN;
}

/* Fencing that fails is tried again and again: while a host waits for it, the timeline ends with its last new line.
 * Returns: (transfer full) Line. */
static GArray *timeline(const Sim *sim, const SimOutcome *outcome)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(Line));
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    gboolean stuck = FALSE;
    guint news = 0;
    for (guint i = 0; i < sim->n_nodes; i++)
        stuck |= is_unfenced(sim, i);
    for (guint i = outcome->first_line; i < sim->story->len; i++) {
        char *rest;
        gdouble at_s = g_ascii_strtod(sim->story->pdata[i], &rest);
        Line line = {at_s - (gdouble)outcome->zero_ms / 1000.0, rest + 1};
        if (g_hash_table_add(seen, rest + 1) || !stuck)
            news = lines->len + 1;
        g_array_append_val(lines, line);
    }
    return g_array_set_size(lines, news);
}

/* Each host's own reason not to run @vm, by the core's rules. Returns: (transfer full) char*. */
static GPtrArray *reasons(const Sim *sim, guint vm)
{
    GPtrArray *texts = g_ptr_array_new_with_free_func(g_free);
    guint leader = sim_daemon_leader(sim);
    if (leader == SIM_NOBODY || !is_down(sim, vm))
        return texts;
    g_autoptr(HaPromises) none = ha_promises_new();
    g_autoptr(GPtrArray) candidates = NULL;
    ha_place_pick(ha_core_view(sim_daemon_core(sim, leader)), sim->vms[vm].name, none, NULL, &candidates);
    for (guint i = 0; i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        if (candidate->block != HA_BLOCK_NONE)
            g_ptr_array_add(texts, g_strdup_printf("%s: %s%s%s", candidate->node, ha_block_text(candidate->block, NULL),
                                       candidate->detail ? ": " : "", candidate->detail ? candidate->detail : ""));
    }
    return texts;
}

/* ---- as text ---- */

static void print_vm(const Sim *sim, const SimOutcome *outcome, guint index)
{
    const SimVm *vm = &sim->vms[index];
    const char *was = sim_node_name(sim, outcome->was[index]), *now = sim_node_name(sim, sim_host_where(sim, index));
    g_autoptr(GPtrArray) why = reasons(sim, index);
    switch (fate_of(sim, outcome, index)) {
    case FATE_UNCHANGED:
        break;
    case FATE_MIGRATED:
        printf("  %s: from %s to %s, live\n", vm->name, was, now);
        break;
    case FATE_RESTARTED:
        printf("  %s: from %s to %s, restarted, down for %.1f s\n", vm->name, was, now, (gdouble)vm->down_ms / 1000.0);
        break;
    case FATE_STOPPED:
        printf("  %s: stopped (was on %s)\n", vm->name, was);
        break;
    case FATE_DOWN:
        printf("  %s: no longer running (was on %s)\n", vm->name, was);
        break;
    }
    for (guint i = 0; i < why->len; i++)
        printf("      %s\n", (const char *)why->pdata[i]);
}

static void print_result(const Sim *sim, const SimOutcome *outcome)
{
    guint moved = 0;
    printf("\nResult:\n");
    for (guint i = 0; i < sim->n_vms; i++) {
        print_vm(sim, outcome, i);
        moved += sim_host_where(sim, i) != outcome->was[i];
    }
    if (!sim_group_quorum(sim))
        printf("  the cluster has no quorum: no host is fenced, no VM is recovered, and hactl takes no action\n");
    for (guint i = 0; i < sim->n_nodes; i++)
        if (is_unfenced(sim, i))
            printf("  %s is not fenced: no VM is restarted until it is\n", sim_node_name(sim, i));
    printf("  %u of %u VMs no longer on their original host, %u left down\n", moved, sim->n_vms, sim_outcome_down(sim));
}

void sim_outcome_print(const Sim *sim, const SimOutcome *outcome)
{
    g_autoptr(GArray) lines = timeline(sim, outcome);
    for (guint i = 0; i < lines->len; i++)
        printf("%+8.1f s  %s\n", g_array_index(lines, Line, i).at_s, g_array_index(lines, Line, i).text);
    if (sim->failed) {
        printf("\nOne of the simulator's checks failed (class %d, see hactl-sim(1)): %s\n", (int)sim->failed,
            sim->failure);
        return;
    }
    if (outcome->unsettled && sim_group_quorum(sim)) /* else the result says why nobody acts */
        printf("\nThe cluster is not stable after %d s: %s.\n", outcome->patience_s, outcome->unsettled);
    print_result(sim, outcome);
}

/* ---- as JSON ---- */

/* @text: nullable. */
static void set_text(JsonObject *object, const char *name, const char *text)
{
    if (text)
        json_object_set_string_member(object, name, text);
    else
        json_object_set_null_member(object, name);
}

static void set_node(JsonObject *object, const char *name, const Sim *sim, guint node)
{
    set_text(object, name, node == SIM_NOBODY ? NULL : sim_node_name(sim, node));
}

static JsonArray *add_array(JsonObject *object, const char *name)
{
    JsonArray *array = json_array_new();
    json_object_set_array_member(object, name, array);
    return array;
}

static JsonObject *vm_json(const Sim *sim, const SimOutcome *outcome, guint index)
{
    static const char *const words[] = {[FATE_UNCHANGED] = "unchanged",
        [FATE_MIGRATED] = "migrated",
        [FATE_RESTARTED] = "restarted",
        [FATE_STOPPED] = "stopped",
        [FATE_DOWN] = "down"};
    JsonObject *vm = json_object_new();
    Fate fate = fate_of(sim, outcome, index);
    set_text(vm, "name", sim->vms[index].name);
    set_text(vm, "outcome", words[fate]);
    set_node(vm, "from", sim, outcome->was[index]);
    set_node(vm, "to", sim, sim_host_where(sim, index));
    if (fate == FATE_RESTARTED)
        json_object_set_int_member(vm, "down_ms", sim->vms[index].down_ms);
    else
        json_object_set_null_member(vm, "down_ms");
    g_autoptr(GPtrArray) why = reasons(sim, index);
    JsonArray *texts = add_array(vm, "reasons");
    for (guint i = 0; i < why->len; i++)
        json_array_add_string_element(texts, why->pdata[i]);
    return vm;
}

static void add_timeline(JsonArray *array, const GArray *lines)
{
    for (guint i = 0; i < lines->len; i++) {
        const Line *line = &g_array_index(lines, Line, i);
        JsonObject *entry = json_object_new();
        json_object_set_int_member(entry, "at_ms", (gint64)(line->at_s * 10 + 0.5) * 100);
        set_text(entry, "text", line->text);
        json_array_add_object_element(array, entry);
    }
}

void sim_outcome_print_json(const Sim *sim, const SimOutcome *outcome)
{
    g_autoptr(JsonObject) root = json_object_new();
    json_object_set_boolean_member(root, "quorate", sim_group_quorum(sim) != 0);
    json_object_set_int_member(root, "vms_down", sim_outcome_down(sim));
    set_text(root, "unstable", outcome->unsettled);
    set_text(root, "failed_check", sim->failure);
    JsonArray *unfenced = add_array(root, "unfenced"), *vms = add_array(root, "vms");
    for (guint i = 0; i < sim->n_nodes; i++)
        if (is_unfenced(sim, i))
            json_array_add_string_element(unfenced, sim_node_name(sim, i));
    for (guint i = 0; i < sim->n_vms; i++)
        json_array_add_object_element(vms, vm_json(sim, outcome, i));
    g_autoptr(GArray) lines = timeline(sim, outcome);
    add_timeline(add_array(root, "timeline"), lines);
    g_autoptr(JsonNode) node = json_node_init_object(json_node_alloc(), root);
    g_autofree char *text = json_to_string(node, TRUE);
    puts(text);
}
