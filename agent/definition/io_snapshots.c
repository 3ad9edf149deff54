/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_snapshots.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/definition/io_definition_disk.h"

#include <string.h>

static const char *const state_words[IO_SNAPSHOT_STATES] = {"complete", "creating", "deleting", "reverting"};

const char *io_snapshot_state_word(IoSnapshotState state)
{
    return state_words[state];
}

static void disk_free(gpointer data)
{
    IoSnapshotDisk *disk = data;

    g_free(disk->target);
    g_free(disk->image);
    g_free(disk->overlay);
    g_free(disk);
}

static void snapshot_free(gpointer data)
{
    IoSnapshot *snapshot = data;

    g_free(snapshot->name);
    g_free(snapshot->description);
    g_ptr_array_unref(snapshot->disks);
    g_free(snapshot->firmware_hash);
    g_clear_pointer(&snapshot->firmware, g_bytes_unref);
    g_free(snapshot);
}

void io_snapshots_free(IoSnapshots *snapshots)
{
    if (snapshots == NULL)
        return;
    g_ptr_array_unref(snapshots->list);
    g_ptr_array_unref(snapshots->leftovers);
    g_free(snapshots);
}

gboolean io_snapshots_are_rbd(const IoSnapshots *snapshots)
{
    const IoSnapshot *first = snapshots->list->len ? snapshots->list->pdata[0] : NULL;

    return first && first->disks->len && ha_rbd_is_url(((const IoSnapshotDisk *)first->disks->pdata[0])->image);
}

IoSnapshot *io_snapshots_add(IoSnapshots *snapshots, const char *name)
{
    IoSnapshot *snapshot = g_new0(IoSnapshot, 1);

    snapshot->name = g_strdup(name);
    snapshot->disks = g_ptr_array_new_with_free_func(disk_free);
    g_ptr_array_add(snapshots->list, snapshot);
    return snapshot;
}

IoSnapshot *io_snapshots_find(const IoSnapshots *snapshots, const char *name, guint *ret_index)
{
    for (guint i = 0; i < snapshots->list->len; i++) {
        IoSnapshot *snapshot = snapshots->list->pdata[i];
        if (!g_str_equal(snapshot->name, name))
            continue;
        if (ret_index)
            *ret_index = i;
        return snapshot;
    }
    return NULL;
}

void io_snapshot_add_disk(IoSnapshot *snapshot, const char *target, const char *image, const char *overlay)
{
    IoSnapshotDisk *disk = g_new0(IoSnapshotDisk, 1);

    *disk = (IoSnapshotDisk){g_strdup(target), g_strdup(image), g_strdup(overlay)};
    g_ptr_array_add(snapshot->disks, disk);
}

IoSnapshotDisk *io_snapshot_disk(const IoSnapshot *snapshot, const char *target)
{
    for (guint i = 0; i < snapshot->disks->len; i++) {
        IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        if (g_str_equal(disk->target, target))
            return disk;
    }
    return NULL;
}

/* ---- reading ---- */

static xmlNode *find_record(const xmlNode *root)
{
    for (xmlNode *node = io_xml_path(root, "metadata", "snapshots", NULL); node; node = io_xml_next(node, "snapshots"))
        if (node->ns && g_str_equal(node->ns->href, IO_SNAPSHOTS_URI))
            return node;
    return NULL;
}

/* libvirt takes a UUID with dashes or without, in either case. */
static char *uuid_of(const xmlNode *root)
{
    g_autofree char *text = io_xml_copy_content(io_xml_child(root, "uuid"));
    GString *digits = g_string_new(NULL);

    for (const char *at = text; at && *at; at++)
        if (g_ascii_isxdigit(*at))
            g_string_append_c(digits, g_ascii_tolower(*at));
    return g_string_free(digits, FALSE);
}

/* A state that a later version has introduced counts as unfinished. */
static IoSnapshotState read_state(const xmlNode *node)
{
    for (IoSnapshotState state = 0; state < IO_SNAPSHOT_STATES; state++)
        if (io_xml_attr_is(node, "state", state_words[state]))
            return state;
    return IO_SNAPSHOT_CREATING;
}

static void read_snapshot(const xmlNode *node, IoSnapshot *snapshot)
{
    const xmlNode *firmware = io_xml_child(node, "firmware");
    g_autofree char *encoded = io_xml_copy_content(firmware);

    snapshot->description = io_xml_copy_content(io_xml_child(node, "description"));
    snapshot->created_s = io_xml_attr_int(node, "created", 0);
    snapshot->state = read_state(node);
    snapshot->guest_unknown = io_xml_attr_is(node, "running", "unknown");
    snapshot->running = snapshot->guest_unknown || io_xml_attr_is(node, "running", "yes");
    snapshot->frozen = io_xml_attr_is(node, "frozen", "yes");
    snapshot->firmware_hash = io_xml_copy_attr(firmware, "sha256");
    if (snapshot->firmware_hash && encoded && *encoded) {
        gsize len = 0;
        guchar *bytes = g_base64_decode(encoded, &len);
        snapshot->firmware = g_bytes_new_take(bytes, len);
    }
    for (const xmlNode *disk = io_xml_child(node, "disk"); disk; disk = io_xml_next(disk, "disk")) {
        const char *target = io_xml_attr(disk, "target"), *image = io_xml_attr(disk, "image");
        const char *overlay = io_xml_attr(disk, "overlay");
        if (target && image && overlay)
            io_snapshot_add_disk(snapshot, target, image, overlay);
    }
}

