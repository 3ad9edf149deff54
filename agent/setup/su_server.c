/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_server.h"

#include <string.h>

#include "agent/core/fencing/ha_sbd.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_lines.h"
#include "agent/setup/su_quorum.h"

#define TIMEOUT_MIN_MS 1250u   /* a heartbeat of 1 s, qnetd's shortest */
#define TIMEOUT_MAX_MS 150000u /* and of 2 min, its longest */
#define REPLY_MS 1000u         /* for qnetd's decision to reach corosync */
#define SBD_DEFAULT_S 5u
#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

SuServerTimes su_server_times(guint detect_ms)
{
    guint timeout_ms = CLAMP(detect_ms / 6 * 5, TIMEOUT_MIN_MS, TIMEOUT_MAX_MS);
    return (SuServerTimes){.timeout_ms = timeout_ms, .sync_timeout_ms = (timeout_ms * 6 + 4) / 5 + REPLY_MS};
}

gboolean su_server_check_address(const char *address, GError **error)
{
    if (*address && *address != '-' && address[strspn(address, ALPHANUMERIC ".:-_")] == '\0' &&
        (!strchr(address, ':') || g_hostname_is_ip_address(address)))
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "'%s' is not an IP address or host name; give the server's address without a user or port", address);
    return FALSE;
}

/* ---- corosync.conf ---- */

static void find_obstacle(const SuLine *line, gpointer data)
{
    static const char *const modes[] = {"auto_tie_breaker", "last_man_standing", "allow_downscale", NULL};
    char **obstacle = data;
    if (*obstacle || line->kind != SU_LINE_ITEM)
        return;
    if (g_str_equal(line->section, "quorum") && g_strv_contains(modes, line->key) && !g_str_equal(line->value, "0"))
        *obstacle = g_strdup_printf("corosync accepts no quorum device while it runs with %s; remove that line from "
                                    "corosync.conf on every host, then restart corosync on one drained host at a time",
            line->key);
    if (g_str_equal(line->section, "nodelist.node") && g_str_equal(line->key, "quorum_votes") &&
        !g_str_equal(line->value, "1"))
        *obstacle = g_strdup("a quorum server requires one vote for each host; remove quorum_votes from corosync.conf "
                             "on every host, then run 'corosync-cfgtool -R'");
}

/* Returns: (transfer full) why this cluster cannot have a server; NULL if it can. */
static char *obstacle_of(const char *conf, const SuCluster *cluster)
{
    g_autofree char *model = su_layout_device(conf);
    char *obstacle = NULL;
    if (model && !g_str_equal(model, SU_SERVER_MODEL))
        return g_strdup("the cluster has a quorum disk, and corosync accepts only one quorum device; remove the disk "
                        "first (see \"Remove the quorum disk\" in failover.md)");
    if (cluster->nodes->len % 2 == 1)
        return g_strdup_printf("the cluster has %u host%s, so one side always has a majority; use a quorum server only "
                               "with an even number of hosts",
            cluster->nodes->len, cluster->nodes->len == 1 ? "" : "s");
    if (!cluster->name || !*cluster->name)
        return g_strdup("corosync.conf has no cluster_name, by which the server tells clusters apart; set one while "
                        "the cluster is stopped");
    su_lines_each(conf, find_obstacle, (gpointer)&obstacle);
    return obstacle;
}

char *su_server_conf(const char *conf, const char *address, SuServerTimes times, GError **error)
{
    g_autoptr(SuCluster) cluster = su_cluster_of_conf(conf);
    g_autofree char *obstacle = obstacle_of(conf, cluster);
    if (obstacle) {
        g_set_error_literal(error, SU_ERROR, SU_ERROR_HOST, obstacle);
        return NULL;
    }
    /* A running sbd notices that two_node changes, but not that it disappears (sbd_cmap_notify_fn). */
    g_autofree char *device = g_strdup_printf("%s"
                                              "    device {\n"
                                              "        model: " SU_SERVER_MODEL "\n"
                                              "        votes: 1\n"
                                              "        timeout: %u\n"
                                              "        sync_timeout: %u\n"
                                              "        net {\n"
                                              "            host: %s\n"
                                              "            algorithm: ffsplit\n"
                                              "            tls: required\n"
                                              "        }\n"
                                              "    }\n",
        cluster->nodes->len == 2 ? "    two_node: 0\n" : "", times.timeout_ms, times.sync_timeout_ms, address);
    g_autofree char *wanted = su_quorum_with_device(conf, device, error);
    if (!wanted)
        return NULL;
    g_autofree char *before = su_layout_digest(conf), *after = su_layout_digest(wanted);
    return g_str_equal(before, after) ? g_strdup(conf) : su_layout_next_version(wanted, error);
}

