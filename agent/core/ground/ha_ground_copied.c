/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts that were installed from one image call themselves alike where others tell hosts apart. libvirt has a row of
 * its own (ha_ground_uuid.c). */
#include "agent/core/ground/ha_ground.h"

static const struct {
    const char *subject, *what, *harm;
    HaFindingSeverity severity;
} kinds[] = {
    {HA_GROUND_COPIED_ISCSI, "iSCSI initiator name",
        "the storage treats both as one host, and may disconnect the disks of one when the other logs in",
        HA_FINDING_ERROR},
    {HA_GROUND_COPIED_NVME, "NVMe host name", "the storage treats both as one host, so they share their reservations",
        HA_FINDING_ERROR},
    {HA_GROUND_COPIED_MACHINE, "/etc/machine-id", "DHCP may give both the same address", HA_FINDING_NOTE},
};

static HaRemedy renaming(const char *subject)
{
    if (g_str_equal(subject, HA_GROUND_COPIED_ISCSI))
        return ha_remedy("run `echo InitiatorName=$(iscsi-iname) >/etc/iscsi/initiatorname.iscsi`, allow the new name "
                         "on the storage, and reboot");
    if (g_str_equal(subject, HA_GROUND_COPIED_NVME))
        return ha_remedy("run `nvme gen-hostnqn >/etc/nvme/hostnqn` and `uuidgen >/etc/nvme/hostid`, allow the new "
                         "name on the storage, and reboot");
    return ha_remedy("run `rm -f /etc/machine-id /var/lib/dbus/machine-id` and `systemd-machine-id-setup`, and reboot");
}

/* Returns: borrowed: the first host before @before that has the same name; NULL: none. */
static const char *namesake(const HaView *view, const HaReport *before, const HaFact *fact)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        if (report == before)
            break;
        const HaFact *other = report ? ha_facts_find(report->facts, HA_GROUND_COPIED, fact->subject) : NULL;
        if (other && g_strcmp0(other->text, fact->text) == 0)
            return report->node;
    }
    return NULL;
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    for (guint k = 0; k < G_N_ELEMENTS(kinds); k++) {
        const HaFact *fact = ha_facts_find(report->facts, self->id, kinds[k].subject);
        const char *other = fact && fact->text ? namesake(view, report, fact) : NULL;
        if (other)
            ha_finding_add(concerns, self->id, kinds[k].severity, report->node,
                ha_remedy_join(ha_remedy("run `hactl drain {}`, then on {} "), renaming(fact->subject)),
                "the host has the same %s as %s (%s), as happens with cloned hosts: %s", kinds[k].what, other,
                fact->text, kinds[k].harm);
    }
}

const HaGround ha_ground_copied = {.id = HA_GROUND_COPIED, .judge_host = judge_host};
