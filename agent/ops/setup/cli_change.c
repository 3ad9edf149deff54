/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_change.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_diff.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/setup/cli_node_guard.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_members.h"
#include "quorum/qd_corosync.h"

#include <stdio.h>
#include <string.h>

#define LAG_S 30
#define POLL_MS 300

/* ---- the cluster as it is ---- */

static char *read_conf(GError **error)
{
    char *conf = su_host_read(SU_CONF_PATH, error);
    if (!conf && !*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            SU_CONF_PATH
            " does not exist; run this command on a cluster member, or create a cluster with 'hactl init'");
    return conf;
}

static gboolean check_view(const CliChange *change, GError **error)
{
    g_autofree char *unable = cli_layout_unable(change->view);
    if (!change->view->quorate)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            "%s: this part of the cluster is not quorate; bring the other hosts back first", change->title);
    else if (unable)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", change->title, unable);
    return change->view->quorate && !unable;
}

/* The view lags behind corosync, and may lack a host that is listed but has never joined. */
static gboolean read_members(CliChange *change, GError **error)
{
    QdCount count;
    g_autoptr(IoCmap) cmap = io_cmap_read(error);
    if (!cmap || !qd_corosync_count(cmap->self_id, &count, error))
        return FALSE;
    g_autoptr(GStrvBuilder) members = g_strv_builder_new();
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->member)
            g_strv_builder_add(members, node->name);
    }
    g_strfreev(change->members);
    change->members = g_strv_builder_end(members);
    change->device_votes = count.cast;
    return TRUE;
}

static gboolean view_lags(const CliChange *change)
{
    for (gsize i = 0; i < change->view->n_nodes; i++) {
        const Hactl__ViewNode *node = change->view->nodes[i];
        if (node->heard && !g_strv_contains((const char *const *)change->members, node->node))
            return TRUE;
    }
    return FALSE;
}

/* The CIB has a stopped host as a member until the DC has recorded the stop, perhaps after an election. */
static gboolean read_cluster(CliChange *change, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new(change->title, LAG_S);
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)LAG_S * 1000;
    for (;;) {
        g_clear_pointer(&change->result, wire_result_free);
        change->result = cli_client_view(change->title, error);
        if (!change->result)
            return FALSE;
        change->view = change->result->view;
        if (change->view->quorate && !read_members(change, error))
            return FALSE;
        if (!change->view->quorate || !view_lags(change) || cli_interrupt_now_ms() >= until_ms ||
            !cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS))
            return check_view(change, error);
        cli_busy_with(busy, "Pacemaker to record that a host has left");
    }
}

CliChange *cli_change_new(const char *title, GError **error)
{
    g_autoptr(CliChange) change = g_new0(CliChange, 1);
    change->title = title;
    change->host = su_host_name();
    change->conf = read_conf(error);
    return change->conf && read_cluster(change, error) ? g_steal_pointer(&change) : NULL;
}

void cli_change_free(CliChange *change)
{
    g_free(change->host);
    g_free(change->conf);
    g_clear_pointer(&change->result, wire_result_free);
    g_strfreev(change->members);
    g_free(change);
}

gboolean cli_change_is_written(const CliChange *change, const SuNode *node)
{
    g_autoptr(SuMembers) members = su_members_of_conf(change->conf);
    const SuMember *there = su_members_find(members, node->name);
    g_autofree char *addresses = su_node_addresses(node);
    return there && strcmp(there->addresses, addresses) == 0;
}

gboolean cli_change_is_loaded(const CliChange *change, const char *wanted)
{
    g_autofree char *digest = su_layout_digest(wanted);
    g_autofree char *behind = cli_layout_behind(change->view, digest, su_layout_version(wanted), NULL);
    return !behind;
}

/* ---- checks ---- */

/* A host that comes back with its old list would not hear the new one; corosync refuses it only by config_version. */
gboolean cli_change_check_absent(const CliChange *change, const char *but, GError **error)
{
    g_autofree char *off = cli_layout_off(change->view, but);
    if (!off || su_layout_version(change->conf) > 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: cannot update the corosync configuration on offline hosts (%s); power them on, or if they have failed for "
        "good, run 'hactl node remove NODE' or 'hactl node replace NODE NEW=ADDRESS'",
        change->title, off);
    return FALSE;
}

