/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_snapshot.h"

#include "agent/daemon/hd_pending.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_snapshots.h"
#include "agent/local/io_firmware.h"

#include <string.h>

static void answer_list(HdDaemon *daemon, IoControlClient *client, const char *name)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    const HaConfigVm *vm = config ? ha_config_find_vm(config, name) : NULL;
    g_autoptr(GError) error = NULL;

    if (config == NULL) {
        hd_answer_now(client, HA_ANSWER_FAILED, "Pacemaker's configuration cannot be read; run 'hactl status'");
        return;
    }
    if (!vm || !vm->definition) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such VM in the cluster; run 'hactl vm list' to see the VMs");
        return;
    }
    g_autofree char *xml = io_definition_store_get(daemon->store, vm->definition, NULL, &error);
    if (xml == NULL) {
        hd_answer_now(client, HA_ANSWER_FAILED, error->message);
        return;
    }
    g_autofree char *summary = io_snapshots_summary(xml), *hash = io_definition_hash(summary, strlen(summary));
    g_autoptr(GBytes) bytes = g_bytes_new(summary, strlen(summary));
    hd_send_last(client, wire_definition_build(hash, bytes));
}

/* Returns: (transfer full) with a version above every other; NULL if the snapshot has none, or it is damaged. */
static HaFirmware *firmware_of(HdDaemon *daemon, const char *hash, const char *name)
{
    g_autofree char *xml = ha_hash_check(hash) ? io_definition_store_get(daemon->store, hash, NULL, NULL) : NULL;
    const HaNeeds *needs = xml ? ha_view_needs(ha_core_view(daemon->core), hash) : NULL;
    g_autoptr(IoSnapshots) snapshots = needs ? io_snapshots_read(xml) : NULL;
    const IoSnapshot *snapshot = snapshots ? io_snapshots_find(snapshots, name, NULL) : NULL;

    if (!snapshot || !snapshot->firmware)
        return NULL;
    g_autoptr(HaFirmware) known = io_firmware_read(ST_FIRMWARE, needs->uuid, NULL);
    guint64 version = MAX((guint64)g_get_real_time() / 1000, known ? known->version + 1 : 1);
    g_autoptr(HaFirmware) firmware =
        ha_firmware_new(needs->uuid, version, IO_SNAPSHOTS_FIRMWARE_NODE, snapshot->firmware_hash, snapshot->firmware);
    g_autoptr(GVariant) files = io_firmware_files(firmware, NULL);
    return files ? g_steal_pointer(&firmware) : NULL;
}

static void restore_firmware(HdDaemon *daemon, IoControlClient *client, const char *hash, const char *name)
{
    g_autoptr(HaFirmware) firmware = firmware_of(daemon, hash, name);
    g_autoptr(GPtrArray) one = g_ptr_array_new();

    if (firmware == NULL) {
        hd_answer_now(client, HA_ANSWER_FAILED, "the snapshot's copy is missing or damaged; restore a backup instead");
        return;
    }
    g_ptr_array_add(one, firmware);
    hd_cast(daemon, wire_cast_firmwares(one));
    g_autofree char *text = g_strconcat(firmware->uuid, " ", firmware->hash, NULL);
    hd_answer_now(client, HA_ANSWER_OK, text);
}

gboolean hd_snapshot_call(HdDaemon *daemon, IoControlClient *client, char *const *words)
{
    if (g_str_equal(words[0], "snapshots"))
        answer_list(daemon, client, words[1] ? words[1] : "");
    else if (g_str_equal(words[0], "snapshot-firmware") && words[1] && words[2])
        restore_firmware(daemon, client, words[1], words[2]);
    else
        return FALSE;
    return TRUE;
}
