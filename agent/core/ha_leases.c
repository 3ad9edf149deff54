/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_leases.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground_lease.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_beat.h"

#include <string.h>

#define LISTED_S 900   /* after the loss. A lock that lasts longer is not that host's */
#define REPORTED_S 120 /* before the loss. If its hactld ended earlier, its names and the pings are out of date */

static void add_line(GString *text, const char *const *fields)
{
    for (; *fields; fields++) {
        g_autofree char *escaped = g_uri_escape_string(*fields, "/:", TRUE);
        g_string_append_printf(text, "%s%c", escaped, fields[1] ? ' ' : '\n');
    }
}

static gboolean add_mounts(GString *text, const HaView *view, const HaReport *report)
{
    const HaViewReport *own = ha_view_last_report(view, view->self);
    guint first = 0, n = ha_facts_of(report->facts, HA_GROUND_NFS, &first);
    gsize before = text->len;

    for (guint i = first; own && i < first + n; i++) {
        const char *point = ((const HaFact *)report->facts->pdata[i])->subject;
        g_autoptr(HaNfsClient) client = ha_ground_lease_client(report, point);
        if (!client || !ha_ground_lease_is_answered(own->report, client))
            continue;
        g_autofree char *doubt = ha_ground_lease_name_doubt(view, report->node, point, client);
        g_autofree char *formatted = ha_nfs_client_format(client);
        if (!doubt)
            add_line(text, (const char *const[]){"mount", report->node, point, formatted, NULL});
    }
    return text->len > before;
}

/* Hosts share some addresses, such as that of libvirt's default network, and a floating one may have moved. */
static gboolean is_elsewhere(const HaView *view, const char *node, const char *address)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *other = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, other);
        last = last ? last : ha_view_parting(view, other);
        if (last && !g_str_equal(other, node) && ha_facts_find(last->report->facts, HA_RBD_ADDRESS_FACT, address))
            return TRUE;
    }
    return FALSE;
}

static gboolean add_addresses(GString *text, const HaView *view, const HaReport *report)
{
    guint first = 0, n = ha_facts_of(report->facts, HA_RBD_ADDRESS_FACT, &first);
    gsize before = text->len;

    for (guint i = first; i < first + n; i++) {
        const char *address = ((const HaFact *)report->facts->pdata[i])->subject;
        if (!is_elsewhere(view, report->node, address))
            add_line(text, (const char *const[]){"address", address, report->node, NULL});
    }
    return text->len > before;
}

static void add_host(GString *text, const HaView *view, const HaFailover *failover)
{
    const HaViewReport *last = ha_view_parting(view, failover->node);
    gint64 lost_s = view->now_s - failover->declared_ms / 1000;

    if (!last || failover->rebooted || failover->state == HA_FAILOVER_VOID || failover->state == HA_FAILOVER_DONE ||
        lost_s > LISTED_S || (view->now_ms - last->at_ms) / 1000 > lost_s + REPORTED_S)
        return;
    gboolean nfs = ha_option_of(view->config, HA_OPTION_NFS_RELEASE) && add_mounts(text, view, last->report);
    if (!add_addresses(text, view, last->report) && !nfs)
        return;
    HaBeatVerdict beat = ha_beat_judge(view, failover->node);
    if (ha_beat_lives(beat.sign))
        add_line(text, (const char *const[]){"writes", failover->node, beat.place, NULL});
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        if (!vm->recovered_ms) /* the last report may lack it, if libvirt was slow */
            add_line(text, (const char *const[]){"vm", vm->vm, failover->node, NULL});
    }
}

char *ha_leases_text(const HaView *view, const HaFailovers *failovers)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaFailover *failover = ha_failovers_newest(failovers, node);
        if (failover && !ha_view_last_report(view, node))
            add_host(text, view, failover);
    }
    return g_string_free(text, FALSE);
}

/* Returns: (transfer full) the fields of @line after @kind and @key, still escaped; NULL unless there are @n. */
static GStrv fields_after(const char *line, const char *kind, const char *key, guint n)
{
    g_autofree char *escaped = g_uri_escape_string(key, "/:", TRUE);
    g_autofree char *prefix = g_strdup_printf("%s %s ", kind, escaped);
    g_auto(GStrv) fields = g_str_has_prefix(line, prefix) ? g_strsplit(line + strlen(prefix), " ", -1) : NULL;

    return fields && g_strv_length(fields) == n ? g_steal_pointer(&fields) : NULL;
}

static char *only_host(const char *text, const char *kind, const char *key)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_autofree char *host = NULL;

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = fields_after(*line, kind, key, 1);
        if (fields && host)
            return NULL; /* either of the two may hold the lock */
        if (fields)
            host = g_uri_unescape_string(fields[0], NULL);
    }
    return g_steal_pointer(&host);
}

char *ha_leases_host(const char *text, const char *vm)
{
    return only_host(text, "vm", vm);
}

gboolean ha_leases_has_address(const char *text, const char *node, const char *address)
{
    g_autofree char *owner = only_host(text, "address", address);

    return g_strcmp0(owner, node) == 0;
}

char *ha_leases_ceph_address(const char *client)
{
    static const char *const protocols[] = {"v1:", "v2:", "any:"};

    for (gsize i = 0; i < G_N_ELEMENTS(protocols); i++)
        client += g_str_has_prefix(client, protocols[i]) ? strlen(protocols[i]) : 0;
    const char *port = strrchr(client, ':'), *nonce = port ? strchr(port, '/') : NULL;
    gsize brackets = *client == '[';
    if (!nonce || g_ascii_strtoull(nonce + 1, NULL, 10) == 0 || (gsize)(port - client) <= 2 * brackets)
        return NULL;
    return g_strndup(client + brackets, (gsize)(port - client) - 2 * brackets);
}

gboolean ha_leases_writes(const char *text, const char *node)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = fields_after(*line, "writes", node, 1);
        if (fields)
            return TRUE;
    }
    return FALSE;
}

/* The mount points are sorted, so the last one above @path is the innermost. */
HaNfsClient *ha_leases_client(const char *text, const char *node, const char *path)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

    for (guint i = g_strv_length(lines); i-- > 0;) {
        g_auto(GStrv) fields = fields_after(lines[i], "mount", node, 2);
        g_autofree char *point = fields ? g_uri_unescape_string(fields[0], NULL) : NULL;
        if (!point || !g_str_has_prefix(path, point) || path[strlen(point)] != '/')
            continue;
        g_autofree char *client = g_uri_unescape_string(fields[1], NULL);
        return ha_nfs_client_parse(client);
    }
    return NULL;
}