gboolean cli_change_check_fenced(const CliChange *change, const char *node, GError **error)
{
    static const char *const argv[] = {"crm_mon", "--output-as=xml", "--exclude=all", "--include=nodes", NULL};
    g_autofree char *status = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);
    if (cli_node_fenced_check(status ? status : "", node, error))
        return TRUE;
    g_prefix_error(error, "%s: ", change->title);
    return FALSE;
}

SuVotes cli_change_votes(const CliChange *change, const char *wanted, const char *leaves)
{
    g_autoptr(GPtrArray) present = g_ptr_array_new();
    for (char **member = change->members; *member; member++)
        if (g_strcmp0(*member, leaves) != 0)
            g_ptr_array_add(present, *member);
    g_ptr_array_add(present, NULL);
    return su_layout_votes(change->conf, wanted, (const char *const *)present->pdata, change->device_votes);
}

GStrv cli_change_absent(const CliChange *change, const char *but)
{
    g_autoptr(SuMembers) listed = su_members_of_conf(change->conf);
    g_autoptr(GStrvBuilder) absent = g_strv_builder_new();
    for (guint i = 0; i < listed->nodes->len; i++) {
        const char *name = ((const SuMember *)listed->nodes->pdata[i])->name;
        if (!g_strv_contains((const char *const *)change->members, name) && g_strcmp0(name, but) != 0)
            g_strv_builder_add(absent, name);
    }
    return g_strv_builder_end(absent);
}

gboolean cli_change_check_votes(
    const CliChange *change, const char *wanted, const char *node, const char *remedy, GError **error)
{
    g_auto(GStrv) absent = cli_change_absent(change, NULL);
    g_autofree char *names = g_strjoinv(", ", absent);
    if (cli_node_votes_check(
            cli_change_votes(change, wanted, node), names, remedy ? remedy : "bring more hosts online first", error))
        return TRUE;
    g_prefix_error(error, "%s: ", change->title);
    return FALSE;
}

/* ---- the change ---- */

gboolean cli_change_show(const CliChange *change, const char *wanted, const char *leaves, GError **error)
{
    if (!cli_layout_test(change->title, wanted, leaves, error))
        return FALSE;
    g_autoptr(GBytes) before = g_bytes_new(change->conf, strlen(change->conf));
    g_autoptr(GBytes) after = g_bytes_new(wanted, strlen(wanted));
    g_autofree char *diff =
        cli_diff(before, SU_CONF_PATH " (current)", after, SU_CONF_PATH " (proposed, for every host)", error);
    if (diff)
        fputs(diff, stdout);
    return diff != NULL;
}

char *cli_change_replaced(
    const CliChange *change, const char *name, const SuNode *node, char **ret_between, GError **error)
{
    const Hactl__ViewNode *known = cli_view_node(change->view, name);
    gboolean listed = su_cluster_conf_has_node(change->conf, name);
    if (cli_change_is_written(change, node) && (g_str_equal(name, node->name) || (known && !listed))) {
        *ret_between = NULL;
        return g_strdup(change->conf);
    }
    if (listed || !known)
        return su_layout_replace(change->conf, name, node, ret_between, error);
    /* An earlier attempt has taken the host out of the file, which corosync may not have loaded yet. */
    guint32 id = su_layout_keeps_id(change->conf, name, node) ? known->node_id : 0;
    char *wanted = su_layout_add(change->conf, node, id, error);
    if (wanted)
        *ret_between = g_strdup(change->conf);
    return wanted;
}

gboolean cli_change_spread(const CliChange *change, const char *between, const char *wanted, GError **error)
{
    if (between && (!cli_layout_test(change->title, wanted, NULL, error) ||
                       !cli_layout_spread(change->title, between, NULL, error)))
        return FALSE;
    return cli_layout_spread(change->title, wanted, NULL, error);
}
