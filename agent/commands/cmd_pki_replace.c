/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pki replace: new certificate authorities and a new corosync key for the whole cluster (agent/setup/su_rekey.h). */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/commands/support/cli_rekey_guard.h"
#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_dlm.h"
#include "agent/io/host/io_sbd.h"
#include "agent/job/job.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_pki.h"
#include "agent/ops/setup/cli_rekey.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_rekey.h"
#include "agent/setup/su_rekey_step.h"
#include "agent/setup/su_stall.h"

#include <stdio.h>

#define TITLE "pki replace"
#define STEP_S 420 /* a host that has to restart libvirt first waits for its migrations */
#define QUICK_S 60
#define HOLD_MAX_MS 1000U /* well below the shortest timeout of sbd */
#define DISARM_MS 300000  /* for migrations and starts to end */
#define RELOAD_S 20       /* the answer is lost if the membership changes */
#define REJOIN_MS 60000   /* a host that has died is not recovered meanwhile */
#define STEADY_MS 3000    /* Pacemaker records a change of the membership later than corosync */
#define POLL_MS 500

typedef struct {
    const CliRun *run;
    const Hactl__View *view; /* when the command began */
    GStrv nodes;             /* the members of corosync then */
    const char *conf;
    guint step_s;
    gboolean guarded;   /* the cluster is disarmed for the switch */
    gboolean switching; /* the next reload is that of the new key */
} Replacement;

/* ---- SuRekeyOps ---- */

static char *step(gpointer data, const char *node, const char *order, GError **error)
{
    const Replacement *replacement = data;
    char *answer = NULL;
    return cli_remote_run(TITLE, node, "pki-replace", order, replacement->step_s, &answer, error) ? answer : NULL;
}

/* corosync sends with the new key as soon as it has the token, whether or not the others have loaded that key
 * (exec/cfg.c). A host that is milliseconds late drops out of the membership. So the reload comes from
 * the host before this one, and the token waits here, where corosync is kept from opening the key file. */
static gboolean reload_in_step(const char *conf, GError **error)
{
    g_autofree char *path = NULL;
    su_rekey_key_of(conf, &path);
    guint token_ms = io_sbd_ring().token_ms;
    if (!token_ms) {
        g_set_error(
            error, SU_ERROR, SU_ERROR_HOST, "cannot read corosync's token timeout; check that corosync is running");
        return FALSE;
    }
    g_autoptr(IoCmap) cmap = io_cmap_read(error);
    g_autoptr(SuStall) stall = cmap ? su_stall_new(path, MIN(token_ms / 3, HOLD_MAX_MS), error) : NULL;
    if (!stall)
        return FALSE;
    if (cli_remote_run(TITLE, cli_rekey_predecessor(cmap), "pki-reload", NULL, RELOAD_S, NULL, error))
        return TRUE;
    if (!su_stall_has_begun(stall))
        return FALSE;
    g_clear_error(error); /* the reload has arrived here, and only the answer was lost */
    return TRUE;
}

static gboolean all_reloaded(const Replacement *replacement, GError **error)
{
    for (guint i = 0; replacement->nodes[i]; i++)
        if (!cli_remote_run(TITLE, replacement->nodes[i], "pki-reloaded", NULL, RELOAD_S, NULL, error))
            return FALSE;
    return TRUE;
}

/* An older hactl lacks these tasks. The key files have changed by now, so that is no reason to stop. */
static void tell_hosts(const Replacement *replacement, const char *task, const char *otherwise)
{
    for (guint i = 0; replacement->nodes[i]; i++) {
        g_autoptr(GError) error = NULL;
        if (!cli_remote_run(TITLE, replacement->nodes[i], task, NULL, RELOAD_S, NULL, &error))
            printf("warning: %s %s (%s)\n", replacement->nodes[i], otherwise, error->message);
    }
}

static gboolean await_hosts(const Replacement *replacement, gint64 until_ms, GError **error)
{
    for (gint64 since_ms = cli_interrupt_now_ms();;) {
        g_autoptr(WireResult) now = cli_client_view_now(TITLE, NULL);
        const char *absent = now ? cli_rekey_guard_absent(replacement->view, now->view) : replacement->view->self;
        gint64 now_ms = cli_interrupt_now_ms();
        if (!absent && now_ms >= since_ms + STEADY_MS)
            return TRUE;
        if (absent && now_ms >= until_ms) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
                TITLE ": a host has not rejoined since corosync was reloaded (waiting for %s); if a host that "
                      "'hactl status' shows as unreachable is running, run 'corosync-cfgtool -R' on it",
                absent);
            return FALSE;
        }
        since_ms = absent ? now_ms : since_ms;
        g_usleep(POLL_MS * G_TIME_SPAN_MILLISECOND);
    }
}

