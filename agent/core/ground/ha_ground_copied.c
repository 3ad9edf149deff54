/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts that were installed from one image call themselves alike where others tell hosts apart. libvirt has a row of
 * its own (ha_ground_uuid.c). */
#include "agent/core/ground/ha_ground_copied.h"

#include "agent/core/ground/ha_ground.h"

static const struct {
    const char *subject, *what, *harm, *remedy;
    HaGroundSeverity severity;
} kinds[] = {
    {HA_GROUND_COPIED_ISCSI, "iSCSI initiator name",
        "the storage treats both as one host, and may disconnect the disks of one when the other logs in",
        "run 'echo InitiatorName=$(iscsi-iname) >/etc/iscsi/initiatorname.iscsi', allow the new name on the storage, "
        "and reboot",
        HA_GROUND_ERROR},
    {HA_GROUND_COPIED_NVME, "NVMe host name", "the storage treats both as one host, so they share their reservations",
        "run 'nvme gen-hostnqn >/etc/nvme/hostnqn' and 'uuidgen >/etc/nvme/hostid', allow the new name on the storage, "
        "and reboot",
        HA_GROUND_ERROR},
    {HA_GROUND_COPIED_MACHINE, "/etc/machine-id", "DHCP may give both the same address",
        "run 'rm -f /etc/machine-id /var/lib/dbus/machine-id' and 'systemd-machine-id-setup', and reboot",
        HA_GROUND_NOTE},
};

/* Returns: borrowed: the first host before @before that has the same name; NULL: none. */
static const char *namesake(const HaView *view, guint before, const HaFact *fact)
{
    for (guint i = 0; i < before; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        const HaFact *other = report ? ha_facts_find(report->facts, HA_GROUND_COPIED, fact->subject) : NULL;
        if (other && g_strcmp0(other->text, fact->text) == 0)
            return report->node;
    }
    return NULL;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint k = 0; report && k < G_N_ELEMENTS(kinds); k++) {
            const HaFact *fact = ha_facts_find(report->facts, self->id, kinds[k].subject);
            const char *other = fact && fact->text ? namesake(view, i, fact) : NULL;
            g_autofree char *remedy =
                g_strdup_printf("run 'hactl drain %s', then on %s %s", report->node, report->node, kinds[k].remedy);
            if (other)
                ha_ground_say(concerns, self, kinds[k].severity, report->node, remedy,
                    "the host has the same %s as %s (%s), as happens with cloned hosts: %s", kinds[k].what, other,
                    fact->text, kinds[k].harm);
        }
    }
}

const HaGround ha_ground_copied = {
    .id = HA_GROUND_COPIED,
    .title = "two hosts call themselves alike",
    .who = "every host",
    .every_s = 60,
    .judge = judge,
};