/* ---- KEY=VALUE ---- */

char *su_server_value(const char *text, const char *key)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    gsize len = strlen(key);
    char *value = NULL;
    for (guint i = 0; lines[i]; i++) {
        char *line = g_strstrip(lines[i]);
        if (strncmp(line, key, len) != 0 || line[len] != '=')
            continue;
        g_free(value);
        value = g_strdup(g_strstrip(g_strdelimit(line + len + 1, "\"'", ' ')));
    }
    return value;
}

gboolean su_server_says(const char *text, const char *key)
{
    g_autofree char *value = su_server_value(text, key);
    return g_strcmp0(value, "yes") == 0;
}

static gboolean is_base64(const char *text)
{
    return text && *text && strlen(text) % 4 == 0 && text[strspn(text, ALPHANUMERIC "+/=")] == '\0';
}

char *su_server_certificate(const char *text, GError **error)
{
    g_autofree char *ca = su_server_value(text, "ca"), *key = su_server_value(text, "key");
    if (is_base64(ca) && is_base64(key))
        return g_strdup_printf("ca=%s\nkey=%s\n", ca, key);
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "the server's reply contains no complete certificate; run the script on the server again, and copy all of its "
        "output");
    return NULL;
}

/* ---- the server ---- */

/* The key is made on the server, which saves a second login. It proves the cluster's identity only to that server. */
char *su_server_script(const char *cluster, gboolean sign)
{
    static const char script[] =
        "set -eu\n"
        "PATH=$PATH:/usr/sbin:/sbin\n"
        "db=/etc/corosync/qnetd/nssdb\n"
        "describe() {\n"
        "    echo \"cluster=$cluster\"\n"
        "    echo \"uuid=$(cat /sys/class/dmi/id/product_uuid 2>/dev/null)\"\n"
        "    command -v corosync-qnetd-certutil >/dev/null || { echo installed=no; exit 0; }\n"
        "    echo installed=yes\n"
        "    if corosync-qnetd-tool -l -c \"$cluster\" 2>/dev/null | grep -q 'Node ID'; then echo connected=yes; fi\n"
        "}\n"
        "issue() {\n"
        "    if [ ! -e $db/qnetd-cacert.crt ]; then\n"
        "        corosync-qnetd-certutil -i -G\n"
        "        ! getent group coroqnetd >/dev/null || chgrp coroqnetd $db $db/cert9.db $db/key4.db\n"
        "        [ ! -d /run/systemd/system ] || systemctl try-restart corosync-qnetd\n"
        "    fi\n"
        "    [ ! -d /run/systemd/system ] || systemctl enable --now --quiet corosync-qnetd\n"
        "    head -c 64 /dev/urandom >noise\n"
        "    certutil -d sql:. -N --empty-password\n"
        "    certutil -d sql:. -R -s \"CN=$cluster\" -g 3072 -z noise -o request 2>log || { cat log >&2; exit 1; }\n"
        "    corosync-qnetd-certutil -s -c \"$PWD/request\" -n \"$cluster\"\n"
        "    certutil -d sql:. -A -t CT,c,c -n 'QNet CA' -i $db/qnetd-cacert.crt\n"
        "    certutil -d sql:. -A -t ,, -n 'Cluster Cert' -i \"$db/cluster-$cluster.crt\"\n"
        "    certutil -d sql:. -L -a -n 'QNet CA' >ca\n"
        "    pk12util -d sql:. -o key -W '' -n 'Cluster Cert'\n"
        "}\n"
        "sign() {\n"
        "    work=$(mktemp -d)\n"
        "    trap 'rm -rf \"$work\"' EXIT\n"
        "    cd \"$work\"\n"
        "    issue >/dev/null\n"
        "    for file in ca key; do echo \"$file=$(base64 <$file | tr -d '\\n')\"; done\n"
        "}\n";
    g_autofree char *quoted = g_shell_quote(cluster);
    return g_strdup_printf("#!/bin/sh\n"
                           "# Run this as root on the quorum server. Keep its output secret: it contains a key.\n"
                           "cluster=%s\n%sdescribe </dev/null\n%s",
        quoted, script, sign ? "sign </dev/null\n" : "");
}

