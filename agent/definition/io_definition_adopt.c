/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_adopt.h"

#include "agent/definition/io_definition_device.h"

#include <string.h>

#define DOMAIN_END "</domain>"
#define SPLITS_MAX 8 /* the end tag may also stand in comments and metadata */

static xmlDoc *parse(GBytes *xml)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    return len ? io_definition_document(text, len, NULL) : NULL;
}

static GBytes *text_of(xmlDoc *doc)
{
    char *text = io_xml_dump(io_xml_root(doc));
    return g_bytes_new_take(text, strlen(text));
}

static xmlNode *first_disk(const xmlNode *root)
{
    return io_xml_path(root, "devices", "disk", NULL);
}

/* Inserts @node after @sibling, on a line of its own if that has one. */
static void add_after(xmlNode *sibling, xmlNode *node)
{
    xmlAddNextSibling(sibling, node);
    if (sibling->prev && xmlIsBlankNode(sibling->prev))
        xmlAddNextSibling(sibling, xmlDocCopyNode(sibling->prev, sibling->doc, 1));
}

/* ---- two definitions ---- */

static gboolean split(GBytes *xml, xmlDoc **ret_first, xmlDoc **ret_second)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len), *rest = text;
    for (guint i = 0; len && i < SPLITS_MAX; i++) {
        rest = g_strstr_len(rest, (gssize)len - (rest - text), DOMAIN_END);
        if (!rest)
            return FALSE;
        rest += strlen(DOMAIN_END);
        while (rest < text + len && g_ascii_isspace(*rest))
            rest++;
        gsize used = (gsize)(rest - text);
        g_autoptr(xmlDoc) second = used < len ? io_definition_document(rest, len - used, NULL) : NULL;
        g_autoptr(xmlDoc) first = second ? io_definition_document(text, used, NULL) : NULL;
        if (first) {
            *ret_first = g_steal_pointer(&first);
            *ret_second = g_steal_pointer(&second);
            return TRUE;
        }
    }
    return FALSE;
}

static gboolean have_same(const xmlNode *a, const xmlNode *b, const char *tag)
{
    g_autofree char *of_a = io_xml_copy_content(io_xml_child(a, tag));
    g_autofree char *of_b = io_xml_copy_content(io_xml_child(b, tag));
    return g_strcmp0(of_a, of_b) == 0;
}

static xmlNode *find_twin(const xmlNode *root, const xmlNode *disk)
{
    const char *target = io_xml_attr(io_xml_child(disk, "target"), "dev");
    for (xmlNode *twin = first_disk(root); target && twin; twin = io_xml_next(twin, "disk"))
        if (io_xml_attr_is(io_xml_child(twin, "target"), "dev", target))
            return twin;
    return NULL;
}

/* virt-install deletes the kernel of --location and the images of --cloud-init and --unattended when it exits. */
static gboolean needs_temporary_file(const xmlNode *install, const xmlNode *later)
{
    for (const xmlNode *disk = first_disk(install); disk; disk = io_xml_next(disk, "disk")) {
        const char *file = io_xml_attr(io_xml_child(disk, "source"), "file");
        const char *slash = file ? strrchr(file, '/') : NULL;
        if (!find_twin(later, disk) || (slash && g_str_has_prefix(slash, "/virtinst-")))
            return TRUE;
    }
    return io_xml_path(install, "os", "kernel", NULL) && !io_xml_path(later, "os", "kernel", NULL);
}

static void insert_media(const xmlNode *install, xmlNode *later)
{
    for (xmlNode *disk = first_disk(install); disk; disk = io_xml_next(disk, "disk")) {
        xmlNode *twin = find_twin(later, disk);
        if (io_xml_child(twin, "source") || !io_xml_child(disk, "source"))
            continue;
        xmlReplaceNode(twin, xmlDocCopyNode(disk, later->doc, 1));
        xmlFreeNode(twin);
    }
}

static void append_boot_devices(const xmlNode *install, xmlNode *later)
{
    xmlNode *os = io_xml_child(later, "os"), *last = io_xml_child(os, "boot");
    while (last && io_xml_next(last, "boot"))
        last = io_xml_next(last, "boot");
    for (xmlNode *boot = io_xml_path(install, "os", "boot", NULL); last && boot; boot = io_xml_next(boot, "boot")) {
        const char *device = io_xml_attr(boot, "dev");
        if (!device || io_xml_find(os, "boot", "dev", device))
            continue;
        xmlNode *copy = xmlDocCopyNode(boot, later->doc, 1);
        add_after(last, copy);
        last = copy;
    }
}

GBytes *io_definition_single(GBytes *xml, GError **error)
{
    g_autoptr(xmlDoc) first = NULL, second = NULL;
    if (!split(xml, &first, &second))
        return g_bytes_ref(xml);
    xmlNode *install = io_xml_root(first), *later = io_xml_root(second);
    if (!have_same(install, later, "name") || !have_same(install, later, "uuid")) {
        g_set_error(error, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_CONTENT,
            "the file defines two VMs with different names or UUIDs; put each definition into a file of its own");
        return NULL;
    }
    if (needs_temporary_file(install, later)) {
        g_set_error(error, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_CONTENT,
            "the first of the two definitions in the file boots with a temporary file of virt-install (--location, "
            "--cloud-init or --unattended), which no longer exists; use 'hactl vm create', or let virt-install finish "
            "the installation and then run 'hactl vm add --from-libvirt NAME'");
        return NULL;
    }
    insert_media(install, later);
    append_boot_devices(install, later);
    return text_of(second);
}

