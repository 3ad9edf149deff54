/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_takeover.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/base/io_run.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_service.h"

#define TOOL_MS 30000u
#define RUNS_MAX_MS 60000
#define POLL_MS 500
#define ASK(...) io_run_output((const char *const[]){__VA_ARGS__, NULL}, NULL, TOOL_MS, NULL)

/* A corosync that is only slow must not be taken for one that is stopped: its cluster would be overwritten. */
static gboolean check_corosync_in_time(GError **error)
{
    g_autoptr(IoRun) run = io_run((const char *const[]){"corosync-cmapctl", NULL}, NULL, TOOL_MS);
    if (run->outcome == IO_TOOL_TIMED_OUT)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "%s, and nothing was changed. Check 'systemctl status corosync', then run the command again", run->error);
    return run->outcome != IO_TOOL_TIMED_OUT;
}

/* Returns: (transfer full); NULL when corosync does not run. */
static SuMembers *running(void)
{
    g_autofree char *cmap = ASK("corosync-cmapctl");
    g_autofree char *quorum = cmap ? ASK("corosync-quorumtool", "-s") : NULL;
    return cmap ? su_members_of_tools(cmap, quorum) : NULL;
}

/* ---- judge ---- */

static void refuse(const SuMembers *own, const SuCib *cib, GError **error)
{
    g_autofree char *text = own ? su_members_text(own) : g_strdup("name unknown");
    g_set_error(error, SU_ERROR, SU_ERROR_TAKEN,
        "this host already has a cluster (%s), whose %u resource%s (%s%s) would be lost; remove the resources first "
        "or, if they are not needed, run 'systemctl stop pacemaker corosync' and then 'mv " SU_CIB_DIR
        "/cib.xml " SU_CIB_DIR "/cib-*.raw /root/'",
        text, cib->resources, cib->resources == 1 ? "" : "s", cib->first ? cib->first : "?",
        cib->resources == 1 ? "" : ", ...");
}

gboolean cli_takeover_judge(const char *conf, SuTakeover *ret_takeover, GError **error)
{
    g_autoptr(GError) failed = NULL;
    g_autofree char *xml = su_host_read(SU_CIB_DIR "/cib.xml", &failed);
    g_autofree char *old = failed ? NULL : su_host_read(SU_CONF_PATH, &failed);
    if (failed) {
        g_propagate_error(error, g_steal_pointer(&failed));
        return FALSE;
    }
    if (!check_corosync_in_time(error))
        return FALSE;
    g_auto(SuCib) cib = su_cib_read(xml);
    g_autoptr(SuMembers) wanted = su_members_of_conf(conf), runs = running();
    g_autoptr(SuMembers) written = old ? su_members_of_conf(old) : NULL;
    *ret_takeover = su_takeover_judge(wanted, written, runs, &cib);
    if (*ret_takeover != SU_TAKEOVER_REFUSE)
        return TRUE;
    refuse(runs ? runs : written, &cib, error);
    return FALSE;
}

/* ---- start ---- */

/* The order matters: Pacemaker without corosync counts as a failure of the host, and hactld keeps what it has seen. */
gboolean cli_takeover_clear(SuTakeover takeover, GError **error)
{
    static const char *const units[] = {"hactld.service", "pacemaker.service", "corosync.service", NULL};
    g_autoptr(SuMembers) runs = running();
    g_autofree char *text = runs ? su_members_text(runs) : NULL, *kept = NULL;
    if (takeover != SU_TAKEOVER_REPLACE)
        return TRUE;
    if (runs && !su_service_has_systemd()) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "this host is running another cluster (%s), which hactl cannot stop without systemd; stop pacemaker, then "
            "corosync",
            text);
        return FALSE;
    }
    g_autoptr(CliBusy) busy = cli_busy_new("services", 0);
    cli_busy_with(busy, "this host's previous cluster to stop");
    if ((su_service_has_systemd() && !su_service_stop(units, error)) || !su_host_put_aside(SU_CIB_DIR, &kept, error))
        return FALSE;
    if (text)
        printf("stopped: this host's previous cluster (%s), which had no resources\n", text);
    if (kept)
        printf("saved: the previous Pacemaker configuration, as %s\n", kept);
    return TRUE;
}

