/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_node_end.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/ops/setup/cli_fence_remove.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/setup/cli_server.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/core/model/ha_fence_device.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/model/ha_site.h"
#include "agent/base/io_run.h"
#include "agent/io/cib/io_controller.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_members.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOOL_MS 30000u
#define TIMES 60u
#define AGAIN_MS 250
#define EXIT_EXISTS 108 /* Pacemaker's CRM_EX_EXISTS */

static gboolean has(char *const *names, gsize n, const char *node)
{
    for (gsize i = 0; i < n; i++)
        if (g_str_equal(names[i], node))
            return TRUE;
    return FALSE;
}

/* ---- fence devices ---- */

/* Is it hactl's, and of no other host? */
static gboolean is_of(const Hactl__ViewFence *fence, const char *node)
{
    return g_str_has_prefix(fence->name, HA_FENCE_PREFIX) && fence->n_hosts == 1 && g_str_equal(fence->hosts[0], node);
}

static gboolean remove_device(const Hactl__ViewFence *fence, const char *title, GError **error)
{
    const char *name = fence->name + strlen(HA_FENCE_PREFIX);
    if (!cli_fence_remove(name, TRUE, title, error))
        return FALSE;
    printf("fence device %s removed\n", name);
    return TRUE;
}

static gboolean remove_devices(const Hactl__View *view, const char *node, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_fences; i++) {
        const Hactl__ViewFence *fence = view->fences[i];
        if (is_of(fence, node) && !remove_device(fence, title, error))
            return FALSE;
        if (!is_of(fence, node) && has(fence->hosts, fence->n_hosts, node))
            printf("fence device %s still lists %s, which is harmless\n", fence->name, node);
    }
    return TRUE;
}

/* ---- groups ---- */

static gboolean in_group(const Hactl__Group *group, const char *node)
{
    return has(group->only_on, group->n_only_on, node) || has(group->prefer, group->n_prefer, node);
}

/* @successor: nullable; takes the place of @node. Returns: the number of names that are left. */
static gsize without(char **names, gsize n, const char *node, const char *successor)
{
    gboolean follows = successor && !has(names, n, successor);
    gsize kept = 0;
    for (gsize i = 0; i < n; i++)
        if (!g_str_equal(names[i], node))
            names[kept++] = names[i];
        else if (follows)
            names[kept++] = (char *)successor;
    return kept;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static gboolean leave_group(
    const Hactl__Group *group, const char *node, const char *successor, const char *title, GError **error)
{
    if (!in_group(group, node))
        return TRUE;
    Hactl__Group changed = *group;
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autofree char **only_on = g_memdup2(group->only_on, group->n_only_on * sizeof(char *));
    g_autofree char **prefer = g_memdup2(group->prefer, group->n_prefer * sizeof(char *));
    changed.only_on = only_on;
    changed.prefer = prefer;
    changed.n_only_on = without(only_on, group->n_only_on, node, successor);
    changed.n_prefer = without(prefer, group->n_prefer, node, successor);
    changed.has_failback &= changed.n_prefer || changed.n_prefer_site;
    if (only_on)
        qsort(only_on, changed.n_only_on, sizeof *only_on, by_name);
    request.kind = HA_REQUEST_GROUP_SET;
    request.group = &changed;
    if (!cli_client_request(&request, NULL, title, error))
        return FALSE;
    if (successor)
        printf("group %s: replaced %s with %s in its rules\n", group->name, node, successor);
    else
        printf("group %s: removed %s from its rules\n", group->name, node);
    if (group->has_failback && !changed.has_failback)
        printf("group %s: turned failback off, because no preferred host is left\n", group->name);
    return TRUE;
}

static gboolean leave_rule(
    const Hactl__ViewRule *known, const char *node, const char *successor, const char *title, GError **error)
{
    if (known->of_group || !has(known->rule->hosts, known->rule->n_hosts, node))
        return TRUE;
    Hactl__Placement changed = *known->rule;
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autofree char **hosts = g_memdup2(changed.hosts, changed.n_hosts * sizeof(char *));
    changed.hosts = hosts;
    changed.n_hosts = without(hosts, changed.n_hosts, node, successor);
    request.kind = changed.n_hosts || changed.n_sites ? HA_REQUEST_RULE_SET : HA_REQUEST_RULE_REMOVE;
    request.placement = &changed;
    g_autofree char *answer = cli_client_ask(&request, NULL, title, error);
    if (answer)
        printf("%s\n", answer);
    return answer != NULL;
}

static gboolean leave_groups(
    const Hactl__View *view, const char *node, const char *successor, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (!leave_group(view->groups[i], node, successor, title, error))
            return FALSE;
    for (gsize i = 0; i < view->n_rules; i++)
        if (!leave_rule(view->rules[i], node, successor, title, error))
            return FALSE;
    return TRUE;
}

/* ---- Pacemaker ---- */

static IoRun *list_nodes(void)
{
    static const char *const argv[] = {"crm_node", "--list", NULL};
    return io_run(argv, NULL, TOOL_MS);
}

/* Does Pacemaker's own list have it? @list: "4 node4 lost", a line a node. */
static gboolean is_listed(const char *list, const char *node)
{
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) words = g_strsplit(lines[i], " ", 3);
        if (g_strv_length(words) >= 2 && g_str_equal(words[1], node))
            return TRUE;
    }
    return FALSE;
}