/* While a host drops out and returns, any request can be lost. Ends when all hosts have reloaded and are back. */
static gboolean reload_all(const Replacement *replacement, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + REJOIN_MS;
    for (gboolean sent = FALSE;; g_usleep(POLL_MS * G_TIME_SPAN_MILLISECOND)) {
        g_autoptr(GError) failure = NULL;
        sent = sent || reload_in_step(replacement->conf, &failure);
        gboolean confirmed = sent && all_reloaded(replacement, &failure);
        if (!await_hosts(replacement, until_ms, error))
            return FALSE;
        if (confirmed)
            return TRUE;
        if (cli_interrupt_now_ms() >= until_ms) {
            g_propagate_error(error, g_steal_pointer(&failure));
            return FALSE;
        }
    }
}

/* No signal may leave the cluster disarmed, or the hosts with different key files. */
static gboolean protect(const Replacement *replacement, GError **error)
{
    if (replacement->guarded && !cli_rekey_guard_raise(replacement->run, DISARM_MS, error))
        return FALSE;
    cli_interrupt_defer(TRUE);
    return TRUE;
}

static void unprotect(const Replacement *replacement)
{
    g_autoptr(GError) refusal = NULL;
    if (replacement->guarded && !cli_rekey_guard_lower(&refusal))
        printf("warning: the cluster stays disarmed for up to %d min, or until you run 'hactl arm' (%s)\n",
            CLI_REKEY_GUARD_S / 60, refusal->message);
    cli_interrupt_defer(FALSE);
}

/* The trial with the old key holds the token too, which leaves a slow host less time than usual. */
static gboolean try_reload(const Replacement *replacement, GError **error)
{
    if (!protect(replacement, error))
        return FALSE;
    gboolean reloaded = reload_all(replacement, error);
    unprotect(replacement);
    return reloaded;
}

static gboolean reload(gpointer data, GError **error)
{
    const Replacement *replacement = data;
    if (!replacement->switching)
        return try_reload(replacement, error);
    tell_hosts(replacement, "pki-retry", "needs 'corosync-cfgtool -R' if it misses the switch to the new key");
    if (!reload_all(replacement, error))
        return FALSE;
    tell_hosts(replacement, "pki-retry-cancel", "may reload corosync once more");
    return TRUE;
}

/* Also renews the protection: this is the last moment at which the old key files can be put back. */
static gboolean check_members(gpointer data, GError **error)
{
    const Replacement *replacement = data;
    if (replacement->guarded && !cli_rekey_guard_raise(replacement->run, 0, error))
        return FALSE;
    g_autoptr(WireResult) result = cli_client_view(TITLE, error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        if (node->heard == g_strv_contains((const char *const *)replacement->nodes, node->node))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            TITLE ": %s has %s the cluster in the meantime; check that host with 'hactl status'", node->node,
            node->heard ? "joined" : "left");
        return FALSE;
    }
    return result != NULL;
}

static void say(gpointer data, const char *text)
{
    printf("%s\n", text);
    fflush(stdout);
}

/* ---- the command ---- */

static gboolean finish(SuRekey *rekey, Replacement *replacement, GError **error)
{
    replacement->step_s = QUICK_S;
    replacement->switching = TRUE;
    job_step("switching to the new corosync key");
    if (!protect(replacement, error))
        return FALSE;
    gboolean finished = su_rekey_finish(rekey, error);
    unprotect(replacement);
    return finished;
}

static gboolean has_dlm(void)
{
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fact_free);
    io_dlm_look(facts);
    return facts->len > 1; /* the first names no lockspace */
}

static gboolean choose_guard(Replacement *replacement, GError **error)
{
    g_autofree char *path = NULL;
    if (su_rekey_key_of(replacement->conf, &path) != SU_REKEY_KEY_FILE)
        return TRUE;
    const char *gap = cli_rekey_guard_gap(replacement->view, has_dlm());
    if (gap && !replacement->run->options.force) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, TITLE ": %s, or add --force to accept that risk", gap);
        return FALSE;
    }
    if (gap)
        printf("warning: disarming cannot protect this cluster, so a host that stalls while corosync changes its key "
               "can be fenced\n");
    replacement->guarded = !gap;
    return TRUE;
}

