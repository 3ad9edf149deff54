/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/script/sim_import.h"

#include <gio/gio.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "agent/core/fencing/ha_power.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_field.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_watchdog.h"

/* ---- members that may be missing, null, or of another kind ---- */

static const JsonNode *member(JsonObject *object, const char *name, GType type)
{
    const JsonNode *node = json_object_get_member(object, name);
    return node && json_node_get_value_type((JsonNode *)node) == type ? node : NULL;
}

static const char *text(JsonObject *object, const char *name)
{
    const JsonNode *node = member(object, name, G_TYPE_STRING);
    return node ? json_node_get_string((JsonNode *)node) : NULL;
}

static gboolean truth(JsonObject *object, const char *name)
{
    const JsonNode *node = member(object, name, G_TYPE_BOOLEAN);
    return node && json_node_get_boolean((JsonNode *)node);
}

static gint64 number(JsonObject *object, const char *name, gint64 otherwise)
{
    const JsonNode *node = member(object, name, G_TYPE_INT64);
    return node ? json_node_get_int((JsonNode *)node) : otherwise;
}

static JsonArray *list(JsonObject *object, const char *name)
{
    JsonNode *node = json_object_get_member(object, name);
    return node && JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;
}

static void take_list(JsonObject *from, const char *key, GPtrArray *words)
{
    JsonArray *array = list(from, key);
    for (guint i = 0; array && i < json_array_get_length(array); i++) {
        JsonNode *node = json_array_get_element(array, i);
        const char *word = JSON_NODE_HOLDS_VALUE(node) ? json_node_get_string(node) : NULL;
        if (word)
            g_ptr_array_add(words, g_strdup(word));
    }
}

/* Every element of a list that is an object with a name; NULL and @error otherwise. */
static JsonObject *element(
    JsonArray *array, guint index, const char *what, gboolean (*is_name)(const char *name), GError **error)
{
    JsonNode *node = json_array_get_element(array, index);
    JsonObject *object = JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    if (object && is_name(text(object, "name")))
        return object;
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "%s %u has no valid name", what, index + 1);
    return NULL;
}

/* ---- nodes ---- */

/* Returns: whether its drain state is that of an evacuation, which follows from the alert. */
static gboolean take_hardware(Sim *sim, guint index, JsonObject *from)
{
    const char *evacuation = text(from, "evacuation");
    for (HaHealthGrade grade = HA_GRADE_DEGRADED; grade <= HA_GRADE_FAILING; grade++)
        if (g_strcmp0(text(from, "hardware_grade"), ha_health_grade_name(grade)) == 0)
            sim_alert_begin(sim, index, grade, g_strcmp0(evacuation, "held") != 0);
    return evacuation && strcmp(evacuation, "none") != 0;
}

/* Returns: (transfer full) the node attribute of a drain with the same options. */
static char *drain_wish(JsonObject *from)
{
    g_autoptr(GPtrArray) restarts = g_ptr_array_new_with_free_func(g_free);
    take_list(from, "drain_restart_vms", restarts);
    const HaWish wish = {.kind = HA_WISH_DRAIN,
        .since_s = 1000000,
        .by = (char *)"hactl-sim",
        .restart = truth(from, "drain_restart"),
        .restarts = restarts->len ? restarts : NULL,
        .copies = truth(from, "drain_copy_storage"),
        .suspends_rules = truth(from, "drain_suspends_rules")};
    return ha_wish_format(&wish);
}

static void take_node(Sim *sim, guint index, JsonObject *from)
{
    SimNode *node = &sim->nodes[index];
    const char *drain = text(from, "drain");
    g_free(node->name);
    node->name = g_strdup(text(from, "name"));
    node->away = g_strcmp0(text(from, "state"), ha_node_state_word(HA_NODE_ONLINE)) != 0;
    node->site = ha_site_read(text(from, "site"));
    node->standby = truth(from, "standby");
    node->mem_mib = (guint64)MAX(number(from, "mem_capacity_mib", 0), 0);
    node->cores = (guint)CLAMP(number(from, "cores", 8), 1, 4096);
    if (take_hardware(sim, index, from))
        return;
    if (g_strcmp0(drain, "returning") == 0)
        node->wish = g_strdup("return since=1000000 by=hactl-sim");
    else if (drain && strcmp(drain, "none") != 0)
        *(node->standby ? &node->wish : &node->imported_drain) = drain_wish(from);
}

static gboolean take_nodes(Sim *sim, JsonArray *nodes, GError **error)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        JsonObject *from = element(nodes, i, "host", ha_node_name_check, error);
        if (!from)
            return FALSE;
        take_node(sim, i, from);
    }
    return TRUE;
}

