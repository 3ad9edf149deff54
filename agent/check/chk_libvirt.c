/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of libvirt and of the VMs' definitions. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/model/ha_sorted.h"

#define CERTIFICATE_WARN_DAYS 30

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (!facts->libvirt && facts->libvirt_error)
        chk_find(report, facts->node, "check 'systemctl status libvirtd' (or virtqemud), and start the daemon", "%s", facts->libvirt_error);
}

static const char *peer_fix(const char *text)
{
    if (text && strstr(text, "certificate"))
        return "run 'hactl pki show' on both hosts to see what is wrong with the certificates; to renew hactl's own, run 'hactl pki "
               "renew' there";
    return "make libvirt on that host listen, and open its port; to use another address, set [migration] uri in /etc/hactl/hactl.conf";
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

/* Where its hactld does, it says so (ha_ground.h). */
static void certificates(const ChkFacts *facts, ChkReport *report)
{
    gint64 days = (facts->certificates_end_s - facts->now_s) / (24 * 60 * 60);
    if (!facts->hactld && facts->certificates_end_s > 0 && days < CERTIFICATE_WARN_DAYS)
        chk_find(report, facts->node, "run 'hactl pki renew' on that host",
            days < 0 ? "the host's certificates expired %" G_GINT64_FORMAT " day%s ago, so no VM can migrate from or to it"
                     : "the host's certificates expire in %" G_GINT64_FORMAT " day%s, after which no VM can migrate from or to it",
            ABS(days), ABS(days) == 1 ? "" : "s");
}

static void autostart(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; facts->config && i < facts->autostart->len; i++) {
        const char *vm = facts->autostart->pdata[i];
        if (ha_config_find_vm(facts->config, vm))
            chk_find(report, vm, "run 'virsh autostart --disable {}'",
                "libvirt on %s autostarts the VM at boot, even if it is running on another host", facts->node);
    }
}

static void guests(const ChkFacts *facts, ChkReport *report)
{
    if (facts->libvirt_guests && !facts->hactld) /* where it runs, it tells this of every host */
        chk_find(report, facts->node,
            "run 'systemctl daemon-reload', and reinstall the hactl package if the problem is still reported (do not stop or disable "
            "the unit until it is fixed)",
            "libvirt-guests.service has not loaded hactl's drop-in: when the unit stops, for example at a reboot, it also shuts down "
            "or saves the cluster's VMs");
}

static void locks(const ChkFacts *facts, ChkReport *report)
{
    gboolean locked = facts->lock_manager &&
                      (strcmp(facts->lock_manager, "lockd") == 0 || strcmp(facts->lock_manager, "sanlock") == 0);
    if (facts->qemu_conf && !locked)
        chk_find(report, facts->node,
            "for images on a shared file system, set lock_manager = \"lockd\" (or \"sanlock\") in /etc/libvirt/qemu.conf, start "
            "virtlockd and restart libvirtd; this does not lock block devices across hosts",
            "libvirt has no lock manager: only hactl's hook refuses 'virsh start' for a VM that is running elsewhere");
}

static void processors(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        if (definition->cpu && g_str_has_prefix(definition->cpu, "host-") && strcmp(definition->cpu, "host-model") != 0)
            chk_find(report, definition->vm, "run 'hactl vm set {} --cpu=cluster' to use a CPU model that every host supports",
                "the CPU mode is %s, so the VM can migrate only between hosts with identical CPUs", definition->cpu);
        else if (definition->cpu && strcmp(definition->cpu, "host-model") == 0)
            chk_find(report, definition->vm, "run 'hactl vm set {} --cpu=cluster' to use a CPU model that every host supports",
                "the CPU mode is host-model: once started on a host with a newer CPU, the VM cannot migrate to an older one");
    }
}

static void disks(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->definitions->len; i++) {
        const ChkDefinition *definition = facts->definitions->pdata[i];
        if (definition->local_disk)
            chk_find(report, definition->vm, "put the image on storage that every host can reach",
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
            g_autofree char *fix = g_strdup_printf("run 'virsh net-autostart %s'", network);
            if (starts_by_hand(facts, network))
                chk_find(report, definition->vm, fix,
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
            chk_find(report, definition->vm, warning->value, "%s", warning->name);
        }
    }
}

/* TLS covers libvirt's own connection: QEMU sends the memory beside it. */
static void memory(const ChkFacts *facts, ChkReport *report)
{
    if (facts->tls && !facts->encrypted)
        chk_find(report, facts->node,
            "run 'hactl pki init' to create certificates; to use your own, configure them in qemu.conf and set encrypt=yes in the "
            "[migration] section of hactl.conf",
            "live migrations use qemu+tls, but guest memory is sent over the network unencrypted");
}

static const ChkCheck checks[] = {
    {"libvirt-away", CHK_LIBVIRT, CHK_ERROR, "cannot query libvirt", away},
    {"libvirt-peer", CHK_LIBVIRT, CHK_ERROR, "a host is unreachable for migration", peers},
    {"certificates", CHK_LIBVIRT, CHK_WARNING, "certificates expire", certificates},
    {"memory-clear", CHK_LIBVIRT, CHK_WARNING, "migration traffic is not encrypted", memory},
    {"libvirt-autostart", CHK_LIBVIRT, CHK_ERROR, "libvirt autostarts a cluster VM", autostart},
    {"libvirt-guests", CHK_LIBVIRT, CHK_ERROR, "libvirt-guests stops VMs of the cluster", guests},
    {"libvirt-locks", CHK_LIBVIRT, CHK_WARNING, "no lock manager", locks},
    {"vm-local-disk", CHK_LIBVIRT, CHK_WARNING, "a VM has a local disk", disks},
    {"vm-network", CHK_LIBVIRT, CHK_WARNING, "a network does not start automatically", networks},
    {"vm-definition", CHK_LIBVIRT, CHK_WARNING, "a VM definition has a risky setting", warnings},
    {"vm-processor", CHK_LIBVIRT, CHK_NOTE, "a VM's CPU mode limits migration", processors},
};

const ChkCheck *chk_libvirt_checks(guint *ret_n)
{
    *ret_n = G_N_ELEMENTS(checks);
    return checks;
}
