/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of libvirt and of the VMs' definitions. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/util/ha_sorted.h"

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (!facts->libvirt && facts->libvirt_error)
        chk_find(report, facts->node, ha_remedy("check `systemctl status libvirtd` (or virtqemud), and start the daemon"), "%s", facts->libvirt_error);
}

static HaRemedy peer_fix(const char *text)
{
    if (text && strstr(text, "certificate"))
        return ha_remedy("run `hactl pki show` on both hosts to see what is wrong with the certificates; to renew hactl's own, "
                         "run `hactl pki renew` there");
    return ha_remedy("make libvirt on that host listen, and open its port; to use another address, set [migration] uri in /etc/hactl/hactl.conf");
}

static void peers(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->peers->len; i++) {
        const ChkProbe *peer = facts->peers->pdata[i];
        if (peer->answer == CHK_BAD)
            chk_find(report, peer->name, peer_fix(peer->text),
                "the host's libvirt is unreachable from %s, so no VM can migrate to it: %s", facts->node,
                peer->text ? peer->text : "no reason given");
    }
}

static void autostart(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; facts->config && i < facts->autostart->len; i++) {
        const char *vm = facts->autostart->pdata[i];
        if (ha_config_find_vm(facts->config, vm))
            chk_find(report, vm, ha_remedy("run `virsh autostart --disable {}`"),
                "libvirt on %s autostarts the VM at boot, even if it is running on another host", facts->node);
    }
}

static void locks(const ChkFacts *facts, ChkReport *report)
{
    gboolean locked = facts->lock_manager &&
                      (strcmp(facts->lock_manager, "lockd") == 0 || strcmp(facts->lock_manager, "sanlock") == 0);
    if (facts->qemu_conf && !locked)
        chk_find(report, facts->node,
            ha_remedy("for images on a shared file system, set lock_manager = \"lockd\" (or \"sanlock\") in /etc/libvirt/qemu.conf, start "
                      "virtlockd and restart libvirtd; this does not lock block devices across hosts"),
            "libvirt has no lock manager: only hactl's hook refuses 'virsh start' for a VM that is running elsewhere");
}

static void processors(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        if (definition->cpu && g_str_has_prefix(definition->cpu, "host-") && strcmp(definition->cpu, "host-model") != 0)
            chk_find(report, definition->vm, ha_remedy("run `hactl vm set {} --cpu=cluster` to use a CPU model that every host supports"),
                "the CPU mode is %s, so the VM can migrate only between hosts with identical CPUs", definition->cpu);
        else if (definition->cpu && strcmp(definition->cpu, "host-model") == 0)
            chk_find(report, definition->vm, ha_remedy("run `hactl vm set {} --cpu=cluster` to use a CPU model that every host supports"),
                "the CPU mode is host-model: once started on a host with a newer CPU, the VM cannot migrate to an older one");
    }
}

static void disks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        if (definition->local_disk)
            chk_find(report, definition->vm, ha_remedy("put the image on storage that every host can reach"),
                "%s is on local storage: the VM can migrate only with a copy of the disk, and cannot be recovered on another host",
                definition->local_disk);
    }
}

static gboolean starts_by_hand(const ChkFacts *facts, const char *network)
{
    return g_ptr_array_find_with_equal_func(facts->manual, network, g_str_equal, NULL);
}

static void networks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        for (guint j = 0; j < definition->networks->len; j++) {
            const char *network = definition->networks->pdata[j];
            if (starts_by_hand(facts, network))
                chk_find(report, definition->vm, ha_remedy("run `virsh net-autostart %s`", network),
                    "libvirt network %s does not start automatically on %s, so the VM cannot run there after a reboot",
                    network, facts->node);
        }
    }
}

static void warnings(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        for (guint j = 0; j < definition->warnings->len; j++) {
            const ChkItem *warning = definition->warnings->pdata[j];
            chk_find(report, definition->vm, ha_remedy_received(warning->value), "%s", warning->name);
        }
    }
}

/* TLS covers libvirt's own connection: QEMU sends the memory beside it. */
static void memory(const ChkFacts *facts, ChkReport *report)
{
    if (facts->tls && !facts->encrypted)
        chk_find(report, facts->node,
            ha_remedy("run `hactl pki init` to create certificates; to use your own, configure them in qemu.conf and set encrypt=yes in the "
                      "[migration] section of hactl.conf"),
            "live migrations use qemu+tls, but guest memory is sent over the network unencrypted");
}

static void rbd_clients(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->rbd_clients->len; i++) {
        const ChkProbe *client = facts->rbd_clients->pdata[i];
        g_auto(GStrv) words = g_strsplit(client->name, " ", 2);
        if (client->answer == CHK_BAD)
            chk_find(report, words[0],
                ha_remedy("as a Ceph admin, run `ceph auth caps %s mon \"profile rbd\" osd \"profile rbd pool=POOL\"`", words[0]),
                "Ceph's %s may not blocklist a failed host, so its VMs cannot write to their RBD disks after a failover",
                client->name);
        else if (client->answer == CHK_UNKNOWN)
            chk_find(report, facts->node, ha_remedy("check that %s reaches Ceph and has the client's key", facts->node),
                "cannot ask Ceph whether %s may blocklist a failed host: %s", client->name, client->text);
    }
}

static void rbd_logins(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->rbd_logins->len; i++) {
        const ChkProbe *client = facts->rbd_logins->pdata[i];
        g_auto(GStrv) words = g_strsplit(client->name, " ", 2), parts = g_strsplit(client->text, "; ", 2);
        chk_find(report, words[0], ha_remedy_received(parts[1]), "%s cannot use Ceph as %s: %s", facts->node,
            client->name, parts[0]);
    }
}

const ChkCheck chk_libvirt_checks[] = {
    {"libvirt-away", HA_FINDING_ERROR, away},
    {"libvirt-peer", HA_FINDING_ERROR, peers},
    {"memory-clear", HA_FINDING_WARNING, memory},
    {"libvirt-autostart", HA_FINDING_ERROR, autostart},
    {"libvirt-locks", HA_FINDING_WARNING, locks},
    {"rbd-login", HA_FINDING_ERROR, rbd_logins},
    {"rbd-blocklist", HA_FINDING_ERROR, rbd_clients},
    {"vm-local-disk", HA_FINDING_WARNING, disks},
    {"vm-network", HA_FINDING_WARNING, networks},
    {"vm-definition", HA_FINDING_WARNING, warnings},
    {"vm-processor", HA_FINDING_NOTE, processors},
    {0},
};
