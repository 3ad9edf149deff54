/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_layout.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/core/fencing/ha_layout.h"
#include "agent/job/job.h"
#include "agent/setup/su_corosync.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_rekey_step.h"

#include <stdio.h>
#include <string.h>

#define TEST_S 90 /* a name server may be slow */
#define TAKE_S 30
#define LEAVE_S 180 /* Pacemaker ends what runs there */
#define READ_S 30
#define POLL_MS 300

/* ---- what the hosts say ---- */

static const Hactl__Fact *fact_of(const Hactl__ViewNode *node, const char *subject)
{
    for (gsize i = 0; i < node->n_layout; i++) {
        const Hactl__Fact *fact = node->layout[i];
        if (g_strcmp0(fact->subject ? fact->subject : "", subject) == 0)
            return fact;
    }
    return NULL;
}

static gboolean takes_layouts(const Hactl__ViewNode *node)
{
    return fact_of(node, "") != NULL;
}

char *cli_layout_unable(const Hactl__View *view)
{
    return cli_remote_lacking(view, takes_layouts, "cannot receive corosync.conf from another host");
}

static void append(GString *list, const char *node, const char *why)
{
    g_string_append_printf(list, "%s%s", list->len ? ", " : "", node);
    if (why)
        g_string_append_printf(list, " (%s)", why);
}

static char *end_list(GString *list)
{
    return g_string_free(list, list->len == 0);
}

char *cli_layout_off(const Hactl__View *view, const char *but)
{
    GString *list = g_string_new(NULL);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!view->nodes[i]->heard && g_strcmp0(view->nodes[i]->node, but) != 0)
            append(list, view->nodes[i]->node, NULL);
    return end_list(list);
}

static gboolean has(const Hactl__ViewNode *node, const char *digest, guint64 runs)
{
    const Hactl__Fact *file = fact_of(node, ""), *running = fact_of(node, HA_LAYOUT_RUNS);
    return file && g_strcmp0(file->text, digest) == 0 && (!runs || (running && (guint64)running->value >= runs));
}

char *cli_layout_behind(const Hactl__View *view, const char *digest, guint64 runs, const char *but)
{
    GString *list = g_string_new(NULL);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        const Hactl__Fact *failure = fact_of(node, HA_LAYOUT_FAILURE);
        if (node->heard && g_strcmp0(node->node, but) != 0 && !has(node, digest, runs))
            append(list, node->node, failure ? failure->text : NULL);
    }
    return end_list(list);
}

static char *still_there(const Hactl__View *view, const char *leaves)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->heard && g_str_equal(view->nodes[i]->node, leaves))
            return g_strdup(leaves);
    return NULL;
}

/* ---- the steps ---- */

typedef enum { TAKEN, GONE, READ } Goal;

typedef struct {
    const char *title, *digest, *leaves;
    guint64 version;
} Change;

static char *missing(const Change *change, Goal goal, const Hactl__View *view)
{
    if (goal == GONE)
        return still_there(view, change->leaves);
    return cli_layout_behind(view, change->digest, goal == READ ? change->version : 0, change->leaves);
}

static const char *words(Goal goal)
{
    return goal == TAKEN  ? "to receive the new corosync.conf"
           : goal == GONE ? "to leave the cluster"
                          : "to load the new corosync.conf";
}

static void set_late(const Change *change, Goal goal, const char *who, GError **error)
{
    static const char *const left[] = {
        [TAKEN] = "(the other hosts have it, but it is not in effect yet, so the cluster is unchanged); run the same "
                  "command again",
        [GONE] = "(the other hosts have the new corosync.conf, but it is not in effect yet); check 'journalctl -u "
                 "hactl-leave' on that host, then run the same command again",
        [READ] = "(the other hosts have loaded it); check 'journalctl -u corosync' where it is not loaded, then run "
                 "the same command again",
    };
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT, "%s: timed out waiting for %s %s %s", change->title, who,
        words(goal), left[goal]);
}

