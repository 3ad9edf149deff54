/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a failover waits for a failed host's image locks, on shared file systems other than NFS. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/ground/ha_ground_alike.h"

#define UNGUARDED "no lock keeps a second host from writing to an image"
#define KEEP_OFF "never open an image on another host while its VM runs"

typedef struct {
    const char *text, *remedy;
} Wait;

static const Wait by_dlm = {
    "DLM ends a failed host's image locks when that host has been fenced, so its VMs wait for nothing else",
    "nothing to do"};
static const Wait by_mds = {"Ceph keeps a failed host's image locks until its MDS evicts that host, so with Ceph's "
                            "defaults its VMs start 60 to 300 s after the failure, however fast the fencing is",
    "for faster failovers, move the disks to an RBD pool"};
static const Wait by_gluster = {"the servers keep a failed host's image locks until its connections time out, so with "
                                "Gluster's defaults its VMs start about 42 s after the failure",
    "nothing to do"};
static const Wait by_smb = {"the server waits for a failed host to give up its lease on an image, so with Samba's "
                            "defaults its VMs start up to about 30 s after the fencing; " UNGUARDED,
    KEEP_OFF};
static const Wait no_wait = {
    "its locks are local to each host, so recovery waits for no lock, and " UNGUARDED, KEEP_OFF};
static const Wait unknown = {
    "hactl does not know how long the server keeps a failed host's image locks; its VMs start when they have ended",
    "test a failover before you rely on it"};

typedef struct {
    const char *type, *name;
    const Wait *shared, *local;
} Kind;

static const Kind kinds[] = {
    {"ceph", "CephFS", &by_mds, &no_wait},
    {"fuse.ceph-fuse", "CephFS", &by_mds, &no_wait},
    {"cifs", "SMB", &unknown, &by_smb},
    {"smb3", "SMB", &unknown, &by_smb},
    {"gfs2", "GFS2", &by_dlm, &no_wait},
    {"ocfs2", "OCFS2", &by_dlm, &no_wait},
    {"fuse.glusterfs", "GlusterFS", &by_gluster, &no_wait},
};

static Kind kind_of(const char *type)
{
    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (g_str_equal(kinds[i].type, type))
            return kinds[i];
    return (Kind){type, type, &unknown, &no_wait};
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *hosts = ha_ground_hosts_of(view, fact, report);

    if (!hosts || !fact->text)
        return;
    if (fact->value == HA_LOCKS_UNFIT_SMB) {
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "cluster",
            ha_remedy("add both options in /etc/fstab; they take effect when the host has been drained and the share "
                      "mounted again"),
            "the SMB mount %s on %s lacks the option nobrl or hard, so QEMU's writes can fail", fact->subject, hosts);
        return;
    }
    Kind kind = kind_of(fact->text);
    if (fact->value == HA_LOCKS_BROKEN_DLM) {
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, "cluster",
            ha_remedy("on Debian 13, run `" HA_LOCKS_DLM_LINK "` on every host"),
            "the %s mount %s on %s would hang after any host failure, because dlm_stonith cannot load Pacemaker's "
            "library",
            kind.name, fact->subject, hosts);
        return;
    }
    const Wait *wait = fact->value == HA_LOCKS_LOCAL ? kind.local : kind.shared;
    ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster", ha_remedy("%s", wait->remedy),
        "the %s mount %s on %s: %s", kind.name, fact->subject, hosts, wait->text);
}

const HaGround ha_ground_locks = {.id = HA_GROUND_LOCKS, .judge_fact = judge_fact};
