/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pki keep, ready: certificates renew themselves. hactld calls the one when it is this host's turn, and libvirt's
 * daemon starts after the other (hactl-certificates.service). What can't be done is said and changes nothing. */
#include "agent/commands/cmd.h"

#include "agent/migrate/mig_address.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/setup/su_libvirt.h"
#include "agent/setup/su_own.h"
#include "agent/setup/su_pki.h"
#include "agent/setup/su_pki_file.h"
#include "agent/setup/su_service.h"
#include "agent/setup/su_trust.h"

#include <stdio.h>

static GPtrArray *look(const SuOwn *own)
{
    return su_trust_look("", own->reached, g_get_real_time() / G_USEC_PER_SEC);
}

static gboolean renew(const SuOwn *own, GError **error)
{
    g_auto(SuPkiLock) lock = su_pki_file_lock("");
    g_autoptr(SuPki) pki = su_pki_load("", error);
    gboolean made = FALSE;
    if (!pki || !su_pki_install("", pki, (const char *const *)own->names, SU_PKI_IF_DUE, &made, error))
        return FALSE;
    printf("certificates: renewed for %s\n", own->names[0]);
    return TRUE;
}

/* ---- in a host's turn ---- */

/* What another authority has renewed. A daemon that started without certificates does not listen, and has to start
 * again with them. */
static gboolean serve(GError **error)
{
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    g_autoptr(GPtrArray) trusts = look(own);
    const SuTrust *refused = su_trust_refused(trusts);
    if (refused) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s: %s", refused->path, refused->fault);
        return FALSE;
    }
    if (!su_service_has_systemd() || trusts->len == 0 || !own->reached || (su_libvirt_listens() && su_libvirt_reload()))
        return TRUE;
    if (!su_libvirt_open(error))
        return FALSE;
    printf("libvirt: listening for connections from the other hosts again\n");
    return TRUE;
}

static gboolean keep(GError **error)
{
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    gboolean due = su_pki_state("", (const char *const *)own->names) == SU_PKI_DUE;
    return (!due || renew(own, error)) && serve(error);
}

static CliExit cmd_pki_keep(CliRun *run G_GNUC_UNUSED, GError **error)
{
    if (!cli_setup_root("pki keep", error))
        return CLI_EXIT_PERMISSION;
    return keep(error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

/* ---- before libvirt's daemon starts ---- */

/* The rest waits for this host's turn. */
static gboolean is_urgent(const GPtrArray *trusts)
{
    for (guint i = 0; i < trusts->len; i++)
        if (((const SuTrust *)trusts->pdata[i])->grade == SU_TRUST_REFUSED)
            return TRUE;
    return !mig_address_certified(); /* libvirt looks for the directory that qemu.conf names */
}

static void make_ready(const SuOwn *own)
{
    g_autoptr(GPtrArray) before = look(own);
    g_autoptr(GError) error = NULL;
    SuPkiState state = su_pki_state("", (const char *const *)own->names);
    if (state == SU_PKI_DUE && is_urgent(before) && !renew(own, &error))
        printf("cannot renew the certificates: %s\n", error->message);
    if (state == SU_PKI_WELL && !su_pki_add_dh_params("", &error)) /* releases before 1.0 wrote none */
        printf("cannot write QEMU's Diffie-Hellman parameters: %s\n", error->message);
    g_clear_error(&error);
    g_autoptr(GPtrArray) after = look(own);
    const SuTrust *refused = su_trust_refused(after);
    if (!refused || !su_service_has_systemd())
        return;
    printf("%s: %s (libvirt is starting without TLS: VMs can run, but cannot migrate to or from this host)\n",
        refused->path, refused->fault);
    if (!su_libvirt_close(&error))
        printf("%s\n", error->message);
}

static CliExit cmd_pki_ready(CliRun *run G_GNUC_UNUSED, GError **error)
{
    if (!cli_setup_root("pki ready", error))
        return CLI_EXIT_PERMISSION;
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    make_ready(own);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_pki_keep = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki keep",
    .arguments = "",
    .summary = "Renew this host's certificates if necessary (run by hactld)",
    .about = "Replaces certificates that expire, are damaged, or lack one of this host's current addresses, and "
             "keeps the keys. It then has libvirt load the certificates, including those of another authority, and "
             "listen for TLS connections. hactld runs it on one host at a time.",
    .examples = "hactl pki keep\n",
    .run = cmd_pki_keep,
};

const CliVerb cmd_verb_pki_ready = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "pki ready",
    .arguments = "",
    .summary = "Repair certificates before libvirt starts (run by systemd)",
    .about = "hactl-certificates.service runs this before each start of libvirt's daemon. It renews certificates "
             "that libvirt would refuse. If that is not possible, libvirt starts without TLS: VMs run, but cannot "
             "migrate.",
    .examples = "hactl pki ready\n",
    .run = cmd_pki_ready,
};