gboolean cli_node_is_remembered(const char *name)
{
    g_autoptr(IoRun) known = list_nodes();
    return !known->error && is_listed(known->out, name);
}

gboolean cli_task_pacemaker_nodes(const char *input G_GNUC_UNUSED, GString *output, GError **error)
{
    g_autoptr(IoRun) known = list_nodes();
    if (known->error)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, known->error);
    else
        g_string_append(output, known->out);
    return !known->error;
}

/* Of a host that has never joined only the DC may know, and would write it into the CIB again. A list that cannot be
 * read proves nothing. */
static gboolean is_forgotten(const char *node, const char *title)
{
    g_autoptr(IoRun) known = list_nodes();
    if (known->error || is_listed(known->out, node))
        return FALSE;
    g_autoptr(WireResult) result = cli_client_view(title, NULL);
    const char *name = result ? cli_view_dc(result->view) : NULL;
    const Hactl__ViewNode *dc = name ? cli_view_node(result->view, name) : NULL;
    g_autofree char *list = NULL;
    if (!dc || !dc->runs_tasks || g_strcmp0(name, result->view->self) == 0)
        return TRUE;
    return cli_remote_run(title, name, "pacemaker-nodes", NULL, TOOL_MS / 1000, &list, NULL) && !is_listed(list, node);
}

/* One of its daemons may learn only afterwards that the host has left, and then remembers it: so it is asked again.
 * @configured: the CIB has the host, which the controller does not list if it has never joined. */
static gboolean forget_node(const char *node, gboolean configured, const char *title, GError **error)
{
    const char *const remove[] = {"crm_node", "--force", "--remove", node, NULL};
    for (guint i = 0; i < TIMES; i++) {
        if ((i > 0 || !configured) && is_forgotten(node, title)) {
            printf("removed %s from Pacemaker\n", node);
            return TRUE;
        }
        g_autoptr(GError) failed = NULL;
        if (!io_controller_purge(node, &failed) || !su_host_run(remove, TOOL_MS, NULL, &failed)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
                "%s: the host was removed from corosync, but cannot be removed from Pacemaker: %s; run this command "
                "again",
                title, failed->message);
            return FALSE;
        }
        cli_interrupt_pause(cli_interrupt_now_ms() + AGAIN_MS);
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        "%s: the host was removed from corosync, but 'crm_node --list' still shows it in Pacemaker; run this command "
        "again",
        title);
    return FALSE;
}