/* @root: nullable. */
static IoSnapshots *read_record(const xmlNode *root)
{
    IoSnapshots *snapshots = g_new0(IoSnapshots, 1);
    const xmlNode *record = find_record(root);
    g_autofree char *uuid = uuid_of(root);

    snapshots->list = g_ptr_array_new_with_free_func(snapshot_free);
    snapshots->leftovers = g_ptr_array_new_with_free_func(g_free);
    if (!io_xml_attr_is(record, "uuid", uuid))
        return snapshots;
    for (const xmlNode *node = io_xml_child(record, NULL); node; node = io_xml_next(node, NULL)) {
        if (io_xml_is(node, "snapshot") && io_xml_attr(node, "name"))
            read_snapshot(node, io_snapshots_add(snapshots, io_xml_attr(node, "name")));
        else if (io_xml_is(node, "leftover") && io_xml_attr(node, "file"))
            g_ptr_array_add(snapshots->leftovers, g_strdup(io_xml_attr(node, "file")));
    }
    return snapshots;
}

IoSnapshots *io_snapshots_read(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    return read_record(io_xml_root(doc));
}

/* ---- writing ---- */

/* @node: nullable. */
static void drop(xmlNode *node)
{
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

static void set(xmlNode *node, const char *name, const char *value)
{
    xmlSetProp(node, BAD_CAST name, BAD_CAST value);
}

/* On a line of its own, for 'hactl vm edit' and 'hactl vm diff'. @text: nullable. */
static xmlNode *add_line(xmlNode *parent, const char *indent, const char *name, const char *text)
{
    xmlNodeAddContent(parent, BAD_CAST indent);
    return xmlNewTextChild(parent, NULL, BAD_CAST name, BAD_CAST text);
}

static void write_firmware(xmlNode *node, const IoSnapshot *snapshot)
{
    gsize len = 0;
    const guchar *bytes = snapshot->firmware ? g_bytes_get_data(snapshot->firmware, &len) : NULL;
    g_autofree char *encoded = bytes ? g_base64_encode(bytes, len) : NULL;

    set(add_line(node, "\n        ", "firmware", encoded), "sha256", snapshot->firmware_hash);
}

static void write_snapshot(xmlNode *record, const IoSnapshot *snapshot)
{
    xmlNode *node = add_line(record, "\n      ", "snapshot", NULL);
    g_autofree char *created = g_strdup_printf("%" G_GINT64_FORMAT, snapshot->created_s);

    set(node, "name", snapshot->name);
    set(node, "created", created);
    set(node, "state", state_words[snapshot->state]);
    set(node, "running", snapshot->guest_unknown ? "unknown" : snapshot->running ? "yes" : "no");
    set(node, "frozen", snapshot->frozen ? "yes" : "no");
    if (snapshot->description)
        add_line(node, "\n        ", "description", snapshot->description);
    for (guint i = 0; i < snapshot->disks->len; i++) {
        const IoSnapshotDisk *disk = snapshot->disks->pdata[i];
        xmlNode *child = add_line(node, "\n        ", "disk", NULL);
        set(child, "target", disk->target);
        set(child, "image", disk->image);
        set(child, "overlay", disk->overlay);
    }
    if (snapshot->firmware_hash)
        write_firmware(node, snapshot);
    xmlNodeAddContent(node, BAD_CAST "\n      ");
}

static void write_record(xmlNode *root, const IoSnapshots *snapshots)
{
    xmlNode *metadata = io_xml_child(root, "metadata");
    g_autofree char *uuid = uuid_of(root);

    drop(find_record(root));
    if (snapshots->list->len == 0) {
        if (!io_xml_child(metadata, NULL))
            drop(metadata);
        return;
    }
    if (metadata == NULL)
        metadata = xmlNewChild(root, NULL, BAD_CAST "metadata", NULL);
    xmlNode *record = xmlNewChild(metadata, NULL, BAD_CAST "snapshots", NULL);
    xmlSetNs(record, xmlNewNs(record, BAD_CAST IO_SNAPSHOTS_URI, BAD_CAST "snap"));
    set(record, "uuid", uuid);
    for (guint i = 0; i < snapshots->list->len; i++)
        write_snapshot(record, snapshots->list->pdata[i]);
    for (guint i = 0; i < snapshots->leftovers->len; i++)
        set(add_line(record, "\n      ", "leftover", NULL), "file", snapshots->leftovers->pdata[i]);
    xmlNodeAddContent(record, BAD_CAST "\n    ");
}

char *io_snapshots_write(const char *xml, const IoSnapshots *snapshots)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    g_assert(doc != NULL);
    write_record(io_xml_root(doc), snapshots);
    return io_xml_dump(io_xml_root(doc));
}