/* Returns: what fences the host after a power loss, as a SimFenceMethod; 0 if nothing does, or if that is not known. */
static guint fenced_by(JsonObject *host)
{
    const char *way = text(host, "power_loss");
    return g_strcmp0(way, ha_power_word(HA_POWER_BY_DEVICE)) == 0     ? SIM_FENCE_OUTLET
           : g_strcmp0(way, ha_power_word(HA_POWER_BY_WATCHDOG)) == 0 ? SIM_FENCE_WATCHDOG
           : g_strcmp0(way, ha_power_word(HA_POWER_BY_DISK)) == 0     ? SIM_FENCE_SBD_DISK
                                                                      : 0;
}

static void take_fencing(Sim *sim, JsonArray *nodes)
{
    guint methods = SIM_FENCE_BMC;
    for (guint i = 0; i < sim->n_nodes; i++)
        methods |= fenced_by(json_array_get_object_element(nodes, i));
    sim_watchdog_set_fencing(sim, methods);
    for (guint i = 0; i < sim->n_nodes; i++)
        sim->nodes[i].bmc_only = !fenced_by(json_array_get_object_element(nodes, i));
}

/* ---- groups ---- */

/* What is missing or unknown stays at its default, as with an account that an older hactl printed. */
static void take_field(JsonObject *from, const HaField *field, gpointer policy)
{
    if (field->list)
        take_list(from, field->key, *HA_FIELD_AT(GPtrArray *, policy, field));
    else if (field->type == HA_FIELD_WORD)
        ha_field_set_word(field, policy, text(from, field->key));
    else if (field->type == HA_FIELD_NUMBER) { /* migration policies are not simulated */
        guint32 *value = HA_FIELD_AT(guint32, policy, field);
        *value = (guint32)CLAMP(number(from, field->key, *value), (guint32)field->min, (guint32)field->max);
    }
}

static gboolean take_groups(Sim *sim, JsonArray *groups, GError **error)
{
    for (guint i = 0; groups && i < json_array_get_length(groups); i++) {
        JsonObject *from = element(groups, i, "group", ha_node_name_check, error);
        if (!from)
            return FALSE;
        g_autoptr(HaGroup) policy = ha_group_new(text(from, "name"));
        for (const HaField *field = ha_group_fields; field->key; field++)
            take_field(from, field, policy);
        ha_group_sort(policy);
        sim_rules_set(sim, policy);
    }
    return TRUE;
}

/* ---- VMs ---- */

/* The status tells of these only while the VM is to leave a drained host; that of hactl 1.0 only if they block it. */
static gboolean is_bound(JsonObject *from, const char *key, HaBlock block)
{
    JsonNode *node = json_object_get_member(from, "move");
    JsonObject *move = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    return move && (truth(move, key) || g_strcmp0(text(move, "block"), ha_block_word(block)) == 0);
}

static void take_managed(Sim *sim, JsonObject *from, guint node, guint64 mem_mib)
{
    SimVm *vm = &sim->vms[sim_add_vm(sim, text(from, "name"), node, mem_mib)];
    const char *home = text(from, "home"), *parked = text(from, "parked");
    vm->vcpus = (guint)CLAMP(number(from, "vcpus", 1), 1, 4096);
    vm->host_device = is_bound(from, "host_device", HA_BLOCK_HOST_DEVICE) ? g_strdup("a device of its host") : NULL;
    vm->local_disk = is_bound(from, "local_disk", HA_BLOCK_LOCAL_DISK) ? g_strdup("a disk of its host") : NULL;
    vm->home = home ? sim_find_node(sim, home) : SIM_NOBODY;
    vm->placed = g_strdup(text(from, "placed"));
    vm->parked = parked ? sim_find_node(sim, parked) : SIM_NOBODY;
    vm->wanted_running = g_strcmp0(text(from, "wanted"), "stopped") != 0;
    if (sim_rules_find(sim, text(from, "group")))
        sim_rules_join(sim, sim->n_vms - 1, text(from, "group"));
}

static gboolean take_vm(Sim *sim, JsonObject *from, GError **error)
{
    const char *at = text(from, "node");
    guint node = at ? sim_find_node(sim, at) : SIM_NOBODY;
    guint64 mem_mib = (guint64)MAX(number(from, "mem_mib", 0), 0);
    if (node != SIM_NOBODY && sim->nodes[node].away)
        node = SIM_NOBODY;
    if (!truth(from, "managed")) {
        if (node != SIM_NOBODY)
            sim->nodes[node].mem_mib -= MIN(sim->nodes[node].mem_mib, mem_mib);
        return TRUE;
    }
    if (sim->n_vms == SIM_VMS_MAX) {
        g_set_error(
            error, G_IO_ERROR, G_IO_ERROR_NO_SPACE, "too many VMs: the simulator supports at most %u", SIM_VMS_MAX);
        return FALSE;
    }
    take_managed(sim, from, node, MAX(mem_mib, 1));
    return TRUE;
}

