/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_anchor.h"

#include "agent/base/io_run.h"
#include "agent/core/model/ha_anchor.h"
#include "agent/local/io_cib_history.h"
#include "agent/local/io_cib_xml.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_inbound.h"

#define CIB_MS 5000
#define STEP_US 50000

/* A CIB that does not answer must not use up the time that a guest has for its shutdown. */
static gint patience_ms(const RaEnv *env)
{
    return MIN(ra_env_patience_ms(env), 2 * CIB_MS);
}

/* ---- on the source ---- */

/* @value: NULL deletes the attribute. */
static gboolean update(const RaEnv *env, const char *value)
{
    g_autofree char *name = g_strconcat(HA_ANCHOR_RELEASE, env->resource, NULL);
    const char *argv[] = {"attrd_updater", "--name", name, value ? "--update" : "--delete", value, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, CIB_MS);

    if (run->error)
        g_printerr("%s: %s\n", env->vm, run->error);
    return run->error == NULL;
}

static gboolean is_released(const RaEnv *env, const char *id)
{
    g_autofree char *resource = io_xml_quote(env->resource);
    g_autofree char *path = g_strdup_printf("/cib/status/node_state/transient_attributes"
                                            "[*/nvpair[@name=concat('" HA_ANCHOR_RELEASE "', %s) and @value='%s']]",
        resource, id);
    g_autoptr(xmlDoc) cib = ra_cib_read(path, CIB_MS);

    return io_xml_child(io_xml_root(cib), "status") != NULL;
}

gboolean ra_anchor_release(const RaEnv *env)
{
    g_autofree char *text = ra_cib_meta(env->resource, HA_MARK_META, patience_ms(env), NULL);
    g_auto(HaMark) mark = ha_mark_parse(text);

    if (!ha_anchor_is_in(text) || g_strcmp0(mark.from, env->node) != 0)
        return FALSE;
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, mark.id);
    gint64 until_us = g_get_monotonic_time() + (gint64)CIB_MS * 1000;
    gboolean sent = update(env, id);
    while (sent && !is_released(env, id) && g_get_monotonic_time() < until_us)
        g_usleep(STEP_US);
    return TRUE;
}

void ra_anchor_forget(const RaEnv *env)
{
    update(env, NULL);
}

/* ---- on the target ---- */

/* Not after a failure there, nor after a migration back from this host: both call for a real probe or stop here. */
static gboolean runs_on_source(const RaEnv *env, xmlDoc *cib, const char *source)
{
    const xmlNode *resource =
        io_xml_path(io_xml_root(cib), "status", "node_state", "lrm", "lrm_resources", "lrm_resource", NULL);
    IoCibHistory history;

    while (resource && !io_xml_attr_is(io_xml_child(resource, "lrm_rsc_op"), "on_node", source))
        resource = io_xml_next(resource, "lrm_resource");
    if (!resource || !io_cib_history_read(resource, source, &history))
        return FALSE;
    gboolean runs = history.place->active && !history.place->failed && !history.place->failed_migrate_to &&
                    g_strcmp0(history.arrived_from, env->node) != 0;
    ha_config_place_free(history.place);
    return runs;
}

/* @unfinished: the migration itself shows that the source is still needed, even if its history was just erased. */
static gboolean belongs_to_source(const RaEnv *env, gboolean unfinished)
{
    g_autoptr(xmlDoc) cib = ra_cib_read_history(env->resource, patience_ms(env));
    g_auto(HaMark) mark = ra_cib_mark(cib, env->resource);

    return mark.id && g_strcmp0(mark.to, env->node) == 0 && (unfinished || runs_on_source(env, cib, mark.from));
}

gboolean ra_anchor_hides(const RaEnv *env)
{
    RaQemu qemu = ra_env_qemu(env, NULL);
    RaInbound inbound = ra_inbound_find(&qemu);

    return inbound == RA_INBOUND_COPYING ||
           (inbound != RA_INBOUND_NONE && belongs_to_source(env, inbound == RA_INBOUND_SWITCHING));
}

gboolean ra_anchor_spares(const RaEnv *env)
{
    RaQemu qemu = ra_env_qemu(env, NULL);

    return ra_inbound_find(&qemu) != RA_INBOUND_NONE && belongs_to_source(env, FALSE);
}
