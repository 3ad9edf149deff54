/* SPDX-License-Identifier: GPL-2.0-or-later */
/* init: the first host of a cluster; without nodes, hactl's settings for the cluster that there is. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_pki.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_takeover.h"
#include "agent/ops/setup/cli_token.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/model/ha_size.h"
#include "agent/setup/su_corosync.h"
#include "agent/setup/su_forget.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_pki_file.h"

#include <stdio.h>

#define NAME_DEFAULT "hactl"
#define WAIT_DEFAULT_S 60
#define MTU_COMMON 1500u

static gboolean check_own(const SuNode *own, guint *ret_mtu, GError **error)
{
    for (guint i = 0; i < own->addresses->len; i++) {
        const char *address = own->addresses->pdata[i];
        g_autofree char *interface = NULL;
        g_autoptr(GError) failed = NULL;
        guint mtu = MTU_COMMON;
        if (!su_host_is_own_address(address, &interface, &mtu, &failed)) {
            if (failed)
                g_propagate_error(error, g_steal_pointer(&failed));
            else
                g_set_error(error, SU_ERROR, SU_ERROR_HOST,
                    "no interface of this host has the address %s; give %s=ADDRESS with an address that 'ip address' "
                    "shows",
                    address, own->name);
            return FALSE;
        }
        printf("link %u: %s on %s, MTU %u\n", i, address, interface, mtu);
        *ret_mtu = i == 0 ? mtu : MIN(*ret_mtu, mtu);
    }
    return TRUE;
}

/* A host that is off can join later: what can't be reached now is said, and no more. */
static void say_path(const char *name, const char *address, guint mtu)
{
    SuReach any = su_host_reach(address, 0), whole = any == SU_REACH_ANSWERS ? su_host_reach(address, mtu) : any;
    if (any == SU_REACH_UNKNOWN)
        printf("warning: the path to %s (%s) was not checked: ping is not installed\n", name, address);
    else if (any == SU_REACH_SILENT)
        printf("warning: %s (%s) does not respond to ping; check that it is powered on and not blocked by a firewall\n",
            name, address);
    else if (whole == SU_REACH_SILENT)
        printf("warning: packets of %u bytes do not reach %s (%s) unfragmented; set the same MTU on the interfaces and "
               "along the network path\n",
            mtu, name, address);
    else
        printf("path to %s (%s): %u bytes\n", name, address, mtu);
}

static gboolean check_other(const SuNode *other, guint mtu, GError **error)
{
    for (guint i = 0; i < other->addresses->len; i++) {
        const char *address = other->addresses->pdata[i];
        g_autoptr(GError) failed = NULL;
        gboolean own = su_host_is_own_address(address, NULL, NULL, &failed);
        if (failed) {
            g_propagate_error(error, g_steal_pointer(&failed));
            return FALSE;
        }
        if (own) {
            g_set_error(error, SU_ERROR, SU_ERROR_HOST,
                "%s, given for host %s, is an address of this host; give an address of %s instead", address,
                other->name, other->name);
            return FALSE;
        }
        say_path(other->name, address, mtu);
    }
    return TRUE;
}

