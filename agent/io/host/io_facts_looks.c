/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactld finds out about its host at a pace of its own: a line a look. */
#include "agent/io/host/io_facts.h"
#include "agent/io/cib/io_fence_log.h"
#include "agent/io/host/io_copied.h"
#include "agent/io/host/io_host_uuid.h"
#include "agent/io/host/io_facts_certificates.h"
#include "agent/io/host/io_layout.h"
#include "agent/core/fencing/ha_links.h"
#include "agent/io/corosync/io_links.h"
#include "agent/io/corosync/io_votes.h"
#include "agent/io/storage/io_drbd_split.h"
#include "agent/io/storage/io_look_fence.h"
#include "agent/io/host/io_disk_gone.h"
#include "agent/io/host/io_disk_used.h"
#include "agent/io/host/io_dlm.h"
#include "agent/io/host/io_gluster.h"
#include "agent/io/host/io_local_disk.h"
#include "agent/io/host/io_mtu.h"
#include "agent/io/host/io_next_boot.h"
#include "agent/io/host/io_nfs.h"
#include "agent/io/host/io_overlays.h"
#include "agent/io/host/io_ports.h"
#include "agent/io/host/io_postcopy.h"
#include "agent/io/host/io_rbd_addresses.h"
#include "agent/io/host/io_rdma.h"
#include "agent/io/host/io_route.h"
#include "agent/io/host/io_sbd.h"
#include "agent/io/host/io_tap.h"
#include "agent/io/host/io_uplink.h"
#include "agent/io/host/io_units.h"

static const IoFactsLook looks[] = {
    {"uplink", 5, io_uplink_look},
    {"mtu", 15, io_mtu_look},
    {"tap", 15, io_tap_look},
    {"route", 10, io_route_look},
    {"host-uuid", 60, io_host_uuid_look},
    {"host-copied", 60, io_copied_look},
    {"units", 30, io_units_look},
    {"next-boot", 60, io_next_boot_look},
    {"hook", 60, io_units_look_hook},
    {"agent", 60, io_units_look_agent},
    {"certificates", 30, io_facts_certificates},
    {"ports", 30, io_ports_look},
    {"postcopy", 60, io_postcopy_look},
    {"transport", 60, io_rdma_look},
    {"local-disk", 30, io_local_disk_look},
    {"local-images", 5, io_local_disk_look_images},
    {"disk-used", 5, io_disk_used_look},
    {"disk-gone", 30, io_disk_gone_look},
    {"overlays", 30, io_overlays_look},
    {"nfs-mount", 30, io_nfs_look},
    {"rbd-addresses", 30, io_rbd_addresses_look},
    {"gluster-cache", 10, io_gluster_look},
    {"drbd-split", 30, io_drbd_split_look},
    {"dlm", 10, io_dlm_look},
    {"fence-login", 60, io_look_fence},
    {"fence-used", 3600, io_fence_log_look},
    {"corosync-conf", 2, io_layout_look},
    {"corosync-links", HA_LINKS_EVERY_S, io_links_look},
    {"sbd", 10, io_sbd_look},
    {"votes", 5, io_votes_look},
    {"quorum-server", 5, io_votes_look_server},
};

const IoFactsLook *io_facts_looks(guint *ret_n)
{
    *ret_n = G_N_ELEMENTS(looks);
    return looks;
}
