/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_pki.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/local/io_cmap.h"
#include "agent/migrate/mig_address.h"
#include "agent/migrate/mig_error.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_libvirt.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_own.h"
#include "agent/setup/su_service.h"

static gboolean serve(GError **error)
{
    gboolean restarted;
    if (!su_service_has_systemd()) {
        printf("this host has no systemd: configure libvirt to listen for TLS connections (port 16514), and "
               "set " MIG_MEMORY_DIR " as migrate_tls_x509_cert_dir in qemu.conf\n");
        return TRUE;
    }
    g_autoptr(CliBusy) busy = cli_busy_new("certificates", 0);
    cli_busy_with(
        busy, "libvirt to load the certificates (it is not restarted during a migration to or from this host)");
    if (!su_libvirt_serve(&restarted, error))
        return FALSE;
    printf("libvirt: listening for TLS connections from the cluster's hosts%s\n",
        restarted ? " (restarted; no VM was stopped)" : "");
    return TRUE;
}

gboolean cli_pki_install(const SuPki *pki, const char *conf, SuPkiHow how, GError **error)
{
    g_autoptr(SuOwn) own = su_own_read("", conf);
    gboolean made;
    if (su_pki_foreign("", pki)) {
        printf("warning: libvirt on this host has certificates from another certificate authority "
               "(/etc/pki/CA/cacert.pem), so hactl keeps them and creates none; see \"Migration between hosts\" in "
               "keys.md\n");
        return TRUE;
    }
    if (!su_pki_install("", pki, (const char *const *)own->names, how, &made, error))
        return FALSE;
    if (made)
        printf("certificates: created for %s with no expiry date; the private keys stay on this host\n", own->names[0]);
    return serve(error);
}

static const char *first_address(const SuMembers *members, const char *node, char **ret_text)
{
    const SuMember *member = su_members_find(members, node);
    *ret_text = member ? g_strndup(member->addresses, strcspn(member->addresses, ",")) : g_strdup(node);
    return *ret_text;
}

char *cli_pki_explain(MigProbeResult step, const GError *why, const char *other)
{
    gboolean slow = g_error_matches(why, MIG_ERROR, MIG_ERROR_TIMEOUT);

    switch (step) {
    case MIG_PROBE_START:
        return g_strdup_printf("live migration with %s was not tested, because the test guest did not start on this "
                               "host: %s. Check %s, then run this command again",
            other, why->message,
            slow ? "this host's load, and whether 'virsh list' responds" : "libvirt's log on this host");
    case MIG_PROBE_CONNECT:
        if (slow)
            return g_strdup_printf("live migration with %s was not tested: %s. Check whether 'virsh list' responds on "
                                   "%s and that no firewall drops TCP port 16514, then run this command again",
                other, why->message, other);
        return g_strdup_printf("live migration with %s does not work: %s. If %s has not run 'hactl join' since 'hactl "
                               "pki init', run it there. Otherwise open TCP ports 16514 and 49152 to 49215 between the "
                               "hosts, check the certificates on %s with 'hactl pki show', then run this command again",
            other, why->message, other, other);
    case MIG_PROBE_MIGRATE:
        if (slow)
            return g_strdup_printf("the test migration with %s timed out: %s. Check the load of both hosts and that no "
                                   "firewall drops TCP ports 16514 and 49152 to 49215, then run this command again",
                other, why->message);
        break;
    case MIG_PROBE_INTERRUPTED:
        return g_strdup_printf(
            "the test migration with %s was interrupted. Run this command again to repeat it", other);
    case MIG_PROBE_OK:
        g_assert_not_reached();
    }
    return g_strdup_printf("live migration with %s does not work: %s; open TCP ports 16514 and 49152 to 49215 between "
                           "the hosts, check the certificates on %s with 'hactl pki show', then run this command again",
        other, why->message, other);
}

static gboolean is_interrupted(gpointer unused G_GNUC_UNUSED)
{
    struct pollfd fd = {.fd = cli_interrupt_fd(), .events = POLLIN};

    return poll(&fd, 1, 0) > 0;
}

static gboolean try_one(const SuMembers *members, const char *own, const char *other, GError **error)
{
    g_autofree char *own_address = NULL, *other_address = NULL;
    g_autofree char *here = mig_address_uri(MIG_URI_TLS, first_address(members, own, &own_address));
    g_autofree char *there = mig_address_uri(MIG_URI_TLS, first_address(members, other, &other_address));
    g_autofree char *name = g_strconcat("hactl-probe-", own, NULL);
    g_autofree char *what = g_strdup_printf("a test guest to migrate to %s and back", other);
    const MigProbe probe = {name, "qemu:///system", there, here, TRUE, MIG_PROBE_STEP_MS, is_interrupted};
    const char *left = NULL;
    g_autoptr(GError) failed = NULL;
    g_autoptr(CliBusy) busy = cli_busy_new("migration", 0);
    cli_busy_with(busy, what);
    MigProbeResult step = mig_probe(&probe, &left, &failed);
    if (left)
        printf("warning: the test guest could not be removed. Run 'virsh destroy %s' on %s\n", name,
            left == there ? other : own);
    if (step == MIG_PROBE_OK) {
        printf("migration: a test guest migrated to %s and back, encrypted\n", other);
        return TRUE;
    }
    g_autofree char *text = cli_pki_explain(step, failed, other);
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "this host is in the cluster, but %s", text);
    return FALSE;
}

gboolean cli_pki_try(const char *conf, GError **error)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    g_autoptr(IoCmap) cmap = mig_address_certified() ? io_cmap_read(error) : NULL;
    if (!cmap)
        return !mig_address_certified();
    cli_interrupt_catch(); /* the test guest is removed first */
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->member && strcmp(node->name, io_cmap_self(cmap)) != 0 &&
            !try_one(members, io_cmap_self(cmap), node->name, error))
            return FALSE;
    }
    return TRUE;
}
