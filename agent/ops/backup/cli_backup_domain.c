/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/backup/cli_backup_domain.h"

#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_snapshots.h"
#include "agent/ops/pool/cli_volume_record.h"

#include <string.h>

#define GROUP "backup"

static xmlNode *first_disk(const xmlDoc *doc)
{
    return io_xml_path(io_xml_root(doc), "devices", "disk", NULL);
}

static const char *target_of(const xmlNode *disk)
{
    return io_xml_attr(io_xml_child(disk, "target"), "dev");
}

static gboolean is_drive(const xmlNode *disk)
{
    return io_xml_attr_is(disk, "device", "cdrom") || io_xml_attr_is(disk, "device", "floppy");
}

/* ---- saving ---- */

static const char *obstacle_of(const xmlNode *disk)
{
    if (io_xml_child(disk, "shareable"))
        return "is shared with other VMs";
    if (io_xml_child(disk, "encryption") || io_xml_path(disk, "source", "encryption", NULL))
        return "is encrypted, and its backup would not be";
    return io_xml_attr_is(disk, "device", "lun") ? "is a LUN that is passed through" : NULL;
}

static gint by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

GStrv cli_backup_domain_disks(const char *xml, gboolean *ret_streams, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    g_autoptr(GPtrArray) targets = g_ptr_array_new_with_free_func(g_free);
    gboolean streams = TRUE;

    for (const xmlNode *disk = first_disk(doc); disk; disk = io_xml_next(disk, "disk")) {
        if (is_drive(disk) || !target_of(disk))
            continue;
        gboolean written = !io_xml_child(disk, "readonly") && !io_xml_child(disk, "transient");
        if (written && obstacle_of(disk)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "disk %s %s; back this VM up with the storage's own tools",
                target_of(disk), obstacle_of(disk));
            return NULL;
        }
        streams &= written && io_xml_attr(io_xml_child(disk, "source"), "file") &&
                   io_xml_attr_is(io_xml_child(disk, "driver"), "type", "qcow2");
        if (written)
            g_ptr_array_add(targets, g_strdup(target_of(disk)));
    }
    if (targets->len == 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the VM has no disk that it writes to; 'hactl backup' saves its definition");
        return NULL;
    }
    if (ret_streams)
        *ret_streams = streams;
    g_ptr_array_sort(targets, by_text);
    g_ptr_array_add(targets, NULL);
    return (GStrv)g_ptr_array_free(g_steal_pointer(&targets), FALSE);
}

char *cli_backup_domain_record(const char *xml, const HaFirmware *firmware)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, xml, -1);

    g_key_file_set_string(file, GROUP, "definition", xml);
    g_key_file_set_string(file, GROUP, "definition-sha256", sum);
    if (firmware) {
        g_autofree char *content =
            g_base64_encode(g_bytes_get_data(firmware->content, NULL), g_bytes_get_size(firmware->content));
        g_key_file_set_string(file, GROUP, "firmware-sha256", firmware->hash);
        g_key_file_set_string(file, GROUP, "firmware", content);
    }
    return g_key_file_to_data(file, NULL, NULL);
}

/* ---- restoring ---- */

static char *read_definition(GKeyFile *file)
{
    g_autofree char *xml = g_key_file_get_string(file, GROUP, "definition", NULL);
    g_autofree char *stored = g_key_file_get_string(file, GROUP, "definition-sha256", NULL);
    g_autofree char *sum = xml ? g_compute_checksum_for_string(G_CHECKSUM_SHA256, xml, -1) : NULL;

    return g_strcmp0(sum, stored) == 0 ? g_steal_pointer(&xml) : NULL;
}

xmlDoc *cli_backup_domain_read(const char *record, HaFirmware **ret_firmware, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    gboolean bare = !g_key_file_load_from_data(file, record, (gsize)-1, G_KEY_FILE_NONE, NULL);
    g_autofree char *xml = bare ? g_strdup(record) : read_definition(file);
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    g_autofree char *hash = bare ? NULL : g_key_file_get_string(file, GROUP, "firmware-sha256", NULL);
    g_autofree char *packed = hash ? g_key_file_get_string(file, GROUP, "firmware", NULL) : NULL;

    if (!uuid || !io_xml_child(io_xml_root(doc), "name") || (hash && !packed)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "the backup's copy of the definition is damaged; choose an older backup with --at");
        return NULL;
    }
    gsize len = 0;
    guchar *bytes = packed ? g_base64_decode(packed, &len) : NULL;
    g_autoptr(GBytes) content = bytes ? g_bytes_new_take(bytes, len) : NULL;
    *ret_firmware = content ? ha_firmware_new(uuid, 1, IO_SNAPSHOTS_FIRMWARE_NODE, hash, content) : NULL;
    return g_steal_pointer(&doc);
}

