/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where this host's heartbeat goes, and whose is looked for. */
#include "agent/core/storage/ha_beat.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/io/storage/io_beat.h"
#include "agent/mount/io_mount.h"

#define DISK_LOOK_MS 30000 /* a quorum disk is set up while hactld runs */

struct HdBeat {
    IoBeats *io;
    char *disk;     /* nullable: the quorum disk, as last asked for */
    gint64 disk_ms; /* not before: asking again */
};

/* A pool whose mount is missing is an empty directory of this host's own. */
static void drop_unmounted(const HaView *view, GPtrArray *places)
{
    if (!view->config || ha_config_find_setting(view->config->properties, HA_BEAT_PROPERTY))
        return;
    for (guint i = places->len; i-- > 0;)
        if (!io_mount_is_shared(strchr(places->pdata[i], ':') + 1))
            g_ptr_array_remove_index(places, i);
}

static const char *quorum_disk(HdDaemon *daemon)
{
    if (hd_is_due(&daemon->own.beat->disk_ms, DISK_LOOK_MS)) {
        g_free(daemon->own.beat->disk);
        daemon->own.beat->disk = io_cmap_quorum_disk();
    }
    return daemon->own.beat->disk;
}

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GPtrArray) places = ha_beat_places(view);
    g_autoptr(GPtrArray) lost = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    drop_unmounted(view, places);
    const char *disk = quorum_disk(daemon);
    if (disk)
        g_ptr_array_add(places, g_strconcat(IO_BEAT_QUORUM, disk, NULL));
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (!hd_is_member(daemon, node->node_id))
            g_ptr_array_add(lost, ha_member_new(node->node_id, node->node, 0));
    }
    io_beats_set_places(daemon->own.beat->io, places);
    io_beats_set_hosts(daemon->own.beat->io, lost, daemon->member_ids->len);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    io_beats_fill(daemon->own.beat->io, report);
}

/* Whoever decides on a lost host must know at once that it lives, so a heartbeat is reported soon. */
static void start(HdDaemon *daemon)
{
    daemon->own.beat->io = io_beats_new(daemon->self, daemon->self_id, HA_BEAT_PERIOD_MS, hd_report_soon, daemon);
}

static void stop(HdDaemon *daemon)
{
    io_beats_free(daemon->own.beat->io);
    g_free(daemon->own.beat->disk);
}

const HdPart hd_part_beat = {
    .size = sizeof(struct HdBeat), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
