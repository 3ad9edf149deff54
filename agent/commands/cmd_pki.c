/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pki init, show, renew: the certificates that live migration is encrypted with. */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_json.h"
#include "agent/ops/setup/cli_pki.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_own.h"
#include "agent/setup/su_trust.h"

#include <stdio.h>

static char *read_conf(GError **error)
{
    char *conf = su_host_read(SU_CONF_PATH, error);
    if (!conf && !*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s does not exist; create a cluster first with 'hactl init'",
            SU_CONF_PATH);
    return conf;
}

static gboolean init(GError **error)
{
    g_autofree char *conf = read_conf(error);
    g_autoptr(SuPki) pki = conf ? su_pki_load("", error) : NULL;
    if (*error)
        return FALSE;
    if (!pki) {
        g_autoptr(SuMembers) members = su_members_of_conf(conf);
        const char *cluster = members->cluster ? members->cluster : "cluster";
        pki = su_pki_new(cluster, error);
    }
    if (!pki || !cli_pki_install(pki, conf, SU_PKI_IF_DUE, error))
        return FALSE;
    g_autofree char *host = su_host_name();
    printf("next, run 'hactl join %s' on every other host\n", host);
    return TRUE;
}

static CliExit cmd_pki_init(CliRun *run G_GNUC_UNUSED, GError **error)
{
    if (!cli_setup_root("pki init", error))
        return CLI_EXIT_PERMISSION;
    return init(error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

static gboolean renew(GError **error)
{
    g_autofree char *conf = read_conf(error);
    g_autoptr(SuPki) pki = conf ? su_pki_load("", error) : NULL;
    if (conf && !pki && !*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "this host does not have hactl's certificate authorities; run 'hactl join HOST' to fetch them from a host "
            "that has them, or 'hactl pki init' on one host to create them");
    return pki && cli_pki_install(pki, conf, SU_PKI_NEW_KEYS, error) && cli_pki_try(conf, error);
}

static CliExit cmd_pki_renew(CliRun *run G_GNUC_UNUSED, GError **error)
{
    if (!cli_setup_root("pki renew", error))
        return CLI_EXIT_PERMISSION;
    return renew(error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

static char *end_of(gint64 end_s)
{
    g_autoptr(GDateTime) end = g_date_time_new_from_unix_utc(end_s);
    return end ? g_date_time_format(end, "%Y-%m-%d") : g_strdup("?");
}

static void show_json(gint64 end_s, const GPtrArray *trusts)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    g_autofree char *date = end_of(end_s);
    json_builder_begin_object(json);
    cli_json_text(json, "expires", end_s ? date : NULL);
    json_builder_set_member_name(json, "certificates");
    json_builder_begin_array(json);
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        g_autofree char *end = end_of(trust->end_s);
        json_builder_begin_object(json);
        cli_json_text(json, "path", trust->path);
        cli_json_text(json, "expires", trust->end_s ? end : NULL);
        cli_json_text(json, "fault", trust->fault);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static const char *own_text(SuPkiState state, gboolean others)
{
    switch (state) {
    case SU_PKI_WELL:
        return "this host's certificates were issued by hactl, and do not expire";
    case SU_PKI_DUE:
        return "this host's certificates were issued by hactl, and need to be renewed; hactld renews them "
               "automatically, or run 'hactl pki keep' to renew them now";
    case SU_PKI_KEYLESS:
        return "this host's certificates were issued by hactl, but the certificate authorities that renew them are "
               "missing; run 'hactl join HOST' to fetch them";
    case SU_PKI_NONE:
        return others ? "this host's certificates were issued by another certificate authority, which must renew them; "
                        "run 'hactl pki keep' after each renewal"
                      : "this host has no certificates from hactl, so live migration is unencrypted unless hactl.conf "
                        "says otherwise; run 'hactl pki init' to create them";
    }
    g_assert_not_reached();
}

static CliExit cmd_pki_show(CliRun *run, GError **error G_GNUC_UNUSED)
{
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    g_autoptr(GPtrArray) trusts = su_trust_look("", own->reached, g_get_real_time() / G_USEC_PER_SEC);
    if (run->options.json) {
        show_json(su_pki_end_s(""), trusts);
        return CLI_EXIT_DONE;
    }
    printf("%s\n", own_text(su_pki_state("", (const char *const *)own->names), trusts->len > 0));
    if (su_pki_replacing(""))
        printf("the cluster's keys are being replaced, and the old ones may still work; if the command was "
               "interrupted, run 'hactl pki replace' again\n");
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        g_autofree char *end = end_of(trust->end_s);
        if (trust->fault)
            printf("%s: %s\n", trust->path, trust->fault);
        else if (trust->end_s < SU_CERT_LATEST_S)
            printf("%s: valid until %s\n", trust->path, end);
    }
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_pki_init = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki init",
    .arguments = "",
    .summary = "Create certificates for live migration in a cluster that has none",
    .about = "'hactl init' does this for a new cluster. Run it on one host, and then 'hactl join' on each of the "
             "others. VMs cannot migrate between a host that has certificates and one that has none.",
    .examples = "hactl pki init\n",
    .run = cmd_pki_init,
};

const CliVerb cmd_verb_pki_renew = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki renew",
    .arguments = "",
    .summary = "Replace this host's keys and certificates",
    .about = "Afterwards it migrates a small test VM to each other host and back. The old certificates remain valid; "
             "to change that, use 'hactl pki replace'.",
    .examples = "hactl pki renew\n",
    .run = cmd_pki_renew,
};

const CliVerb cmd_verb_pki_show = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki show",
    .arguments = "",
    .summary = "Show this host's certificates, their expiry and any problems",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl pki show\n",
    .run = cmd_pki_show,
};
