/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_join.h"

#include "agent/ops/setup/cli_pki.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_takeover.h"
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/model/ha_size.h"
#include "agent/io/host/io_host.h"
#include "agent/setup/su_corosync.h"
#include "agent/setup/su_forget.h"
#include "agent/setup/su_rekey_step.h"

#include <stdio.h>
#include <string.h>

char *cli_join_invitation(GError **error)
{
    g_autofree char *conf = su_host_read(SU_CONF_PATH, error);
    if (!conf && !*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s does not exist; create a cluster first with 'hactl init'",
            SU_CONF_PATH);
    else if (conf && su_cluster_judge_conf(conf, NULL, NULL) != SU_CONF_OTHER)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s lists no other hosts; create a cluster first with 'hactl init'",
            SU_CONF_PATH);
    g_autoptr(GBytes) key = *error ? NULL : su_host_key(FALSE, error);
    g_autoptr(SuPki) pki = key ? su_pki_load("", error) : NULL;
    if (!key || *error)
        return NULL;
    g_autofree char *authorities = pki ? su_pki_format(pki) : NULL;
    g_autofree char *sbd = cli_watchdog_host_settings();
    SuInvitation invitation = {.conf = conf,
        .key = key,
        .made_s = g_get_real_time() / G_USEC_PER_SEC,
        .ipc_buffer_bytes = io_host_ipc_buffer(""),
        .pki = authorities,
        .sbd = sbd};
    return su_invitation_format(&invitation);
}

/* corosync would not start, and its log alone would say why. */
static gboolean check_own_address(const char *conf, const char *own, GError **error)
{
    g_autoptr(SuCluster) cluster = su_cluster_of_conf(conf);
    const SuNode *node = su_cluster_find(cluster, own);
    for (guint i = 0; node && i < node->addresses->len; i++) {
        const char *address = node->addresses->pdata[i];
        g_autoptr(GError) failed = NULL;
        if (su_host_is_own_address(address, NULL, NULL, &failed))
            continue;
        if (failed)
            g_propagate_error(error, g_steal_pointer(&failed));
        else
            g_set_error(error, SU_ERROR, SU_ERROR_HOST,
                "the cluster expects this host at %s, but no interface has that address (see 'ip address'); assign the "
                "address to an interface, or run 'hactl node address %s=ADDRESS' on a cluster member",
                address, own);
        return FALSE;
    }
    return TRUE;
}

/* A host that is listed may join at any size: corosync counts on its vote already. */
static gboolean check_size(const char *conf, const char *own, GError **error)
{
    g_autoptr(SuCluster) cluster = su_cluster_of_conf(conf);
    if (cluster->nodes->len < HA_SIZE_HOSTS)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "this host's name, %s (from 'uname -n'), is not in the cluster's nodelist, which already has %u hosts (hactl "
        "supports %u); on a cluster member, run 'hactl node replace OLD %s=ADDRESS' if this host replaces a failed "
        "one, or accept an untested size with 'hactl node add %s=ADDRESS --force', then join again",
        own, cluster->nodes->len, HA_SIZE_HOSTS, own, own);
    return FALSE;
}

static gboolean check_invited(const SuInvitation *invitation, GError **error)
{
    g_autofree char *own = su_host_name();
    if (su_cluster_conf_has_node(invitation->conf, own))
        return cli_setup_check_taken(invitation->conf, TRUE, error) && check_own_address(invitation->conf, own, error);
    if (!check_size(invitation->conf, own, error))
        return FALSE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "this host's name, %s (from 'uname -n'), is not in the cluster's nodelist; run 'hactl node add %s=ADDRESS' on "
        "a cluster member (or 'hactl node replace OLD %s=ADDRESS' if this host replaces a failed one), then join again",
        own, own, own);
    return FALSE;
}

static gboolean take_certificates(const SuInvitation *invitation, GError **error)
{
    if (!invitation->pki) {
        printf("warning: migrations are not encrypted, because the invitation contains no certificate authorities (it "
               "comes from an older hactl, or from a cluster that has none); run 'hactl pki init' on the inviting "
               "host, then join again\n");
        return TRUE;
    }
    g_autoptr(SuPki) pki = su_pki_parse(invitation->pki, error);
    return pki && su_forget_other_than("", pki, error) && cli_pki_install(pki, invitation->conf, SU_PKI_IF_DUE, error);
}

typedef enum { COROSYNC_STOPPED, COROSYNC_INQUORATE, COROSYNC_QUORATE } Corosync;

static Corosync corosync_state(void)
{
    g_autoptr(IoRun) run = io_run((const char *const[]){"corosync-quorumtool", "-s", NULL}, NULL, IO_RUN_QUICK_MS);
    if (!run->out || !strstr(run->out, "Quorate:"))
        return COROSYNC_STOPPED;
    return g_regex_match_simple("Quorate: +Yes", run->out, 0, 0) ? COROSYNC_QUORATE : COROSYNC_INQUORATE;
}

/* An invitation from before `hactl pki replace` would lock a working member out, and bring the old authorities back. */
static gboolean check_key(const SuInvitation *invitation, Corosync corosync, GError **error)
{
    g_autoptr(GBytes) own = su_host_key(FALSE, NULL);
    g_autofree char *path = NULL;
    if (corosync != COROSYNC_QUORATE || !own || g_bytes_equal(own, invitation->key) ||
        su_rekey_key_of(invitation->conf, &path) != SU_REKEY_KEY_FILE || strcmp(path, SU_KEY_PATH) != 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "this host is a member of a running cluster, and the invitation has a different corosync key, perhaps an "
        "outdated one; use a new invitation or, if " SU_KEY_PATH " on this host is damaged, delete that file first");
    return FALSE;
}

/* A host that was off while the key was replaced runs corosync with the old key, and hears nobody. */
static gboolean load_key(Corosync corosync, GError **error)
{
    static const char *const argv[] = {"corosync-cfgtool", "-R", NULL};
    if (corosync != COROSYNC_INQUORATE || su_host_run(argv, IO_RUN_QUICK_MS, NULL, error))
        return TRUE;
    g_prefix_error(error, "corosync did not load the cluster's key and configuration (run 'systemctl stop hactld "
                          "pacemaker corosync', then join again): ");
    return FALSE;
}

gboolean cli_join_take(
    const SuInvitation *invitation, CliJoinStep before, gconstpointer data, gboolean *ret_started, GError **error)
{
    guint64 buffer = MAX(invitation->ipc_buffer_bytes, ha_recommended_ipc_buffer(0));
    SuTakeover takeover;

    if (!check_invited(invitation, error) || !su_corosync_test(invitation->conf, TRUE, error) ||
        !cli_takeover_judge(invitation->conf, &takeover, error))
        return FALSE;
    Corosync corosync = takeover == SU_TAKEOVER_NONE ? corosync_state() : COROSYNC_STOPPED;
    return check_key(invitation, corosync, error) && cli_takeover_clear(takeover, error) &&
           (!before || before(data, error)) && cli_setup_files(invitation->conf, invitation->key, buffer, error) &&
           take_certificates(invitation, error) && load_key(corosync, error) &&
           cli_watchdog_host_join(invitation->sbd, error) && cli_takeover_start(invitation->conf, ret_started, error);
}
