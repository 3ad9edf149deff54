/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/ground/ha_ground_alike.h"
#include "agent/core/ground/ha_ground_lease.h"
#include "agent/core/model/ha_option.h"

#define USUAL_LEASE_S 90
#define SHORTEN                                                                                                        \
    "to shorten the lease on a Linux server, set lease-time=20 in the [nfsd] section of /etc/nfs.conf and restart "    \
    "nfs-server; the lease applies to all clients of that server"

/* Only a host that has the mount can recover a VM on it. */
static char *ping_obstacle(const HaView *view, const HaReport *host, const char *point, const HaNfsClient *client)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *other = ha_ground_report(view, i);
        if (!other || other == host || !ha_facts_find(other->facts, HA_GROUND_NFS, point))
            continue;
        if (ha_facts_find(other->facts, HA_NFS_CLIENT_FACT_1_0, point))
            return g_strdup_printf("%s still runs hactl 1.0.0", other->node);
        if (!ha_ground_lease_is_answered(other, client))
            return g_strdup_printf("%s gets no answer when it pings %s, so a firewall could make that host look dead; "
                                   "allow ICMP echo between the hosts' NFS addresses",
                other->node, client->address);
    }
    return NULL;
}

static char *host_obstacle(const HaView *view, const HaReport *host, const char *point)
{
    g_autoptr(HaNfsClient) client = ha_ground_lease_client(host, point);

    if (!client)
        return g_strdup("that needs NFS 4.1 or later without Kerberos, and a current hactl on that host");
    char *doubt = ha_ground_lease_name_doubt(view, host->node, point, client);
    return doubt ? doubt : ping_obstacle(view, host, point, client);
}

/* Returns: (transfer full) the first reason why a host that reports @fact would keep its lease; NULL if none would. */
static char *release_obstacle(const HaView *view, const HaFact *fact)
{
    if (!ha_option_of(view->config, HA_OPTION_NFS_RELEASE))
        return g_strdup("hactl does not end the lease, because hactl-nfs-release is false");
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *host = ha_ground_report(view, i);
        g_autofree char *why = ha_ground_reports_alike(host, fact) ? host_obstacle(view, host, fact->subject) : NULL;
        if (why)
            return g_strdup_printf("hactl may be unable to end the lease of %s: %s", host->node, why);
    }
    return NULL;
}

static void say_lease(
    const HaGround *self, const HaView *view, const HaFact *fact, const char *mount, GPtrArray *concerns)
{
    g_autofree char *obstacle = release_obstacle(view, fact);

    if (!obstacle)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster", ha_remedy("nothing to do"),
            "%s: hactl asks the server to end the lease of a fenced host, which cannot be tested while the host runs; "
            "if the server does so, the host's VMs start within seconds, and otherwise, or without hactld, when the "
            "lease has expired (%s%" G_GINT64_FORMAT " s)",
            mount, fact->value > 0 ? "" : "usually ", fact->value > 0 ? fact->value : USUAL_LEASE_S);
    else if (fact->value > 0)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster", ha_remedy("%s; " SHORTEN, obstacle),
            "%s has a lease of %" G_GINT64_FORMAT " s: the server keeps the image locks of a failed host for that "
            "long, so its VMs start about %" G_GINT64_FORMAT
            " s after the failure, however fast the fencing is; if the host held a delegation, it can take more than "
            "twice as long",
            mount, fact->value, fact->value);
    else
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster", ha_remedy("%s; " SHORTEN, obstacle),
            "%s has a lease that this kernel does not report, usually 90 s: the VMs of a failed host start only when "
            "it has ended, since the server keeps their image locks",
            mount);
}

static void judge_mount(
    const HaGround *self, const HaView *view, const HaFact *fact, const char *hosts, GPtrArray *concerns)
{
    g_auto(GStrv) split = g_strsplit(fact->text ? fact->text : "", " ", -1);
    const char *const *words = (const char *const *)split;
    g_autofree char *mount = g_strdup_printf("the NFS mount %s on %s", fact->subject, hosts);

    if (g_strv_contains(words, HA_NFS_LEASE))
        say_lease(self, view, fact, mount, concerns);
    if (g_strv_contains(words, HA_NFS_NLM))
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "cluster",
            ha_remedy("mount it with vers=4.2; if the server has only NFSv3, mount it with nolock on every host"),
            "%s uses NFSv3 with network locks: the server keeps the image locks of a failed host until that host has "
            "booted again, and its VMs may have to wait for that",
            mount);
    if (g_strv_contains(words, HA_NFS_LOCAL))
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster",
            ha_remedy("never open an image on another host while its VM runs; with vers=4.2 the locks prevent that"),
            "%s keeps locks local to each host: recovery waits for no lock, and no lock keeps a second host from "
            "writing to an image",
            mount);
    if (g_strv_contains(words, HA_NFS_SOFT) || g_strv_contains(words, HA_NFS_SOFTERR))
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "cluster",
            ha_remedy("change the option to hard in /etc/fstab; it takes effect when the host has been drained and the "
                      "export mounted again"),
            "%s has the option %s: when the server is slow, requests fail although they may still be carried out, "
            "which can corrupt images",
            mount, g_strv_contains(words, HA_NFS_SOFT) ? HA_NFS_SOFT : HA_NFS_SOFTERR);
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *hosts = ha_ground_hosts_of(view, fact, report);
    if (hosts)
        judge_mount(self, view, fact, hosts, concerns);
}

const HaGround ha_ground_nfs = {.id = HA_GROUND_NFS, .judge_fact = judge_fact};
