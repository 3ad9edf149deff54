/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_owner.h"

#include "agent/definition/io_definition_disk.h"
#include "agent/mount/io_mount.h"
#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"

gboolean io_definition_owner_is_dynamic(void)
{
    g_autofree char *conf = NULL;

    return !g_file_get_contents(io_user_conf(), &conf, NULL, NULL) ||
           !g_regex_match_simple("^[ \\t]*dynamic_ownership[ \\t]*=[ \\t]*0", conf, G_REGEX_MULTILINE, 0);
}

static xmlNode *dac_label(const xmlNode *parent)
{
    return io_xml_find(parent, "seclabel", "model", "dac");
}

static gboolean is_default(const xmlNode *root)
{
    const xmlNode *label = dac_label(root);

    return !label || (io_xml_attr_is(label, "type", "dynamic") && !io_xml_attr_is(label, "relabel", "no"));
}

gboolean io_definition_owner_is_default(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    return doc && is_default(io_xml_root(doc));
}

static gboolean label_disk(const xmlNode *disk, IoOwnerChoice choose, gpointer data)
{
    xmlNode *source = io_xml_child(disk, "source");
    const char *file = io_xml_attr(source, "file");

    if (!file || !g_path_is_absolute(file) || !io_definition_disk_is_own(disk) || dac_label(source) ||
        !choose(disk, data))
        return FALSE;
    xmlNode *label = xmlNewChild(source, NULL, BAD_CAST "seclabel", NULL);
    xmlSetProp(label, BAD_CAST "model", BAD_CAST "dac");
    xmlSetProp(label, BAD_CAST "relabel", BAD_CAST "no");
    return TRUE;
}

char *io_definition_owner_label(const char *xml, IoOwnerChoice choose, gpointer data)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *root = doc ? io_xml_root(doc) : NULL;

    if (!root || !is_default(root))
        return NULL;
    gboolean changed = io_xml_is(root, "disk") && label_disk(root, choose, data);
    for (const xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        changed |= label_disk(disk, choose, data);
    return changed ? io_xml_dump(root) : NULL;
}

gboolean io_definition_owner_is_shared(const xmlNode *disk, gpointer unused G_GNUC_UNUSED)
{
    return io_mount_is_shared(io_xml_attr(io_xml_child(disk, "source"), "file"));
}

gboolean io_definition_owner_has_label(const xmlNode *source)
{
    return io_xml_attr_is(dac_label(source), "relabel", "no");
}

void io_definition_owner_unlabel(xmlNode *source)
{
    xmlNode *label = io_definition_owner_has_label(source) ? dac_label(source) : NULL;

    if (!label)
        return;
    xmlUnlinkNode(label);
    xmlFreeNode(label);
}
