/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_rekey.h"
#include "agent/base/io_transient.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/setup/cli_layout.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/core/util/ha_types.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_libvirt.h"
#include "agent/setup/su_own.h"
#include "agent/setup/su_rekey_step.h"
#include "agent/setup/su_seal.h"

#include <stdio.h>
#include <string.h>

#define RETRY_UNIT "hactl-key-reload"

/* ---- on the host where it is typed ---- */

static const char *unfenced(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!view->nodes[i]->heard && view->nodes[i]->state == HA_NODE_UNCLEAN)
            return view->nodes[i]->node;
    return NULL;
}

gboolean cli_rekey_check(const Hactl__View *view, const char *conf, gboolean force, GError **error)
{
    g_autofree char *unable = cli_remote_unable(view), *off = cli_layout_off(view, NULL);
    g_autofree char *digest = su_layout_digest(conf);
    g_autofree char *behind = cli_layout_behind(view, digest, su_layout_version(conf), NULL);
    if (!view->quorate)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            "pki replace: this part of the cluster is not quorate; bring the other hosts back first");
    else if (unable)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "pki replace: %s", unable);
    else if (unfenced(view))
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "pki replace: %s is unreachable and has not been fenced, so it may still run VMs; run 'hactl status' to "
            "see how to resolve that",
            unfenced(view));
    else if (off && !force)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "pki replace: offline hosts (%s) would not get the new keys, and could not rejoin; power them on, or add "
            "--force and run 'hactl join HOST' on each of them when it is back",
            off);
    else if (behind)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "pki replace: corosync has to be reloaded, but %s has or runs a different corosync.conf than the file on "
            "this host; finish the change of that file first (see 'hactl check')",
            behind);
    else
        return TRUE;
    return FALSE;
}

/* The token goes round in the order of the node IDs (exec/totemsrp.c). */
const char *cli_rekey_predecessor(const IoCmap *cmap)
{
    const char *last = io_cmap_self(cmap), *before = NULL;
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->member)
            *(node->node_id < cmap->self_id ? &before : &last) = node->name;
    }
    return before ? before : last;
}

void cli_rekey_say_removed(const char *node, gboolean ran, const char *successor)
{
    if (ran)
        printf("\n%s was told to delete its copies of the cluster's keys; 'journalctl -u hactl-leave' there shows the "
               "result. The keys remain valid, and may be recoverable from its disks or backups. To make them useless, "
               "run:\n",
            node);
    else
        printf("\nwarning: %s was offline, so its disks may still hold the cluster's keys and fence passwords. Anyone "
               "who has them and can reach the cluster's network has root access to all hosts. Change the fence "
               "passwords, and run:\n",
            node);
    if (successor)
        printf("    hactl pki replace             # after %s has joined\n", successor);
    else
        printf("    hactl pki replace\n");
}

/* ---- on each host ---- */

gboolean cli_task_pki_replace(const char *input, GString *output, GError **error)
{
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    const SuRekeyHost host = {.root = "", .names = (const char *const *)own->names, .seal_bits = SU_SEAL_BITS};
    gboolean reload = FALSE;
    g_autofree char *answer = su_rekey_step(&host, input, &reload, error);
    /* libvirt's daemon reads the server's certificates once. Clients and QEMU read theirs for each migration. */
    if (!answer || (reload && !su_libvirt_refresh(error)))
        return FALSE;
    g_string_append(output, answer);
    return TRUE;
}

gboolean cli_task_pki_reload(const char *input, GString *output, GError **error)
{
    g_autoptr(GError) failed = NULL;
    if (!su_host_run((const char *const[]){"corosync-cfgtool", "-R", NULL}, IO_RUN_QUICK_MS, NULL, &failed))
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "corosync failed to reload its configuration: %s; run 'journalctl -u corosync' on that host for details",
            failed->message);
    return !failed;
}

gboolean cli_rekey_reloads_key(const char *version)
{
    const char *number = strstr(version, "version '");
    char *rest = NULL;
    guint64 major = number ? g_ascii_strtoull(number + strlen("version '"), &rest, 10) : 0;
    return major > 3 || (major == 3 && *rest == '.' && g_ascii_strtoull(rest + 1, NULL, 10) >= 1);
}

static gboolean cmap_is(const char *key, const char *ending)
{
    g_autofree char *line =
        io_run_output((const char *const[]){"corosync-cmapctl", "-g", key, NULL}, NULL, IO_RUN_QUICK_MS, NULL);
    return line && g_str_has_suffix(g_strchomp(line), ending);
}

static void cancel_retry(void)
{
    (void)su_host_run((const char *const[]){"systemctl", "stop", RETRY_UNIT ".timer", NULL}, IO_RUN_QUICK_MS, NULL,
        NULL); /* usually there is none */
}

/* A host that stalls can miss the reload, or the order to send with the new key. No message reaches it then, so it has
 * to reload by itself. Reloading a key that is in use changes nothing. */
gboolean cli_task_pki_retry(const char *input, GString *output, GError **error)
{
    const IoTransient unit = {.name = RETRY_UNIT,
        .options = {"--on-active=" G_STRINGIFY(CLI_REKEY_RETRY_S), "--timer-property=AccuracySec=1",
            "--timer-property=RemainAfterElapse=no"}};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){"corosync-cfgtool", "-R", NULL});
    cancel_retry();
    return su_host_run((const char *const *)argv, IO_RUN_QUICK_MS, NULL, error);
}

gboolean cli_task_pki_retry_cancel(const char *input, GString *output, GError **error)
{
    cancel_retry();
    return TRUE;
}

/* corosync-cfgtool reports only its own host's result. A file that cannot be parsed leaves the reload "in progress",
 * with the status of the one before. */
gboolean cli_task_pki_reloaded(const char *input, GString *output, GError **error)
{
    g_autofree char *version = NULL;
    if (!su_host_run((const char *const[]){"corosync", "-v", NULL}, IO_RUN_QUICK_MS, &version, error))
        return FALSE;
    if (!cli_rekey_reloads_key(version))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "this corosync cannot change its key while it runs; upgrade it to version 3.1 or later");
    else if (!cmap_is("config.reload_status", "= 1") || !cmap_is("config.totemconfig_reload_in_progress", "= 0"))
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "corosync failed to reload its configuration; run 'journalctl -u corosync' on that host for details");
    else
        return TRUE;
    return FALSE;
}
