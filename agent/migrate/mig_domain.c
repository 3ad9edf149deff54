/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_domain.h"

#include "agent/base/io_xml.h"
#include "agent/migrate/mig_error.h"

#include <string.h>

/* libvirt accepts a uuid with or without dashes and writes it with; so do we. */
static char *canonical_uuid(const char *text)
{
    g_autoptr(GString) hex = g_string_new(NULL);

    for (const char *c = text; *c; c++) {
        if (g_ascii_isxdigit(*c))
            g_string_append_c(hex, g_ascii_tolower(*c));
        else if (*c != '-' && !g_ascii_isspace(*c))
            return NULL;
    }
    if (hex->len != 32)
        return NULL;
    return g_strdup_printf(
        "%.8s-%.4s-%.4s-%.4s-%.12s", hex->str, hex->str + 8, hex->str + 12, hex->str + 16, hex->str + 20);
}

static void disk_free(gpointer data)
{
    MigDisk *disk = data;

    g_free(disk->target);
    g_free(disk->file);
    g_free(disk->format);
    g_free(disk);
}

static MigDisk *disk_from(xmlNode *node)
{
    g_autofree char *device = io_xml_copy_attr(node, "device");
    MigDisk *disk = g_new0(MigDisk, 1);

    disk->target = io_xml_copy_attr(io_xml_child(node, "target"), "dev");
    disk->file = io_xml_copy_attr(io_xml_child(node, "source"), "file");
    disk->format = io_xml_copy_attr(io_xml_child(node, "driver"), "type");
    if (disk->format == NULL)
        disk->format = g_strdup("raw");
    disk->based = io_xml_child(io_xml_child(node, "backingStore"), NULL) != NULL;
    disk->secret = io_xml_child(node, "encryption") || io_xml_child(io_xml_child(node, "source"), "encryption");
    disk->writable = !io_xml_child(node, "readonly") && !io_xml_child(node, "shareable") && g_strcmp0(device, "cdrom") != 0;
    return disk;
}

/* libvirt takes off a device with a <teaming> partner, and migrates VMs with USB devices. */
static gboolean stays(xmlNode *hostdev)
{
    g_autofree char *type = io_xml_copy_attr(hostdev, "type");

    return !io_xml_child(hostdev, "teaming") && g_strcmp0(type, "usb") != 0;
}

static void read_devices(MigDomain *domain, const xmlNode *devices)
{
    for (xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        if (io_xml_is(node, "disk"))
            g_ptr_array_add(domain->disks, disk_from(node));
        else if (io_xml_is(node, "hostdev") && stays(node))
            domain->host_devices++;
    }
}

static char *read_cpu(xmlNode *cpu)
{
    g_autofree char *mode = io_xml_copy_attr(cpu, "mode");
    g_autofree char *check = io_xml_copy_attr(cpu, "check");

    if (cpu == NULL || g_strcmp0(mode, "host-passthrough") == 0 || g_strcmp0(mode, "maximum") == 0)
        return NULL;
    if (g_strcmp0(check, "none") == 0) /* libvirt's default model: no host may really have it, and QEMU runs it */
        return NULL;

    return io_xml_dump(cpu);
}

static gboolean read_identity(MigDomain *domain, xmlNode *root, GError **error)
{
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(root, "uuid"));

    domain->name = io_xml_copy_content(io_xml_child(root, "name"));
    if (domain->name == NULL || *domain->name == '\0') {
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML, "the domain XML has no <name>");
        return FALSE;
    }
    if (uuid && !(domain->uuid = canonical_uuid(uuid))) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML, "the domain XML has a malformed <uuid>");
        return FALSE;
    }
    return TRUE;
}