/* The record in a domain that has nothing else. */
static char *write_alone(const IoSnapshots *snapshots)
{
    return io_snapshots_write("<domain><uuid>0</uuid></domain>", snapshots);
}

char *io_snapshots_summary(const char *xml)
{
    IoSnapshots *snapshots = io_snapshots_read(xml);

    for (guint i = 0; i < snapshots->list->len; i++)
        g_clear_pointer(&((IoSnapshot *)snapshots->list->pdata[i])->firmware, g_bytes_unref);
    char *summary = write_alone(snapshots);
    io_snapshots_free(snapshots);
    return summary;
}

char *io_snapshot_summary(const IoSnapshot *snapshot)
{
    g_autoptr(GPtrArray) list = g_ptr_array_new(), none = g_ptr_array_new();
    IoSnapshot bare = *snapshot;

    bare.firmware = NULL;
    g_ptr_array_add(list, &bare);
    return write_alone(&(IoSnapshots){list, none});
}

char *io_snapshots_set_genid(const char *xml, const char *id)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *genid = io_xml_child(io_xml_root(doc), "genid");

    if (genid)
        xmlNodeSetContent(genid, BAD_CAST id);
    return io_xml_dump(io_xml_root(doc));
}

/* ---- the disks ---- */

static xmlNode *find_disk(const xmlNode *root, const char *target)
{
    for (xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        if (io_xml_attr_is(io_xml_child(disk, "target"), "dev", target))
            return disk;
    return NULL;
}

char *io_snapshots_set_chain(const char *xml, const char *target, const char *const *paths, const char *format)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *above = find_disk(io_xml_root(doc), target);

    g_assert(io_xml_child(above, "source") != NULL);
    set(io_xml_child(above, "source"), "file", paths[0]);
    if (format && !io_xml_child(above, "driver"))
        xmlNewChild(above, NULL, BAD_CAST "driver", NULL);
    if (format)
        set(io_xml_child(above, "driver"), "type", format);
    drop(io_xml_child(above, "backingStore"));
    for (guint i = 1; paths[i]; i++) {
        above = xmlNewChild(above, NULL, BAD_CAST "backingStore", NULL);
        set(above, "type", "file");
        set(xmlNewChild(above, NULL, BAD_CAST "format", NULL), "type", "qcow2");
        set(xmlNewChild(above, NULL, BAD_CAST "source", NULL), "file", paths[i]);
    }
    return io_xml_dump(io_xml_root(doc));
}

/* An empty <backingStore/> would cut the chain off. */
static void describe_top(GString *tops, const char *target, const xmlNode *disk)
{
    const char *format = io_xml_attr(io_xml_child(disk, "driver"), "type");

    g_string_append_printf(tops, "%s %s", target, format ? format : "raw");
    for (const xmlNode *image = disk && io_definition_disk_is_own(disk) ? disk : NULL; image;
         image = io_xml_child(image, "backingStore")) {
        g_autofree char *volume = io_definition_rbd_path(io_xml_child(image, "source"));
        const char *file = volume ? volume : io_xml_attr(io_xml_child(image, "source"), "file");
        g_string_append_printf(tops, " %s", file ? file : "-");
    }
    g_string_append_c(tops, '\n');
}

static void describe(const xmlNode *root, const IoSnapshots *snapshots, HaNeeds *needs)
{
    g_autofree char *record = write_alone(snapshots);
    GString *tops = g_string_new(NULL);

    /* No disk can be removed from a VM with snapshots, so the newest includes the disks of all others. */
    const IoSnapshot *newest = snapshots->list->pdata[snapshots->list->len - 1];
    for (guint i = 0; i < newest->disks->len; i++) {
        const IoSnapshotDisk *disk = newest->disks->pdata[i];
        describe_top(tops, disk->target, find_disk(root, disk->target));
    }
    for (guint i = 0; !needs->snapshot_unfinished && i < snapshots->list->len; i++) {
        const IoSnapshot *one = snapshots->list->pdata[i];
        needs->snapshot_reverting = one->state == IO_SNAPSHOT_REVERTING;
        if (one->state != IO_SNAPSHOT_COMPLETE) /* the name goes into a command, and a manifest can hold any */
            needs->snapshot_unfinished =
                g_strcanon(g_strdup(one->name), G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-", '_');
    }
    needs->snapshots = g_compute_checksum_for_string(G_CHECKSUM_SHA256, record, -1);
    needs->snapshot_tops = g_string_free(tops, FALSE);
}

void io_snapshots_needs(const xmlNode *root, HaNeeds *needs)
{
    IoSnapshots *snapshots = find_record(root) ? read_record(root) : NULL;

    if (snapshots && snapshots->list->len > 0)
        describe(root, snapshots, needs);
    io_snapshots_free(snapshots);
}
