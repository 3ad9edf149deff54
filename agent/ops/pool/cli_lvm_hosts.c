/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_hosts.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/core/model/ha_config.h"
#include "agent/core/settings/ha_lvm.h"

#define ASK_S 60u

static void host_free(gpointer data)
{
    CliLvmHost *host = data;
    g_free(host->node);
    g_ptr_array_unref(host->mappings);
    g_free(host);
}

CliLvmHosts *cli_lvm_hosts_new(const Hactl__View *view, xmlDoc *cib)
{
    CliLvmHosts *hosts = g_new(CliLvmHosts, 1);
    *hosts = (CliLvmHosts){.self = g_strdup(view->self),
        .quorate = view->quorate,
        .unable = cli_remote_unable(view),
        .cib = cib,
        .all = g_ptr_array_new_with_free_func(host_free)};
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        CliLvmHost *host = g_new(CliLvmHost, 1);
        *host = (CliLvmHost){g_strdup(node->node), node->heard, cli_lvm_mark_absence(cib, node->node),
            g_ptr_array_new_with_free_func((GDestroyNotify)io_lvm_mapping_free)};
        g_ptr_array_add(hosts->all, host);
        if (g_strcmp0(node->node, view->self) == 0)
            hosts->joined = view->pacemaker && node->heard && node->state == HA_NODE_ONLINE;
    }
    return hosts;
}

CliLvmHosts *cli_lvm_hosts_read(const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return NULL;
    xmlDoc *cib = cli_lvm_mark_query(error);
    if (!cib)
        g_prefix_error(error, "%s: ", title);
    return cib ? cli_lvm_hosts_new(result->view, cib) : NULL;
}

void cli_lvm_hosts_free(CliLvmHosts *hosts)
{
    if (!hosts)
        return;
    g_free(hosts->self);
    g_free(hosts->unable);
    xmlFreeDoc(hosts->cib);
    g_ptr_array_unref(hosts->all);
    g_free(hosts);
}

/* ---- active volumes ---- */

void cli_lvm_hosts_format(const GPtrArray *mappings, GString *out)
{
    for (guint i = 0; i < mappings->len; i++) {
        const IoLvmMapping *mapping = mappings->pdata[i];
        g_string_append_printf(
            out, "%s %" G_GUINT64_FORMAT " %s\n", mapping->volume, mapping->size_bytes, mapping->uuid);
    }
}

gboolean cli_lvm_hosts_take(CliLvmHost *host, const char *answer)
{
    g_auto(GStrv) lines = g_strsplit(answer, "\n", -1);
    for (char **line = lines; *line && **line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 3);
        guint64 size_bytes = 0;
        if (g_strv_length(words) != 3 || !g_ascii_string_to_unsigned(words[1], 10, 0, G_MAXUINT64, &size_bytes, NULL))
            return FALSE;
        IoLvmMapping *mapping = g_new(IoLvmMapping, 1);
        *mapping = (IoLvmMapping){g_strdup(words[0]), g_strdup(words[2]), size_bytes};
        g_ptr_array_add(host->mappings, mapping);
    }
    return TRUE;
}

gboolean cli_lvm_hosts_survey(CliLvmHosts *hosts, const char *title, const char *pool, gboolean tidy, GError **error)
{
    for (guint i = 0; i < hosts->all->len; i++) {
        CliLvmHost *host = hosts->all->pdata[i];
        g_autofree char *answer = NULL;
        if (!host->member)
            continue;
        if (!cli_remote_run(title, host->node, tidy ? "lvm-tidy" : "lvm-active", pool, ASK_S, &answer, error))
            return FALSE;
        if (!cli_lvm_hosts_take(host, answer)) {
            cli_client_set_mismatch(title, error);
            return FALSE;
        }
    }
    return TRUE;
}

gboolean cli_lvm_host_has(const CliLvmHost *host, const char *volume)
{
    for (guint i = 0; i < host->mappings->len; i++)
        if (g_str_equal(((const IoLvmMapping *)host->mappings->pdata[i])->volume, volume))
            return TRUE;
    return FALSE;
}

/* ---- what that permits ---- */

CliLvmHolder cli_lvm_hosts_holder(const CliLvmHosts *hosts, const CliLvmMark *mark)
{
    if (!mark->node || g_strcmp0(mark->node, hosts->self) == 0)
        return CLI_LVM_HOLDER_GONE;
    for (guint i = 0; i < hosts->all->len; i++) {
        const CliLvmHost *host = hosts->all->pdata[i];
        if (!g_str_equal(host->node, mark->node))
            continue;
        if (host->member)
            return CLI_LVM_HOLDER_ASK;
        return host->absence == CLI_LVM_FENCED ? CLI_LVM_HOLDER_GONE : CLI_LVM_HOLDER_AWAY;
    }
    return CLI_LVM_HOLDER_GONE; /* an admin has removed the host from the cluster */
}

char *cli_lvm_hosts_obstacle(const CliLvmHosts *hosts)
{
    if (!hosts->joined)
        return g_strdup("Pacemaker does not have this host online; run 'hactl status' to see why");
    for (guint i = 0; i < hosts->all->len; i++) {
        const CliLvmHost *host = hosts->all->pdata[i];
        if (!host->member && host->absence == CLI_LVM_LOST)
            return g_strdup_printf("%s is lost and has not been fenced, so it may be changing the pool too; wait for "
                                   "the fencing, or power that host off and run 'hactl fence confirm %s'",
                host->node, host->node);
    }
    return g_strdup(hosts->unable);
}

char *cli_lvm_hosts_stale(const CliLvmHosts *hosts, const char *pool, const CliLvmGroup *group)
{
    for (guint i = 0; i < hosts->all->len; i++) {
        const CliLvmHost *host = hosts->all->pdata[i];
        for (guint j = 0; j < host->mappings->len; j++) {
            const IoLvmMapping *mapping = host->mappings->pdata[j];
            if (cli_lvm_group_covers(group, mapping))
                continue;
            g_autofree char *name = ha_lvm_mapping(pool, mapping->volume);
            return g_strdup_printf(
                "%s was removed or shrunk while it was active on %s, and writes to it could damage a "
                "new volume; stop what uses it, then run 'dmsetup remove %s' on that host",
                mapping->volume, host->node, name);
        }
    }
    return NULL;
}

char *cli_lvm_hosts_user(const CliLvmHosts *hosts, const char *pool, const char *volume, gboolean fresh)
{
    g_autofree char *name = ha_lvm_mapping(pool, volume);
    for (guint i = 0; i < hosts->all->len; i++) {
        const CliLvmHost *host = hosts->all->pdata[i];
        if (cli_lvm_host_has(host, volume))
            return g_strdup_printf("%s is active on %s; stop the VM that uses it, or if there is none, run 'dmsetup "
                                   "remove %s' on that host",
                volume, host->node, name);
        if (!host->member && host->absence != CLI_LVM_FENCED && !fresh)
            return g_strdup_printf("%s is not in the cluster, and may still have %s active; start the cluster on that "
                                   "host, or power it off and run 'stonith_admin --confirm %s'",
                host->node, volume, host->node);
    }
    return NULL;
}

/* A command keeps its unfinished volume active from its creation until it has the mark again. */
gboolean cli_lvm_hosts_abandoned(const CliLvmHosts *hosts, const char *volume)
{
    if (!g_str_has_prefix(volume, HA_LVM_UNFINISHED))
        return FALSE;
    g_autofree char *user = cli_lvm_hosts_user(hosts, "", volume, FALSE);
    return !user;
}