gboolean cli_node_forget(const Hactl__View *view, const char *name, const char *title, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new(title, 0);
    cli_busy_with(busy, "Pacemaker to apply the change");
    if (!leave_groups(view, name, NULL, title, error) || !remove_devices(view, name, title, error) ||
        !forget_node(name, cli_view_node(view, name) != NULL, title, error))
        return FALSE;
    cli_watchdog_cib_follow(title);
    return TRUE;
}

/* What exists already stays: the host may just have joined. */
static gboolean configure(const char *const *argv, const char *name, const char *title, GError **error)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, TOOL_MS);
    if (!run->error || (run->outcome == IO_TOOL_EXITED && run->exit_code == EXIT_EXISTS))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "%s: %s was added to corosync, but cannot be configured in Pacemaker: %s; run this command again", title, name,
        run->error);
    return FALSE;
}

static char *state_of_new(const char *name, guint32 id)
{
    return g_markup_printf_escaped(
        "<node_state id='%u' uname='%s' in_ccm='false' crmd='offline' join='down' expected='down'/>", id, name);
}

/* This replaces the state that an abandoned attempt has left under the same ID. */
gboolean cli_node_announce(const CliChange *change, const char *wanted, const char *name, GError **error)
{
    guint32 id = su_layout_id(wanted, name);
    for (gsize i = 0; i < change->view->n_nodes; i++)
        if (change->view->nodes[i]->node_id == id || g_str_equal(change->view->nodes[i]->node, name))
            return TRUE;
    if (!change->view->pacemaker || su_layout_id(change->conf, name))
        return TRUE;
    g_autofree char *state = state_of_new(name, id);
    const char *const argv[] = {
        "cibadmin", "--modify", "--allow-create", "--scope", "status", "--xml-text", state, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, TOOL_MS);
    if (run->error)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: cannot enter %s in Pacemaker: %s; run this command again",
            change->title, name, run->error);
    return !run->error;
}

/* The state comes first, so that the scheduler never sees the node without it. */
gboolean cli_node_introduce(const char *name, guint32 id, const char *title, GError **error)
{
    g_autofree char *node = g_markup_printf_escaped("<node id='%u' uname='%s'/>", id, name);
    g_autofree char *state = state_of_new(name, id);
    const char *const add_state[] = {"cibadmin", "--create", "--scope", "status", "--xml-text", state, NULL};
    const char *const add_node[] = {"cibadmin", "--create", "--scope", "nodes", "--xml-text", node, NULL};
    if (!configure(add_state, name, title, error) || !configure(add_node, name, title, error))
        return FALSE;
    cli_watchdog_cib_follow(title);
    return TRUE;
}

gboolean cli_node_await(const char *name, const char *title, GError **error)
{
    for (guint i = 0; i < TIMES; i++) {
        cli_interrupt_pause(cli_interrupt_now_ms() + AGAIN_MS);
        g_autoptr(WireResult) result = cli_client_view(title, NULL);
        if (result && cli_view_node(result->view, name))
            return TRUE;
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        "%s: %s was added to corosync, but 'hactl node list' does not show it yet; run this command again", title,
        name);
    return FALSE;
}

static gboolean inherit(
    const Hactl__View *view, const char *old, const char *name, guint32 id, const char *title, GError **error)
{
    const Hactl__ViewNode *before = cli_view_node(view, old), *known = cli_view_node(view, name);
    const char *site = before && !(known && known->site) ? before->site : NULL;
    const char *const set_site[] = {
        "crm_attribute", "--type", "nodes", "--node", name, "--name", HA_SITE_ATTRIBUTE, "--update", site, NULL};
    if ((!known && !cli_node_introduce(name, id, title, error)) || (site && !configure(set_site, name, title, error)))
        return FALSE;
    if (site)
        printf("%s is in site %s\n", name, site);
    return cli_node_await(name, title, error) && leave_groups(view, old, name, title, error);
}

/* The old host goes last, so that a second attempt still finds what is to be inherited. Only a node ID that is used
 * again has to be freed first. */
