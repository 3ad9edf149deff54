/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_networks.h"

#include "agent/definition/io_definition_networks.h"
#include "agent/definition/io_definition_store.h"
#include "resource-agents/common/ra_patience.h"

char *ra_networks_start(const RaEnv *env, const char *xml)
{
    g_autofree char *list = ra_env_text(env, ST_NETWORKS);
    g_autoptr(HaNetworks) here = list && env->node ? ha_networks_find(list, env->node) : NULL;

    return io_definition_networks(xml, here);
}

/* A domain that is not here any more has arrived. */
char *ra_networks_ask(const RaEnv *env, GError **error)
{
    g_autofree char *list = ra_env_text(env, ST_NETWORKS);
    g_autoptr(HaNetworks) here = list && env->node ? ha_networks_find(list, env->node) : NULL;
    g_autoptr(HaNetworks) there = list ? ha_networks_find(list, env->migrate_target) : NULL;
    g_autoptr(MigHost) host = here || there ? ra_patience_open(env, env->libvirt_uri, error) : NULL;
    g_autofree char *xml = host ? mig_host_xml(host, env->vm, MIG_HOST_CALL_MS, NULL) : NULL;

    if (host && !mig_host_check_answered(host, error))
        return NULL;
    return xml ? ra_networks_move(env, env->migrate_target, xml) : NULL;
}

char *ra_networks_move(const RaEnv *env, const char *node, const char *xml)
{
    g_autofree char *list = ra_env_text(env, ST_NETWORKS);
    g_autoptr(HaNetworks) here = list && env->node ? ha_networks_find(list, env->node) : NULL;
    g_autoptr(HaNetworks) there = list ? ha_networks_find(list, node) : NULL;
    g_autofree char *definition =
        here || there ? io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL) : NULL;

    return here || there ? io_definition_networks_moved(xml, definition, here, there) : NULL;
}
