/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_devices.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/definition/io_definition_disk.h"

#define MIB (G_GUINT64_CONSTANT(1) << 20)

/* ---- the definition ---- */

static const char *first_attr(const xmlNode *node, const char *const *names)
{
    for (; *names; names++)
        if (io_xml_attr(node, *names))
            return io_xml_attr(node, *names);
    return NULL;
}

/* "rbd://mon1:6789/vms/web1" */
static char *network_source(const xmlNode *source)
{
    const xmlNode *host = io_xml_child(source, "host");
    const char *server = io_xml_attr(host, "name"), *port = io_xml_attr(host, "port");
    const char *name = io_xml_attr(source, "name");
    return g_strdup_printf("%s://%s%s%s/%s", io_xml_attr(source, "protocol"), server ? server : "", port ? ":" : "",
        port ? port : "", name ? name : "");
}

static char *disk_source(const xmlNode *source)
{
    static const char *const paths[] = {"file", "dev", "dir", "path", NULL};
    char *pooled = io_definition_rbd_path(source);
    if (pooled)
        return pooled;
    if (io_xml_attr(source, "protocol"))
        return network_source(source);
    if (io_xml_attr(source, "pool"))
        return g_strjoin("/", io_xml_attr(source, "pool"), io_xml_attr(source, "volume"), NULL);
    return g_strdup(first_attr(source, paths));
}

static CliDevicesDisk read_disk(const xmlNode *disk)
{
    const xmlNode *target = io_xml_child(disk, "target");
    const char *device = io_xml_attr(disk, "device"), *type = io_xml_attr(disk, "type");
    return (CliDevicesDisk){
        .target = io_xml_attr(target, "dev"),
        .device = device ? device : "disk",
        .bus = io_xml_attr(target, "bus"),
        .format = io_xml_attr(io_xml_child(disk, "driver"), "type"),
        .type = type ? type : "file",
        .source = disk_source(io_xml_child(disk, "source")),
        .read_only = io_xml_child(disk, "readonly") || g_strcmp0(device, "cdrom") == 0,
    };
}

static CliDevicesNic read_nic(const xmlNode *nic)
{
    static const char *const sources[] = {"network", "bridge", "dev", "path", NULL};
    return (CliDevicesNic){
        .mac = io_xml_attr(io_xml_child(nic, "mac"), "address"),
        .model = io_xml_attr(io_xml_child(nic, "model"), "type"),
        .type = io_xml_attr(nic, "type"),
        .source = first_attr(io_xml_child(nic, "source"), sources),
        .vlan = io_xml_attr(io_xml_path(nic, "vlan", "tag", NULL), "id"),
    };
}

static void disk_clear(gpointer disk)
{
    g_free(((CliDevicesDisk *)disk)->source);
}

CliDevices *cli_devices_parse(GBytes *xml, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) document = io_xml_parse(text, (gssize)len, NULL);
    if (!io_xml_is(io_xml_root(document), "domain")) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "the stored definition is not a libvirt domain; run 'hactl vm edit VM' to repair it");
        return NULL;
    }
    const xmlNode *all = io_xml_child(io_xml_root(document), "devices");
    CliDevices *devices = g_new0(CliDevices, 1);
    devices->document = g_steal_pointer(&document);
    devices->disks = g_array_new(FALSE, FALSE, sizeof(CliDevicesDisk));
    devices->nics = g_array_new(FALSE, FALSE, sizeof(CliDevicesNic));
    g_array_set_clear_func(devices->disks, disk_clear);
    for (const xmlNode *node = io_xml_child(all, "disk"); node; node = io_xml_next(node, "disk")) {
        CliDevicesDisk disk = read_disk(node);
        g_array_append_val(devices->disks, disk);
    }
    for (const xmlNode *node = io_xml_child(all, "interface"); node; node = io_xml_next(node, "interface")) {
        CliDevicesNic nic = read_nic(node);
        g_array_append_val(devices->nics, nic);
    }
    return devices;
}

void cli_devices_free(CliDevices *devices)
{
    if (!devices)
        return;
    g_array_unref(devices->disks);
    g_array_unref(devices->nics);
    xmlFreeDoc(devices->document);
    g_free(devices);
}

/* ---- tables ---- */