gboolean cli_node_succeed(
    const Hactl__View *view, const char *old, const char *name, guint32 id, const char *title, GError **error)
{
    const Hactl__ViewNode *before = cli_view_node(view, old);
    g_autoptr(CliBusy) busy = cli_busy_new(title, 0);
    cli_busy_with(busy, "Pacemaker to apply the change");
    if (!remove_devices(view, old, title, error))
        return FALSE;
    if (before && before->node_id == id)
        return forget_node(old, TRUE, title, error) && inherit(view, old, name, id, title, error);
    return inherit(view, old, name, id, title, error) && forget_node(old, before != NULL, title, error);
}

gboolean cli_node_is_in_groups(const Hactl__View *view, const char *name)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (in_group(view->groups[i], name))
            return TRUE;
    return FALSE;
}

void cli_node_end_disk(const char *before, const char *after)
{
    static const char *const argv[] = {"crm_attribute", "--name", HA_FENCING_DELAY, "--update", "15s", NULL};
    g_autofree char *old = su_layout_device(before), *new = su_layout_device(after);
    g_autofree char *server = su_layout_server(before);
    g_autoptr(GError) failed = NULL;
    if (!old || new)
        return;
    printf("the quorum %s no longer votes: an odd number of hosts needs no tie-breaker\n", server ? "server" : "disk");
    if (server && !cli_server_retire("stop corosync-qdevice", &failed))
        printf(
            "warning: corosync-qdevice is still enabled (%s); run 'systemctl disable --now corosync-qdevice' on every "
            "host\n",
            failed->message);
    g_autoptr(IoRun) run = io_run(argv, NULL, TOOL_MS);
    if (run->error)
        printf("warning: Pacemaker is not responding (%s); when it is back, run 'hactl config set " HA_FENCING_DELAY
               " 15s'\n",
            run->error);
}

/* ---- what is said ---- */

void cli_node_say_removal(const Hactl__View *view, const char *name, const char *successor)
{
    const Hactl__ViewNode *node = cli_view_node(view, name);
    if (node && node->heard)
        printf("%s would stop its cluster services: hactld, Pacemaker and corosync, and delete the cluster's keys and "
               "fence passwords\n",
            name);
    for (gsize i = 0; i < view->n_fences; i++)
        if (is_of(view->fences[i], name))
            printf("fence device %s would be removed\n", view->fences[i]->name + strlen(HA_FENCE_PREFIX));
    for (gsize i = 0; i < view->n_groups; i++)
        if (in_group(view->groups[i], name))
            printf("group %s: %s would be %s its rules\n", view->groups[i]->name, name,
                successor ? "replaced in" : "removed from");
    if (successor && node && node->site)
        printf("%s would be in site %s\n", successor, node->site);
    printf("%s would be removed from Pacemaker\n", name);
}

void cli_node_say_off(const Hactl__View *view, const char *but, const char *host)
{
    g_autofree char *off = cli_layout_off(view, but);
    if (off)
        printf("offline and still using the old corosync.conf: %s; run 'hactl join %s' on each of these hosts when it "
               "is back\n",
            off, host);
}

void cli_node_say_pending(SuVotes votes, const char *node)
{
    if (votes.present == votes.needed)
        printf("\nJoin soon: until %s has joined, it counts as offline, and the cluster loses quorum if another host "
               "fails (hosts with watchdog fencing then reset themselves)\n",
            node);
}

void cli_node_say_votes(const char *conf)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    g_autofree char *device = su_layout_device(conf);
    if (g_strcmp0(device, "net") == 0)
        printf("\nThis cluster uses a qnetd server: install corosync-qdevice on each new host before it joins\n");
    else if (!device && members->nodes->len % 2 == 0)
        printf("\n%u hosts can split into two equal halves. To add a quorum disk on shared storage as a tie-breaker, "
               "run this on every host:\n    hactl quorum disk init DEVICE\n"
               "Or, to use a machine outside the cluster, run this once all hosts are online:\n"
               "    hactl quorum server add ADDRESS\n",
            members->nodes->len);
}