static gboolean is_domain(const char *uuid, char *const *facts)
{
    for (guint i = 0; facts[i]; i++) {
        g_autofree char *domains = su_server_value(facts[i], "domains");
        g_auto(GStrv) uuids = g_strsplit(domains ? domains : "", " ", -1);
        for (guint j = 0; uuids[j]; j++)
            if (*uuids[j] && g_ascii_strcasecmp(uuids[j], uuid) == 0)
                return TRUE;
    }
    return FALSE;
}

gboolean su_server_judge_reply(const SuServerPlan *plan, const char *reply, char *const *facts, GError **error)
{
    g_autofree char *cluster = su_server_value(reply, "cluster"), *uuid = su_server_value(reply, "uuid");
    if (g_strcmp0(cluster, plan->cluster) != 0)
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "the server's reply is not the output of this cluster's script; run 'hactl quorum server add %s --script' "
            "to get the script, and run it on the server",
            plan->address);
    else if (uuid && is_domain(uuid, facts))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "%s is a VM on one of this cluster's hosts (UUID %s), so its vote would be lost together with that host; "
            "use a machine outside the cluster",
            plan->address, uuid);
    else if (!su_server_says(reply, "installed"))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "the package corosync-qnetd is not installed on %s; install it there, for example with 'apt install "
            "corosync-qnetd'",
            plan->address);
    else if (!plan->in_use && su_server_says(reply, "connected"))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "%s already serves a cluster named %s, and would confuse the two (see 'corosync-qnetd-tool -l' there); use "
            "another server or, if that is this cluster, the address that corosync.conf has",
            plan->address, plan->cluster);
    else
        return TRUE;
    return FALSE;
}

/* ---- a host ---- */

static gboolean judge_sbd(const SuServerPlan *plan, const char *node, const char *facts, GError **error)
{
    g_autofree char *timeout = su_server_value(facts, "SBD_WATCHDOG_TIMEOUT");
    guint64 has_s = timeout && *timeout ? g_ascii_strtoull(timeout, NULL, 10) : SBD_DEFAULT_S;
    guint needs_s = ha_sbd_timeout_for_device(plan->old_sync_ms, plan->times.sync_timeout_ms);
    if (has_s >= needs_s)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "sbd on %s has a watchdog timeout of %" G_GUINT64_FORMAT " s, too short for a quorum server that may take %u "
        "ms to decide: hosts would reset themselves, or be assumed off too early; raise SBD_WATCHDOG_TIMEOUT to at "
        "least %u s, or run 'hactl fence watchdog disable' and enable it again after adding the server",
        node, has_s, plan->times.sync_timeout_ms, needs_s);
    return FALSE;
}

gboolean su_server_judge_host(const SuServerPlan *plan, const char *node, const char *facts, GError **error)
{
    if (g_str_equal(node, plan->address) || su_server_says(facts, "own"))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "%s is the cluster's host %s, so its vote would be lost together with that host; use a machine outside the "
            "cluster",
            plan->address, node);
    else if (!su_server_says(facts, "installed"))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "the package corosync-qdevice is not installed on %s; install it on every host, for example with 'apt "
            "install corosync-qdevice'",
            node);
    else
        return !plan->watchdog || judge_sbd(plan, node, facts, error);
    return FALSE;
}
