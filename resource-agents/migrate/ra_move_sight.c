/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_move_sight.h"

#include "agent/local/io_cib_history.h"
#include "agent/local/io_cib_xml.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/migrate/ra_aim.h"

#define CIB_MS 30000

static const xmlNode *resources_of(xmlDoc *cib)
{
    return io_xml_path(io_xml_root(cib), "configuration", "resources", NULL);
}

/* The excerpt has the histories without their hosts. */
static void read_history(const RaEnv *env, const xmlNode *resource, HaMoverSight *sight)
{
    const char *node = io_xml_attr(io_xml_child(resource, "lrm_rsc_op"), "on_node");
    g_autofree char *failure_id = g_strconcat(env->resource, "_last_failure_0", NULL);
    g_autofree char *last_id = g_strconcat(env->resource, "_last_0", NULL);
    const xmlNode *failure = io_xml_find(resource, "lrm_rsc_op", "id", failure_id);
    gboolean here = g_strcmp0(node, env->node) == 0;
    IoCibHistory history;

    if (!io_cib_history_read(resource, "", &history))
        return;
    const HaConfigPlace *place = history.place;
    sight->acting |= place->pending != HA_OP_NONE && place->pending != HA_OP_MONITOR && place->pending != HA_OP_OTHER;
    sight->pending |=
        sight->acting || io_xml_attr_is(io_xml_find(resource, "lrm_rsc_op", "id", last_id), "op-status", "-1");
    /* Pacemaker is about to stop it there. Without the source, that stop would be a restart of the VM. */
    sight->pending |= !here && place->active && place->failed && io_xml_attr_is(failure, "operation", "monitor") &&
                      io_xml_attr_is(failure, "interval", "0");
    sight->refused |= place->start_refusal != NULL;
    sight->has_failures |= here && io_xml_attr_int(failure, "rc-code", 0);
    *(here ? &sight->on_source : &sight->elsewhere) |= place->active && !place->start_refusal;
    ha_config_place_free(history.place);
}

static gboolean is_set(const xmlNode *state, const char *name)
{
    const char *value = io_xml_value(io_xml_child(state, "transient_attributes"), "instance_attributes", name);

    return value && !g_str_equal(value, "0");
}

/* Pacemaker would not adopt the VM there. A transient attribute overrides the permanent one. */
static gboolean is_in_maintenance(xmlDoc *cib, const xmlNode *state, const char *node)
{
    const xmlNode *nodes = io_xml_path(io_xml_root(cib), "configuration", "nodes", NULL);
    const char *value = io_xml_value(io_xml_child(state, "transient_attributes"), "instance_attributes", "maintenance");

    return io_xml_true(
        value ? value : io_xml_value(io_xml_find(nodes, "node", "uname", node), "instance_attributes", "maintenance"));
}

HaMoverSight ra_move_sight_parse(const RaEnv *env, gint64 id, const RaAim *before, xmlDoc *cib)
{
    const xmlNode *state = io_xml_path(io_xml_root(cib), "status", "node_state", NULL);
    const char *role = io_xml_value(io_xml_child(resources_of(cib), "primitive"), "meta_attributes", "target-role");
    g_auto(HaMark) mark = ra_cib_mark(cib, env->resource);
    g_auto(RaAim) aim = {0};

    ra_aim_parse(cib, env->resource, env->migrate_target, &aim);
    HaMoverSight sight = {
        .known = TRUE,
        .marked = mark.id == id && g_strcmp0(aim.pin, env->migrate_target) == 0,
        .voided = ra_cib_is_void(cib, env->migrate_target, id),
        .stopped = role && g_ascii_strcasecmp(role, "Stopped") == 0,
        .excluded = aim.standby || (before && ra_aim_changed(before, &aim, env->migrate_target)) ||
                    is_set(state, "shutdown") || is_set(state, HA_MARK_STOPPING) ||
                    is_in_maintenance(cib, state, env->migrate_target),
    };
    const xmlNode *resource = io_xml_path(state, "lrm", "lrm_resources", "lrm_resource", NULL);
    for (; resource; resource = io_xml_next(resource, "lrm_resource"))
        read_history(env, resource, &sight);
    return sight;
}

HaMoverSight ra_move_sight_read(const RaEnv *env, gint64 id, const RaAim *before, xmlDoc **ret_cib)
{
    g_autofree char *history = ra_cib_history_path(env->resource);
    g_autofree char *more = g_strconcat(history, ret_cib ? " | /cib/configuration/resources/template" : "", NULL);
    g_autoptr(xmlDoc) cib = ra_aim_read(env->resource, env->migrate_target, more, CIB_MS);
    g_autoptr(GPtrArray) lost = ra_peers_read_lost(env);
    HaMoverSight sight = cib ? ra_move_sight_parse(env, id, before, cib) : (HaMoverSight){0};

    sight.quorate = ra_peers_quorate();
    sight.target_lost = ra_peers_find(lost, env->migrate_target) != NULL;
    if (ret_cib)
        *ret_cib = g_steal_pointer(&cib);
    return sight;
}

static void export_from(const xmlNode *resource)
{
    const xmlNode *operation = io_xml_find(io_xml_child(resource, "operations"), "op", "name", "migrate_to");
    gint64 timeout_s = io_xml_seconds(io_xml_attr(operation, "timeout"));
    g_autofree char *timeout =
        timeout_s > 0 ? g_strdup_printf("%" G_GINT64_FORMAT, MIN(timeout_s, 86400) * 1000) : NULL;
    const char *const variables[][2] = {
        {"OCF_RESKEY_CRM_meta_timeout", timeout},
        {"OCF_RESKEY_CRM_meta_hactl_migration", io_xml_value(operation, "meta_attributes", "hactl-migration")},
        {"OCF_RESKEY_migration_uri", io_xml_value(resource, "instance_attributes", "migration_uri")},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(variables); i++)
        if (variables[i][1])
            g_setenv(variables[i][0], variables[i][1], TRUE);
}

void ra_move_sight_export(const RaEnv *env, xmlDoc *cib)
{
    const xmlNode *primitive = io_xml_find(resources_of(cib), "primitive", "id", env->resource);
    const char *template = io_xml_attr(primitive, "template");

    if (template)
        export_from(io_xml_find(resources_of(cib), "template", "id", template));
    export_from(primitive);
}
