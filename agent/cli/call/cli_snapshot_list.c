/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_snapshot_list.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/util/ha_vm_name.h"

static WireResult *ask(const char *vm, const char *title, GError **error)
{
    const char *words[] = {"snapshots", vm};
    Hactl__DiskOrder order = HACTL__DISK_ORDER__INIT;
    Hactl__Call call = HACTL__CALL__INIT;

    order.words = (char **)words;
    order.n_words = G_N_ELEMENTS(words);
    call.kind = HACTL__CALL_KIND__CALL_DISK;
    call.disk_order = &order;
    return cli_client_call(&call, title, CLI_CALL_TIMEOUT_MS, error);
}

static IoSnapshots *read_result(const WireResult *result)
{
    g_autofree char *xml = g_strndup((const char *)result->definition->xml.data, result->definition->xml.len);

    return io_snapshots_read(xml);
}

IoSnapshots *cli_snapshot_fetch(const char *vm, const char *title, GError **error)
{
    g_autoptr(WireResult) result = ask(vm, title, error);

    if (result && !result->definition)
        cli_client_set_mismatch(title, error);
    return result && result->definition ? read_result(result) : NULL;
}

gboolean cli_snapshot_check_none(const char *vm, const char *title, GError **error)
{
    g_autoptr(WireResult) result =
        ask(vm, title, NULL); /* the command itself explains an unknown VM, or a lost hactld */
    g_autoptr(IoSnapshots) snapshots = result && result->definition ? read_result(result) : NULL;
    g_autofree char *typed = ha_vm_name_typed(vm);

    if (snapshots == NULL || snapshots->list->len == 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: the VM has snapshots, which would be lost; first delete the snapshots that 'hactl snapshot list %s' shows",
        title, typed);
    return FALSE;
}

static void add_snapshot(JsonBuilder *json, const IoSnapshot *snapshot)
{
    json_builder_begin_object(json);
    cli_json_text(json, "name", snapshot->name);
    cli_json_int(json, "created_s", snapshot->created_s);
    cli_json_text(json, "description", snapshot->description);
    cli_json_text(json, "state", io_snapshot_state_word(snapshot->state));
    cli_json_bool(json, "running", snapshot->running);
    cli_json_bool(json, "frozen", snapshot->frozen);
    cli_json_bool(json, "guest_unknown", snapshot->guest_unknown);
    cli_json_bool(json, "firmware", snapshot->firmware_hash != NULL);
    json_builder_set_member_name(json, "disks");
    json_builder_begin_array(json);
    for (guint i = 0; i < snapshot->disks->len; i++) {
        const IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "disk", disk->target);
        cli_json_text(json, "image", disk->image);
        cli_json_text(json, "overlay", disk->overlay);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
}

void cli_snapshot_json(JsonBuilder *json, const char *vm, const IoSnapshots *snapshots)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm);
    json_builder_set_member_name(json, "snapshots");
    json_builder_begin_array(json);
    for (guint i = 0; i < snapshots->list->len; i++)
        add_snapshot(json, snapshots->list->pdata[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
}

static char *disks_of(const IoSnapshot *snapshot)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; i < snapshot->disks->len; i++)
        g_string_append_printf(text, "%s%s", i ? "," : "", ((const IoSnapshotDisk *)snapshot->disks->pdata[i])->target);
    return g_string_free(text, FALSE);
}

static const char *guest_of(const IoSnapshot *snapshot)
{
    if (snapshot->guest_unknown)
        return "unknown";
    return snapshot->frozen ? "frozen" : snapshot->running ? "running" : "stopped";
}

void cli_snapshot_table(const CliStyle *style, const IoSnapshots *snapshots, GString *out)
{
    static const char *const headings[] = {"NAME", "CREATED", "STATE", "GUEST", "DISKS"};
    g_autoptr(CliTable) table = cli_table_new(style);

    for (gsize i = 0; i < G_N_ELEMENTS(headings); i++)
        cli_table_column(table, headings[i], CLI_COLUMN_LEFT);
    cli_table_column(table, "DESCRIPTION", CLI_COLUMN_WRAP);
    for (guint i = 0; i < snapshots->list->len; i++) {
        const IoSnapshot *one = snapshots->list->pdata[i];
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, one->name);
        cli_table_take(table, CLI_PLAIN, one->created_s ? cli_format_clock(one->created_s, 0) : g_strdup("unknown"));
        cli_table_cell(
            table, one->state == IO_SNAPSHOT_COMPLETE ? CLI_PLAIN : CLI_WARN, io_snapshot_state_word(one->state));
        cli_table_cell(table, CLI_PLAIN, guest_of(one));
        cli_table_take(table, CLI_PLAIN, disks_of(one));
        cli_table_cell(table, CLI_PLAIN, one->description);
    }
    cli_table_append(table, out, 0);
}

static gboolean is_written(const xmlNode *disk)
{
    return io_xml_child(disk, "source") && !io_xml_child(disk, "readonly") && !io_xml_child(disk, "transient") &&
           !io_xml_attr_is(disk, "device", "cdrom");
}

char *cli_snapshot_other_disks(const char *xml, const char *name)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(xml);
    const IoSnapshot *snapshot = io_snapshots_find(snapshots, name, NULL);
    GString *text = g_string_new(NULL);

    for (const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk")) {
        const char *target = io_xml_attr(io_xml_child(disk, "target"), "dev");
        if (target && is_written(disk) && !(snapshot && io_snapshot_disk(snapshot, target)))
            g_string_append_printf(text, "%s%s", text->len ? ", " : "", target);
    }
    return g_string_free(text, text->len == 0);
}