/* ---- the UUID ---- */

/* To libvirt an empty element is none. */
static char *uuid_of(const xmlDoc *doc)
{
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    return uuid && *uuid ? g_steal_pointer(&uuid) : NULL;
}

char *io_definition_uuid(GBytes *xml)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    return uuid_of(doc);
}

gboolean io_definition_lacks_uuid(GBytes *xml, char **ret_name)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    g_autofree char *uuid = uuid_of(doc), *name = io_xml_copy_content(io_xml_child(io_xml_root(doc), "name"));
    if (uuid || !name)
        return FALSE;
    *ret_name = g_steal_pointer(&name);
    return TRUE;
}

GBytes *io_definition_put_uuid(GBytes *xml, const char *uuid)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    g_autofree char *old = uuid_of(doc);
    xmlNode *name = io_xml_child(io_xml_root(doc), "name"), *node = io_xml_child(io_xml_root(doc), "uuid");
    if (old || !name)
        return g_bytes_ref(xml);
    if (!node) {
        node = xmlNewDocNode(doc, NULL, BAD_CAST "uuid", NULL);
        add_after(name, node);
    }
    xmlNodeSetContent(node, NULL);
    xmlNodeAddContent(node, BAD_CAST uuid);
    return text_of(doc);
}

/* ---- the console ---- */

GBytes *io_definition_without_window(GBytes *xml)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    xmlNode *window = io_xml_find(io_xml_child(io_xml_root(doc), "devices"), "graphics", "type", "sdl");
    if (!window || window->properties->next) /* one that names its display was written on purpose */
        return g_bytes_ref(xml);
    xmlSetProp(window, BAD_CAST "type", BAD_CAST "vnc");
    xmlSetProp(window, BAD_CAST "autoport", BAD_CAST "yes");
    return text_of(doc);
}

/* ---- volumes ---- */

static gboolean is_volume(const xmlNode *disk)
{
    return io_xml_attr_is(disk, "type", "volume") && io_xml_child(disk, "source");
}

gboolean io_definition_has_volumes(GBytes *xml)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    for (const xmlNode *disk = first_disk(io_xml_root(doc)); disk; disk = io_xml_next(disk, "disk"))
        if (is_volume(disk))
            return TRUE;
    return FALSE;
}

/* A path without a format is raw. The pool's guess cannot replace that: a guest can write any header to a raw disk. */
static gboolean is_format_clear(const xmlNode *disk, const IoDefinitionVolume *volume)
{
    static const char *const raw[] = {"raw", "iso", "none", "unknown", NULL};
    return io_xml_attr(io_xml_child(disk, "driver"), "type") || volume->block || !volume->format ||
           g_strv_contains(raw, volume->format);
}

static gboolean resolve(xmlNode *disk, IoDefinitionLookup lookup, gpointer data, GError **error)
{
    xmlNode *source = io_xml_child(disk, "source");
    const char *pool = io_xml_attr(source, "pool"), *name = io_xml_attr(source, "volume");
    IoDefinitionVolume volume = {0};
    if (!pool || !name)
        return io_definition_refuse(source, error, "a disk of type volume names no pool or no volume; add both");
    if (io_xml_attr_is(source, "mode", "direct"))
        return io_definition_refuse(source, error,
            "QEMU accesses the volume %s directly (mode='direct'), so it has no path; use a disk of type network",
            name);
    if (!lookup(pool, name, &volume, data, error))
        return FALSE;
    g_autofree char *path = volume.path, *format = volume.format;
    if (!is_format_clear(disk, &volume))
        return io_definition_refuse(disk, error,
            "the volume %s looks like a %s image, but the disk does not state its format; add <driver name='qemu' "
            "type='%s'/> if that is right",
            name, format, format);
    xmlSetProp(disk, BAD_CAST "type", BAD_CAST(volume.block ? "block" : "file"));
    xmlSetProp(source, BAD_CAST(volume.block ? "dev" : "file"), BAD_CAST path);
    xmlUnsetProp(source, BAD_CAST "pool");
    xmlUnsetProp(source, BAD_CAST "volume");
    xmlUnsetProp(source, BAD_CAST "mode");
    return TRUE;
}

GBytes *io_definition_resolve_volumes(GBytes *xml, IoDefinitionLookup lookup, gpointer data, GError **error)
{
    if (!io_definition_has_volumes(xml))
        return g_bytes_ref(xml);
    g_autoptr(xmlDoc) doc = parse(xml);
    for (xmlNode *disk = first_disk(io_xml_root(doc)); disk; disk = io_xml_next(disk, "disk"))
        if (is_volume(disk) && !resolve(disk, lookup, data, error))
            return NULL;
    return text_of(doc);
}
