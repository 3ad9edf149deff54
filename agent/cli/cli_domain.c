/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_domain.h"

#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_device.h"

#include <string.h>

static gboolean refuse(const char *what, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the VM's definition has %s, which must be changed together with the size; change both with 'hactl vm edit VM'", what);
    return FALSE;
}

static void set_number(xmlNode *node, guint64 value)
{
    g_autofree char *text = g_strdup_printf("%" G_GUINT64_FORMAT, value);
    xmlNodeSetContent(node, BAD_CAST text);
}

static gboolean set_memory(xmlNode *root, guint64 mem_mib, GError **error)
{
    static const char *const tags[] = {"memory", "currentMemory"};
    if (io_xml_path(root, "cpu", "numa", NULL))
        return refuse("<numa> cells", error);
    if (io_xml_child(root, "maxMemory"))
        return refuse("<maxMemory>", error);
    for (guint i = 0; i < G_N_ELEMENTS(tags); i++) {
        xmlNode *node = io_xml_child(root, tags[i]);
        if (!node)
            continue;
        xmlSetProp(node, BAD_CAST "unit", BAD_CAST "MiB");
        set_number(node, mem_mib);
    }
    return TRUE;
}

/* 0 when there is none, or it is not all numbers. */
static guint64 topology_product(const xmlNode *topology)
{
    static const char *const names[] = {"sockets", "dies", "clusters", "cores", "threads"};
    guint64 product = topology ? 1 : 0;
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autofree char *text = io_xml_copy_attr(topology, names[i]);
        if (text)
            product *= g_ascii_strtoull(text, NULL, 10);
    }
    return product;
}

static gboolean set_vcpus(xmlNode *root, guint32 vcpus, GError **error)
{
    const xmlNode *topology = io_xml_path(root, "cpu", "topology", NULL);
    if (topology && topology_product(topology) != vcpus)
        return refuse("a <topology> for a different number of vCPUs", error);
    if (io_xml_child(root, "vcpus"))
        return refuse("<vcpus>", error);
    xmlNode *node = io_xml_child(root, "vcpu");
    if (!node)
        node = xmlNewChild(root, NULL, BAD_CAST "vcpu", NULL);
    xmlUnsetProp(node, BAD_CAST "current");
    set_number(node, vcpus);
    return TRUE;
}

/* ---- text ---- */

/* Where a comment, a CDATA section or an instruction ends; @at itself for a tag. */
static const char *skip_special(const char *at)
{
    static const char *const pairs[][2] = {{"<!--", "-->"}, {"<![CDATA[", "]]>"}, {"<?", "?>"}};
    for (guint i = 0; i < G_N_ELEMENTS(pairs); i++) {
        const char *end = g_str_has_prefix(at, pairs[i][0]) ? strstr(at, pairs[i][1]) : NULL;
        if (end)
            return end + strlen(pairs[i][1]);
    }
    return at;
}

/* libvirt writes attributes in single quotes, libxml2 in double ones: a whole file would differ for one number. */
static void use_single_quotes(char *text)
{
    gboolean in_tag = FALSE;
    for (char *at = text; *at; at++) {
        if (!in_tag && *at == '<') {
            const char *behind = skip_special(at);
            in_tag = behind == at;
            at += behind == at ? 0 : behind - at - 1;
        } else if (in_tag && *at == '>') {
            in_tag = FALSE;
        } else if (in_tag && *at == '"') {
            char *end = strchr(at + 1, '"');
            if (!end)
                return;
            if (!memchr(at, '\'', (gsize)(end - at)))
                *at = *end = '\'';
            at = end;
        }
    }
}

GBytes *cli_domain_text(xmlNode *root)
{
    g_autofree char *dump = io_xml_dump(root);
    char *text = g_strconcat(dump, "\n", NULL);
    use_single_quotes(text);
    return g_bytes_new_take(text, strlen(text));
}

GBytes *cli_domain_plain(GBytes *xml)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, NULL);
    xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    return root ? cli_domain_text(root) : g_bytes_ref(xml);
}

GBytes *cli_domain_resize(GBytes *xml, guint64 mem_mib, guint32 vcpus, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, error);
    xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    if (!root || (mem_mib && !set_memory(root, mem_mib, error)) || (vcpus && !set_vcpus(root, vcpus, error)))
        return NULL;
    return cli_domain_text(root);
}

/* ---- its processor ---- */

/* What is no part of the model: how many of it there are, and where. */
static void keep_layout(xmlNode *from, xmlNode *to)
{
    static const char *const tags[] = {"topology", "numa", "cache", "maxphysaddr"};
    for (guint i = 0; from && i < G_N_ELEMENTS(tags); i++) {
        xmlNode *node = io_xml_child(from, tags[i]);
        if (!node)
            continue;
        xmlUnlinkNode(node);
        xmlAddChild(to, node);
    }
}

GBytes *cli_domain_set_cpu(GBytes *xml, const char *cpu, const char *virt, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, error);
    xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    g_autofree char *type = root ? io_xml_copy_attr(root, "type") : NULL;
    if (!root)
        return NULL;
    if (g_strcmp0(type, virt) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the VM's domain type is %s, but the hosts report their CPU models for %s; change the type or the <cpu> "
            "element with 'hactl vm edit VM'",
            type ? type : "not set", virt);
        return NULL;
    }
    g_autoptr(xmlDoc) given = io_xml_parse(cpu, -1, NULL);
    xmlNode *old = io_xml_child(root, "cpu"), *new = given ? xmlDocCopyNode(xmlDocGetRootElement(given), doc, 1) : NULL;
    if (!new) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "libvirt did not return a valid CPU model; check the output of 'virsh domcapabilities'");
        return NULL;
    }
    keep_layout(old, new);
    if (old) {
        xmlReplaceNode(old, new);
        xmlFreeNode(old);
    } else {
        xmlAddChild(root, new);
    }
    return cli_domain_text(root);
}