static CliTable *table_new(const CliStyle *style, const char *const *headings)
{
    CliTable *table = cli_table_new(style);
    for (; *headings; headings++)
        cli_table_column(table, *headings, g_str_equal(*headings, "SIZE") ? CLI_COLUMN_RIGHT : CLI_COLUMN_LEFT);
    return table;
}

static void show_disks(const CliStyle *style, const GArray *disks, GString *out)
{
    static const char *const headings[] = {"DISK", "DEVICE", "BUS", "FORMAT", "SIZE", "SOURCE", NULL};
    g_autoptr(CliTable) table = table_new(style, headings);
    for (guint i = 0; i < disks->len; i++) {
        const CliDevicesDisk *disk = &g_array_index(disks, CliDevicesDisk, i);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, disk->target);
        cli_table_cell(table, CLI_PLAIN, disk->device);
        cli_table_cell(table, CLI_PLAIN, disk->bus);
        cli_table_cell(table, CLI_PLAIN, disk->format);
        cli_table_take(table, CLI_PLAIN, disk->size_bytes ? cli_format_mib((disk->size_bytes + MIB - 1) / MIB) : NULL);
        cli_table_cell(table, CLI_PLAIN, disk->source);
    }
    cli_table_append(table, out, 0);
}

static void show_nics(const CliStyle *style, const GArray *nics, GString *out)
{
    static const char *const headings[] = {"MAC", "MODEL", "TYPE", "SOURCE", "VLAN", NULL};
    g_autoptr(CliTable) table = table_new(style, headings);
    for (guint i = 0; i < nics->len; i++) {
        const CliDevicesNic *nic = &g_array_index(nics, CliDevicesNic, i);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, nic->mac);
        cli_table_cell(table, CLI_PLAIN, nic->model);
        cli_table_cell(table, CLI_PLAIN, nic->type);
        cli_table_cell(table, CLI_PLAIN, nic->source);
        cli_table_cell(table, CLI_PLAIN, nic->vlan);
    }
    cli_table_append(table, out, 0);
}

void cli_devices_show(const CliStyle *style, const CliDevices *devices, GString *out)
{
    show_disks(style, devices->disks, out);
    if (devices->disks->len > 0 && devices->nics->len > 0)
        g_string_append_c(out, '\n');
    show_nics(style, devices->nics, out);
    if (devices->disks->len == 0 && devices->nics->len == 0 && !style->no_headings)
        g_string_append(out, "the VM has no disks and no network interfaces\n");
}

/* ---- JSON ---- */

static void json_disk(JsonBuilder *json, const CliDevicesDisk *disk)
{
    json_builder_begin_object(json);
    cli_json_text(json, "target", disk->target);
    cli_json_text(json, "device", disk->device);
    cli_json_text(json, "bus", disk->bus);
    cli_json_text(json, "format", disk->format);
    cli_json_text(json, "type", disk->type);
    cli_json_text(json, "source", disk->source);
    cli_json_bool(json, "read_only", disk->read_only);
    cli_json_known(json, "size_bytes", disk->size_bytes > 0, (gint64)disk->size_bytes);
    json_builder_end_object(json);
}

static void json_nic(JsonBuilder *json, const CliDevicesNic *nic)
{
    guint64 vlan = 0;
    gboolean tagged = nic->vlan && g_ascii_string_to_unsigned(nic->vlan, 10, 0, G_MAXUINT16, &vlan, NULL);
    json_builder_begin_object(json);
    cli_json_text(json, "mac", nic->mac);
    cli_json_text(json, "model", nic->model);
    cli_json_text(json, "type", nic->type);
    cli_json_text(json, "source", nic->source);
    cli_json_known(json, "vlan", tagged, (gint64)vlan);
    json_builder_end_object(json);
}

void cli_devices_json(JsonBuilder *json, const char *vm, const CliDevices *devices)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm);
    json_builder_set_member_name(json, "disks");
    json_builder_begin_array(json);
    for (guint i = 0; i < devices->disks->len; i++)
        json_disk(json, &g_array_index(devices->disks, CliDevicesDisk, i));
    json_builder_end_array(json);
    json_builder_set_member_name(json, "interfaces");
    json_builder_begin_array(json);
    for (guint i = 0; i < devices->nics->len; i++)
        json_nic(json, &g_array_index(devices->nics, CliDevicesNic, i));
    json_builder_end_array(json);
    json_builder_end_object(json);
}