static void drop(xmlNode *node)
{
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

static void set_text(xmlNode *node, const char *text)
{
    xmlNodeSetContent(node, NULL);
    xmlNodeAddContent(node, BAD_CAST text);
}

static void drop_records(const xmlNode *root)
{
    static const char *const stale[] = {IO_SNAPSHOTS_URI, IO_DEFINITION_MARK_URI, CLI_VOLUME_RECORD_URI, NULL};

    for (xmlNode *one = io_xml_child(io_xml_child(root, "metadata"), NULL), *next = NULL; one; one = next) {
        next = io_xml_next(one, NULL);
        if (one->ns && g_strv_contains(stale, (const char *)one->ns->href))
            drop(one);
    }
}

/* hactld derives the missing MAC addresses from the UUID, and libvirt the file of the UEFI variables from the name. */
static void change_identity(const xmlNode *root, const char *uuid)
{
    xmlNode *nvram = io_xml_path(root, "os", "nvram", NULL);

    set_text(io_xml_child(root, "uuid"), uuid);
    drop(io_xml_find(io_xml_path(root, "sysinfo", "system", NULL), "entry", "name", "uuid"));
    for (const xmlNode *nic = io_xml_path(root, "devices", "interface", NULL); nic;
         nic = io_xml_next(nic, "interface")) {
        drop(io_xml_child(nic, "mac"));
        drop(io_xml_child(nic, "target"));
    }
    drop(io_xml_path(root, "devices", "tpm", "backend", "source", NULL));
    if (nvram) {
        xmlNodeSetContent(nvram, NULL);
        xmlUnsetProp(nvram, BAD_CAST "type");
    }
}

void cli_backup_domain_renew(xmlDoc *doc, const char *name, const char *uuid)
{
    xmlNode *root = io_xml_root(doc);

    xmlUnsetProp(root, BAD_CAST "id");
    set_text(io_xml_child(root, "name"), name);
    drop_records(root);
    if (uuid)
        change_identity(root, uuid);
}

static void drop_storage(const xmlNode *disk)
{
    static const char *const parts[] = {"source", "backingStore", "auth", "mirror"};

    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++)
        drop(io_xml_child(disk, parts[i]));
}

void cli_backup_domain_put_disk(xmlDoc *doc, const char *target, const char *disk_xml)
{
    g_autoptr(xmlDoc) given = io_xml_parse(disk_xml, -1, NULL);
    const xmlNode *new = io_xml_root(given), *format = io_xml_child(new, "driver");
    xmlNode *disk = first_disk(doc);

    while (g_strcmp0(target_of(disk), target) != 0)
        disk = io_xml_next(disk, "disk");
    xmlNode *driver = io_xml_child(disk, "driver");
    if (!driver)
        driver = xmlAddChild(disk, xmlDocCopyNode((xmlNode *)format, doc, 1));
    drop_storage(disk);
    drop(io_xml_child(driver, "metadata_cache"));
    xmlSetProp(disk, BAD_CAST "type", BAD_CAST io_xml_attr(new, "type"));
    xmlSetProp(driver, BAD_CAST "type", BAD_CAST io_xml_attr(format, "type"));
    xmlSetProp(driver, BAD_CAST "cache", BAD_CAST io_xml_attr(format, "cache"));
    xmlAddNextSibling(driver, xmlDocCopyNode(io_xml_child(new, "source"), doc, 1));
}

GPtrArray *cli_backup_domain_eject(xmlDoc *doc, gboolean (*exists)(const char *path))
{
    GPtrArray *missing = g_ptr_array_new_with_free_func(g_free);

    for (const xmlNode *disk = first_disk(doc); disk; disk = io_xml_next(disk, "disk")) {
        const char *file = io_xml_attr(io_xml_child(disk, "source"), "file");
        if (!is_drive(disk) || !file || exists(file))
            continue;
        g_ptr_array_add(missing, g_strdup(file));
        drop_storage(disk);
    }
    return missing;
}