/* Which nodes does Pacemaker know, and is this host one of them? Returns: (transfer full) what is wrong. */
static char *pacemaker_differs(const SuMembers *wanted)
{
    g_autofree char *host = su_host_name();
    g_autofree char *list = ASK("crm_node", "--list");
    gboolean own = FALSE;
    if (!list)
        return g_strdup("Pacemaker is not responding");
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) words = g_strsplit(g_strstrip(lines[i]), " ", 3); /* "1 node1 member" */
        if (g_strv_length(words) < 2)
            continue;
        if (!su_members_find(wanted, words[1]))
            return g_strdup_printf("Pacemaker lists a node %s that is not in corosync.conf", words[1]);
        own |= strcmp(words[1], host) == 0;
    }
    return own ? NULL : g_strdup("Pacemaker does not list this host yet");
}

/* Returns: (transfer full) what does not run as it is written; NULL when all does. */
static char *differs(const SuMembers *wanted)
{
    g_autoptr(SuMembers) runs = running();
    if (!runs)
        return g_strdup("corosync is not responding");
    g_autofree char *corosync = su_members_differ(wanted, runs);
    return corosync ? g_strconcat("corosync does not match corosync.conf: ", corosync, NULL)
                    : pacemaker_differs(wanted);
}

/* It runs this cluster by an older file, and the others have the new one already. */
static void reload_older(const SuMembers *wanted)
{
    g_autoptr(SuMembers) runs = running();
    g_autofree char *wrong = runs ? su_members_differ(wanted, runs) : NULL;
    if (wrong && g_strcmp0(runs->cluster, wanted->cluster) == 0)
        g_free(ASK("corosync-cfgtool", "-R"));
}

static gboolean verify(const SuMembers *wanted, CliBusy *busy, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + RUNS_MAX_MS;
    g_autofree char *wrong = NULL;
    while ((wrong = differs(wanted)) != NULL) {
        if (cli_interrupt_now_ms() >= until_ms) {
            g_set_error(error, SU_ERROR, SU_ERROR_HOST,
                "%s; check 'journalctl -u corosync -u pacemaker' for the cause, then run this command again", wrong);
            return FALSE;
        }
        cli_busy_with(busy, "corosync and Pacemaker to use the new configuration");
        g_free(wrong);
        g_usleep(POLL_MS * 1000);
    }
    return TRUE;
}

static gboolean start(const char *service, CliBusy *busy, GError **error)
{
    g_autofree char *what = g_strdup_printf("%s to start", service);
    cli_busy_with(busy, what);
    if (su_service_start(service, error))
        return TRUE;
    g_prefix_error(error, "%s failed to start; see 'journalctl -u %s' for the cause of this error: ", service, service);
    return FALSE;
}

gboolean cli_takeover_start(const char *conf, gboolean *ret_started, GError **error)
{
    g_autoptr(SuMembers) wanted = su_members_of_conf(conf);
    *ret_started = su_service_has_systemd();
    if (!*ret_started) {
        printf(
            "this host has no systemd: start corosync, pacemaker and hactld in this order, and enable them at boot\n");
        return TRUE;
    }
    g_autoptr(CliBusy) busy = cli_busy_new("services", 0);
    if (!start("corosync", busy, error))
        return FALSE;
    reload_older(wanted);
    if (!start("pacemaker", busy, error) || !verify(wanted, busy, error) || !start("hactld", busy, error))
        return FALSE;
    g_autofree char *text = su_members_text(wanted);
    printf("started: corosync, pacemaker, hactld; they are running the cluster %s\n", text);
    return TRUE;
}