static gboolean check_network(const SuCluster *cluster, const SuNode *own, GError **error)
{
    guint mtu = MTU_COMMON;
    if (!check_own(own, &mtu, error))
        return FALSE;
    for (guint i = 0; i < cluster->nodes->len; i++) {
        const SuNode *node = cluster->nodes->pdata[i];
        if (node != own && !check_other(node, mtu, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean make_certificates(const char *name, const char *conf, GError **error)
{
    g_autoptr(GError) failed = NULL;
    g_autoptr(SuPki) pki = su_pki_load("", &failed);
    if (!pki && !failed)
        pki = su_pki_new(name, &failed);
    if (pki)
        return cli_pki_install(pki, conf, SU_PKI_IF_DUE, error);
    g_propagate_error(error, g_steal_pointer(&failed));
    return FALSE;
}

/* A cluster that is there already as it was typed keeps its file: it may have grown to that since, or been edited. */
static char *conf_of(const SuCluster *cluster)
{
    g_autofree char *wanted = su_cluster_conf(cluster), *there = su_host_read(SU_CONF_PATH, NULL);
    return there && su_cluster_judge_conf(there, wanted, NULL) == SU_CONF_SAME ? g_steal_pointer(&there)
                                                                               : g_steal_pointer(&wanted);
}

static gboolean check_token(const CliRun *run, const SuCluster *cluster, const char *conf, GError **error)
{
    if (!run->options.token || su_layout_token(conf) == cluster->token_ms)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_TAKEN,
        "this cluster already exists, with another token timeout; to change it, run 'hactl init --token %ums' without a "
        "list of hosts once the cluster has quorum",
        cluster->token_ms);
    return FALSE;
}

/* The command that made a larger cluster can be repeated. */
static gboolean check_size(const CliRun *run, const SuCluster *cluster, const char *conf, GError **error)
{
    g_autofree char *there = su_host_read(SU_CONF_PATH, NULL);
    guint before = su_cluster_judge_conf(there, conf, NULL) == SU_CONF_SAME ? cluster->nodes->len : 0;
    g_autofree char *refusal = ha_size_refusal_of_hosts(before, cluster->nodes->len, run->options.force);
    if (refusal)
        g_set_error_literal(error, SU_ERROR, SU_ERROR_CONTENT, refusal);
    return !refusal;
}

/* A new cluster must not inherit the keys of one that this host was in, whose other hosts know them. */
static gboolean forget_earlier_cluster(const char *conf, GError **error)
{
    g_autofree char *there = su_host_read(SU_CONF_PATH, NULL);
    if (su_cluster_judge_conf(there, conf, NULL) == SU_CONF_SAME || !su_pki_file_exists("", SU_PKI_PATH))
        return TRUE;
    return su_pki_file_delete("", SU_KEY_PATH, error) && su_forget_certificates("", error);
}

static gboolean make(const CliRun *run, GError **error)
{
    const char *name = run->options.name ? run->options.name : NAME_DEFAULT;
    g_autofree char *host = su_host_name();
    g_autoptr(SuCluster) cluster = su_cluster_new(name, run->options.args, error);
    if (!cluster || (run->options.token && !su_cluster_parse_token(run->options.token, &cluster->token_ms, error)))
        return FALSE;
    const SuNode *own = su_cluster_find(cluster, host);
    if (!own) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "this host, %s, is not in the list of hosts; add %s=ADDRESS (the name must be what 'uname -n' prints)",
            host, host);
        return FALSE;
    }
    g_autofree char *conf = conf_of(cluster);
    SuTakeover takeover;
    if (!cli_setup_check_taken(conf, FALSE, error) || !check_token(run, cluster, conf, error) ||
        !check_size(run, cluster, conf, error) || !cli_takeover_judge(conf, &takeover, error) ||
        !check_network(cluster, own, error) || !su_corosync_test(conf, TRUE, error))
        return FALSE;
    if (run->options.dry_run) {
        printf("\n%s would contain:\n\n%s", SU_CONF_PATH, conf);
        return TRUE;
    }
    g_autoptr(GBytes) key = forget_earlier_cluster(conf, error) ? su_host_key(TRUE, error) : NULL;
    gboolean started;
    if (!key || !cli_takeover_clear(takeover, error) ||
        !cli_setup_files(conf, key, ha_recommended_ipc_buffer(0), error) ||
        !make_certificates(name, conf, error) || !cli_takeover_start(conf, &started, error))
        return FALSE;
    printf("\nNext, run one of these commands on every other host:\n"
           "    hactl join %s              # fetches the invitation over ssh\n"
           "    ssh root@%s hactl invite | hactl join -\n"
           "Then, on any host:\n"
           "    hactl fence add ...           # no VM is recovered without fencing\n"
           "    hactl check                   # shows what is still missing\n",
        host, host);
    if (cluster->nodes->len % 2 == 0)
        printf("    hactl quorum disk init DEVICE # on every host: a shared disk breaks the tie if the cluster splits "
               "in half\n");
    return TRUE;
}

static gboolean tune(const CliRun *run, GError **error)
{
    guint token_ms = 0;
    if (run->options.token && !su_cluster_parse_token(run->options.token, &token_ms, error))
        return FALSE;
    if (run->options.dry_run && token_ms)
        return cli_token_set(token_ms, TRUE, error);
    if (run->options.dry_run) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "init: --dry-run applies only to creating a cluster and to --token; run 'hactl check' to see which settings "
            "the existing cluster lacks");
        return FALSE;
    }
    cli_interrupt_catch();
    gint64 timeout_s = run->options.timeout_s > 0 ? run->options.timeout_s : WAIT_DEFAULT_S;
    return cli_setup_wait("init", timeout_s, error) && (!token_ms || cli_token_set(token_ms, FALSE, error)) &&
           cli_setup_tune("init", error);
}

static CliExit cmd_init(CliRun *run, GError **error)
{
    if (!cli_setup_root("init", error))
        return CLI_EXIT_PERMISSION;
    gboolean done = run->options.n_args ? make(run, error) : tune(run, error);
    return done ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_init = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "init",
    .arguments = "[NODE=ADDRESS[,ADDRESS]...]",
    .args_max = G_MAXUINT,
    .summary = "Create a cluster, or apply hactl's settings to an existing one",
    .about = "With a list of hosts, it checks their names, addresses and network paths, writes corosync's "
             "configuration and key on this host, creates the certificates for live migration, and starts the "
             "cluster services. This host must be in the list. Give one address for each corosync link, up to 8. "
             "Then run 'hactl join' on the other hosts.\n"
             "A host that already belongs to a cluster is left alone, except for the empty one-host cluster that "
             "the distribution's packages start.\n"
             "Without arguments, it sets those of the recommended Pacemaker properties that are not set yet. Use "
             "that to adopt an existing Pacemaker cluster. With --token it also changes the token timeout on all of "
             "that cluster's hosts, while VMs keep running.",
    .options =
        (const CliOption[]){
            {"name", CLI_VALUE_TEXT, CLI_AT(name), "NAME", "The name of the cluster (default: hactl)"},
            {"token", CLI_VALUE_TEXT, CLI_AT(token), "TIME",
                "corosync's token timeout, from 1s to 60s (default: 1500ms). A host that is silent for 2.2 times as "
                "long is fenced"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept more hosts than the supported 16, up to 32"},
            CLI_DRY_RUN("Run the checks and print the configuration, but change nothing"),
            CLI_TIMEOUT("Stop waiting after this time"),
            {0},
        },
    .examples = "hactl init --name prod node1=10.0.0.1 node2=10.0.0.2 node3=10.0.0.3\n"
                "hactl init node1=10.0.0.1,10.1.0.1 node2=10.0.0.2,10.1.0.2   # two links\n"
                "hactl init        # adopt an existing cluster\n"
                "hactl init --token 3s   # tolerate longer network interruptions\n",
    .run = cmd_init,
};