static xmlDoc *read_document(const char *xml, gsize len, GError **error)
{
    if (len == 0 || len > MIG_DOMAIN_XML_MAX_BYTES) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML,
            "the domain XML has %" G_GSIZE_FORMAT " bytes; 1 to %u are accepted", len, MIG_DOMAIN_XML_MAX_BYTES);
        return NULL;
    }

    g_autoptr(xmlDoc) doc = io_xml_parse(xml, (gssize)len, NULL);
    if (doc == NULL) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML, "the domain XML is not well-formed");
        return NULL;
    }
    if (xmlGetIntSubset(doc) != NULL) { /* no entities, hence nothing to expand */
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML, "the domain XML has a document type declaration; remove it");
        return NULL;
    }
    xmlNode *root = xmlDocGetRootElement(doc);
    if (root == NULL || !io_xml_is(root, "domain")) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_XML, "the XML is not a libvirt <domain>");
        return NULL;
    }
    return g_steal_pointer(&doc);
}

/* libvirt gives KiB, whatever the definition was written with. */
static guint64 read_memory(xmlNode *root)
{
    g_autofree char *text = io_xml_copy_content(io_xml_child(root, "memory"));

    return text ? g_ascii_strtoull(text, NULL, 10) * 1024 : 0;
}

MigDomain *mig_domain_parse(const char *xml, gsize len, GError **error)
{
    g_autoptr(xmlDoc) doc = read_document(xml, len, error);
    if (doc == NULL)
        return NULL;

    xmlNode *root = xmlDocGetRootElement(doc);
    xmlNode *type = io_xml_child(io_xml_child(root, "os"), "type");
    g_autoptr(MigDomain) domain = g_new0(MigDomain, 1);

    domain->disks = g_ptr_array_new_with_free_func(disk_free);
    if (!read_identity(domain, root, error))
        return NULL;
    domain->virt_type = io_xml_copy_attr(root, "type");
    domain->arch = io_xml_copy_attr(type, "arch");
    domain->machine = io_xml_copy_attr(type, "machine");
    domain->mem_bytes = read_memory(root);
    domain->locks_memory = io_xml_child(io_xml_child(root, "memtune"), "hard_limit") != NULL;
    domain->cpu_xml = read_cpu(io_xml_child(root, "cpu"));
    read_devices(domain, io_xml_child(root, "devices"));
    return g_steal_pointer(&domain);
}

void mig_domain_free(MigDomain *domain)
{
    g_free(domain->name);
    g_free(domain->uuid);
    g_free(domain->virt_type);
    g_free(domain->arch);
    g_free(domain->machine);
    g_free(domain->cpu_xml);
    g_ptr_array_unref(domain->disks);
    g_free(domain);
}

char *mig_domain_blocker(const MigDomain *domain, gboolean (*is_local)(const char *path))
{
    if (domain->host_devices > 0)
        return g_strdup_printf("the VM has %u passthrough host device%s, which cannot be migrated", domain->host_devices,
            domain->host_devices == 1 ? "" : "s");

    for (guint i = 0; i < domain->disks->len; i++) {
        const MigDisk *disk = g_ptr_array_index(domain->disks, i);

        if (disk->writable && disk->file && is_local(disk->file))
            return g_strdup_printf("disk %s (%s) is on a local file system; move it to shared storage",
                disk->target ? disk->target : "?", disk->file);
    }
    return NULL;
}

static void flatten(xmlNode *disk)
{
    xmlNode *chain = io_xml_child(disk, "backingStore"), *source = io_xml_child(disk, "source");

    if (chain) {
        xmlUnlinkNode(chain);
        xmlFreeNode(chain);
    }
    if (source) /* its place, by libvirt's schema; without one libvirt reads the image's header */
        xmlAddNextSibling(source, xmlNewNode(NULL, BAD_CAST "backingStore"));
}

char *mig_domain_flat(const char *xml, const GPtrArray *disks)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *root = doc ? io_xml_root(doc) : NULL;

    for (xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk")) {
        const char *target = io_xml_attr(io_xml_child(disk, "target"), "dev");
        if (target && g_ptr_array_find_with_equal_func((GPtrArray *)disks, target, g_str_equal, NULL))
            flatten(disk);
    }
    return root ? io_xml_dump(root) : NULL;
}