/* A hactld may be away for a moment: only the time decides. */
static gboolean await(const Change *change, Goal goal, gint64 timeout_s, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new(change->title, timeout_s);
    gint64 until_ms = cli_interrupt_now_ms() + timeout_s * 1000;
    g_autofree char *who = NULL;
    job_step("waiting for %s %s", goal == GONE ? change->leaves : "the hosts", words(goal));
    for (;;) {
        g_autoptr(WireResult) result = cli_client_view(change->title, NULL);
        g_free(who);
        who = result ? missing(change, goal, result->view) : g_strdup("the local hactld");
        if (!who)
            return TRUE;
        g_autofree char *what = g_strdup_printf("%s %s", who, words(goal));
        cli_busy_with(busy, what);
        if (cli_interrupt_now_ms() >= until_ms)
            break;
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "%s: interrupted before the change was complete; run the same command again to finish it",
                change->title);
            return FALSE;
        }
    }
    set_late(change, goal, who, error);
    return FALSE;
}

static gboolean send(const Change *change, const char *conf, const char *leaves, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    Hactl__Layout layout = HACTL__LAYOUT__INIT;
    layout.conf = (char *)conf;
    layout.leaves = (char *)leaves;
    call.kind = HACTL__CALL_KIND__CALL_LAYOUT;
    call.layout = &layout;
    g_autoptr(WireResult) result = cli_client_call(&call, change->title, CLI_CALL_TIMEOUT_MS, error);
    return result != NULL;
}

static gboolean reload(const Change *change, GError **error)
{
    static const char *const argv[] = {"corosync-cfgtool", "-R", NULL};
    g_autoptr(GError) failed = NULL;
    if (!su_host_run(argv, IO_RUN_QUICK_MS, NULL, &failed))
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: every host has the new corosync.conf, but corosync failed to reload it: %s; run 'journalctl -u "
            "corosync' for details",
            change->title, failed->message);
    return !failed;
}

/* Names are resolved, and log files opened, by each host for itself. */
gboolean cli_layout_test(const char *title, const char *conf, const char *leaves, GError **error)
{
    if (!su_corosync_test(conf, FALSE, error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    g_autoptr(WireResult) result = cli_client_view(title, error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        if (!node->heard || g_strcmp0(node->node, result->view->self) == 0 || g_strcmp0(node->node, leaves) == 0)
            continue;
        if (!node->runs_tasks)
            printf("warning: %s runs an older hactl, so the new corosync.conf is not tested there\n", node->node);
        else if (!cli_remote_run(title, node->node, "corosync-test", conf, TEST_S, NULL, error))
            return FALSE;
    }
    return result != NULL;
}

gboolean cli_layout_spread(const char *title, const char *conf, const char *leaves, GError **error)
{
    g_autofree char *digest = su_layout_digest(conf);
    Change change = {.title = title, .digest = digest, .leaves = leaves, .version = su_layout_version(conf)};
    if (!su_rekey_step_allows_reload("", error)) {
        g_prefix_error(error, "%s: ", title);
        return FALSE;
    }
    job_step("testing the new corosync.conf");
    if (!cli_layout_test(title, conf, leaves, error) ||
        !job_unfinished("the hosts may disagree about the cluster's members and votes", error))
        return FALSE;
    if (!send(&change, conf, NULL, error) || !await(&change, TAKEN, TAKE_S, error))
        return FALSE;
    printf("wrote " SU_CONF_PATH " on all online hosts\n");
    if (leaves && (!send(&change, conf, leaves, error) || !await(&change, GONE, LEAVE_S, error)))
        return FALSE;
    if (leaves)
        printf("%s has left the cluster\n", leaves);
    if (!reload(&change, error) || !await(&change, READ, READ_S, error))
        return FALSE;
    printf("corosync has loaded configuration version %" G_GUINT64_FORMAT "\n", change.version);
    return TRUE;
}