static GStrv members_of(const Hactl__View *view)
{
    g_autoptr(GStrvBuilder) nodes = g_strv_builder_new();
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->heard)
            g_strv_builder_add(nodes, view->nodes[i]->node);
    return g_strv_builder_end(nodes);
}

static void say_omissions(const SuRekey *rekey, const Hactl__View *view)
{
    g_autofree char *omissions = su_rekey_omissions(rekey), *off = cli_layout_off(view, NULL), *host = su_host_name();
    printf("%s", omissions);
    if (off)
        printf("warning: offline hosts (%s) cannot rejoin with their old keys; when such a host is back, run 'hactl "
               "join %s' on it\n",
            off, host);
}

static gboolean replace(const CliRun *run, const char *conf, const Hactl__View *view, GError **error)
{
    static const SuRekeyOps ops = {.step = step, .reload = reload, .check_members = check_members, .say = say};
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    g_auto(GStrv) nodes = members_of(view);
    Replacement replacement = {.run = run, .view = view, .nodes = nodes, .conf = conf, .step_s = STEP_S};
    g_autoptr(SuRekey) rekey = su_rekey_new(
        members->cluster ? members->cluster : "cluster", (const char *const *)nodes, &ops, &replacement, error);
    if (!rekey || !choose_guard(&replacement, error))
        return FALSE;
    if (run->options.dry_run) {
        g_autofree char *plan = su_rekey_plan(rekey);
        printf("%s%s", plan, replacement.guarded ? "the cluster would be disarmed meanwhile\n" : "");
        say_omissions(rekey, view);
        return TRUE;
    }
    if (!job_begin_setup(NULL, NULL, error) || !job_unfinished("the old keys may still work", error))
        return FALSE;
    job_step("replacing the certificates");
    if (!su_rekey_prepare(rekey, error) || !finish(rekey, &replacement, error)) {
        printf("the replacement is not complete, and the old keys may still work; correct the error, then run 'hactl "
               "pki replace' again\n");
        return FALSE;
    }
    job_settled();
    say_omissions(rekey, view);
    printf("\nhactl cannot replace the following. If a removed host or someone else may have them:\n"
           "  - Change the passwords of the BMCs and other fence devices, and update the password files on every "
           "host.\n"
           "  - Remove that host's ssh keys from authorized_keys, and its access to the shared storage.\n"
           "  - Change the libvirt secrets, the alert token and the webhook URL, if you use them.\n"
           "  - With a quorum server, replace its key as the end of admin-guide.md shows.\n"
           "Earlier backups and invitations contain the old keys. Delete them, and run 'hactl backup FILE' again.\n\n");
    return !su_rekey_covers_all(rekey) || cli_pki_try(conf, error);
}

static CliExit cmd_pki_replace(CliRun *run, GError **error)
{
    if (!cli_setup_root(TITLE, error))
        return CLI_EXIT_PERMISSION;
    g_autoptr(WireResult) result = cli_client_view(TITLE, error);
    g_autofree char *conf = result ? su_host_read(SU_CONF_PATH, error) : NULL;
    if (!conf && !*error)
        g_set_error(
            error, SU_ERROR, SU_ERROR_HOST, SU_CONF_PATH " does not exist; run this command on a cluster member");
    gboolean done = conf && cli_rekey_check(result->view, conf, run->options.force, error) &&
                    replace(run, conf, result->view, error);
    return done ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_pki_replace = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki replace",
    .arguments = "",
    .summary = "Replace the cluster's certificate authorities and corosync's key",
    .about = "Run it once, on any host, after you have removed a host or lost a backup or an invitation. Afterwards "
             "no host accepts the old certificates or the old key. VMs keep running, and no cluster service is "
             "restarted. At the end it migrates a small test VM to each other host and back. If the command is "
             "interrupted, run it again.\n"
             "Whenever it reloads corosync, the command disarms the cluster for a few seconds, so that a host that "
             "stalls is not fenced. For that it waits until no VM is migrating, starting or stopping. If it is cut "
             "short, the cluster arms itself within 3 minutes. A cluster that you have disarmed stays disarmed. "
             "Disarming stops neither DLM nor sbd without a disk from fencing, so with those the command needs "
             "--force.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show what would be replaced, and change nothing"),
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "Continue although hosts are offline, or DLM or sbd could fence a host that stalls. Offline hosts "
                "need 'hactl join HOST' when they are back"},
            CLI_WAIT,
            {0},
        },
    .examples = "hactl pki replace --dry-run\nhactl pki replace\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_pki_replace,
};
