/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where this host's heartbeat goes, and whose is looked for. */
#include "agent/core/model/ha_beat.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/definition/io_mount.h"

#define DISK_LOOK_MS 30000 /* a quorum disk is set up while hactld runs */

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
    if (!daemon->disk_ms || hd_now_ms() - daemon->disk_ms >= DISK_LOOK_MS) {
        daemon->disk_ms = hd_now_ms();
        g_free(daemon->disk);
        daemon->disk = io_cmap_quorum_disk();
    }
    return daemon->disk;
}

static gboolean is_member(const HdDaemon *daemon, guint32 id)
{
    for (guint i = 0; i < daemon->member_ids->len; i++)
        if (g_array_index(daemon->member_ids, guint32, i) == id)
            return TRUE;
    return FALSE;
}

void hd_beat_look(HdDaemon *daemon)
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
        if (!is_member(daemon, node->node_id))
            g_ptr_array_add(lost, ha_member_new(node->node_id, node->node, 0));
    }
    io_beats_set_places(daemon->beats, places);
    io_beats_set_hosts(daemon->beats, lost, daemon->member_ids->len);
}