static gboolean take_vms(Sim *sim, JsonArray *vms, GError **error)
{
    for (guint i = 0; vms && i < json_array_get_length(vms); i++) {
        JsonObject *from = element(vms, i, "VM", ha_vm_name_check, error);
        if (!from || !take_vm(sim, from, error))
            return FALSE;
    }
    return TRUE;
}

/* ---- named rules ---- */

static gboolean take_rules(Sim *sim, JsonArray *rules, GError **error)
{
    for (guint i = 0; rules && i < json_array_get_length(rules); i++) {
        JsonObject *from = element(rules, i, "rule", ha_name_check, error);
        if (!from)
            return FALSE;
        g_autoptr(HaPlacement) rule = ha_placement_new(text(from, "name"), HA_PLACEMENT_KINDS);
        for (const HaField *field = ha_placement_fields; field->key; field++)
            take_field(from, field, rule);
        rule->enabled = truth(from, "enabled");
        rule->pending = g_strcmp0(text(from, "state"), "pending") == 0;
        ha_placement_sort(rule);
        g_autofree char *flaw = ha_placement_flaw(rule);
        if (!flaw && !truth(from, "of_group"))
            sim_named_put(sim, rule);
    }
    return TRUE;
}

/* ---- the whole ---- */

static Sim *take_cluster(JsonObject *root, guint64 seed, guint *ret_leader, GError **error)
{
    JsonArray *nodes = list(root, "nodes");
    guint n = nodes ? json_array_get_length(nodes) : 0;
    if (n < 1 || n > SIM_NODES_MAX) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "the cluster has %u hosts, but the simulator supports 1 to %u", n,
            SIM_NODES_MAX);
        return NULL;
    }
    g_autoptr(Sim) sim = sim_new(seed, n);
    sim->imported = TRUE;
    if (!take_nodes(sim, nodes, error) || !take_groups(sim, list(root, "groups"), error) ||
        !take_vms(sim, list(root, "vms"), error) || !take_rules(sim, list(root, "rules"), error))
        return NULL;
    take_fencing(sim, nodes);
    const char *dc = text(root, "dc"), *leader = text(root, "leader");
    sim->dc = dc ? sim_find_node(sim, dc) : SIM_NOBODY;
    sim->migration_limit = (guint32)CLAMP(number(root, "moves_per_node_max", 0), 0, 1000);
    sim->moves_per_cluster = (guint32)CLAMP(number(root, "moves_per_cluster_max", 0), 0, 1000);
    sim->no_movers = !truth(root, "moves_by_hactl");
    sim->uncounted = !truth(root, "placement_by_utilization");
    /* In corosync's two-node mode, the race to fence leaves one host, as a third vote does. */
    sim->third_vote = number(root, "votes_device", 0) > 0 || (n == 2 && number(root, "votes_needed", 0) == 1);
    *ret_leader = leader ? sim_find_node(sim, leader) : SIM_NOBODY;
    return g_steal_pointer(&sim);
}

Sim *sim_import(const char *path, guint64 seed, guint *ret_leader, GError **error)
{
    g_autoptr(JsonParser) parser = json_parser_new();
    const char *file = strcmp(path, "-") == 0 ? "/dev/stdin" : path;
    if (!json_parser_load_from_file(parser, file, error)) {
        g_prefix_error(error, "cannot read the output of 'hactl status --json' from %s: ", path);
        return NULL;
    }
    JsonNode *root = json_parser_get_root(parser);
    if (!root || !JSON_NODE_HOLDS_OBJECT(root)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "%s is not the output of 'hactl status --json'", path);
        return NULL;
    }
    Sim *sim = take_cluster(json_node_get_object(root), seed, ret_leader, error);
    if (!sim)
        g_prefix_error(error, "%s: ", path);
    return sim;
}

void sim_import_resume(Sim *sim)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        SimNode *node = &sim->nodes[i];
        if (!node->imported_drain)
            continue;
        g_free(node->wish);
        node->wish = g_steal_pointer(&node->imported_drain);
        node->health = HA_SCORE_REPEL;
        sim_pacemaker_changed(sim);
    }
}
