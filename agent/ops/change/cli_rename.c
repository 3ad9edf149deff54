/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/change/cli_rename.h"

#include "agent/cli/cli_domain.h"
#include "agent/definition/io_definition_device.h"

#include <string.h>

static void set_text(xmlNode *node, const char *text)
{
    xmlNodeSetContent(node, NULL);
    xmlNodeAddContent(node, BAD_CAST text);
}

static void name_variables(xmlNode *root, gboolean qcow2)
{
    xmlNode *os = io_xml_child(root, "os"), *nvram = io_xml_child(os, "nvram");
    g_autofree char *path = io_definition_nvram_path(root), *named = io_xml_copy_content(nvram);
    if (!path || (named && *named) || io_xml_child(nvram, "source"))
        return;
    if (!nvram)
        nvram = xmlNewChild(os, NULL, BAD_CAST "nvram", NULL);
    g_autoptr(GString) file = g_string_new(path);
    if (qcow2 && g_str_has_suffix(path, ".fd")) {
        g_string_append(g_string_truncate(file, file->len - strlen(".fd")), ".qcow2");
        xmlSetProp(nvram, BAD_CAST "format", BAD_CAST "qcow2");
    }
    set_text(nvram, file->str);
}

GBytes *cli_rename_definition(const char *xml, const char *name, gboolean qcow2_variables, char **ret_nvram)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *root = io_xml_root(doc);
    g_assert(io_xml_child(root, "name"));
    name_variables(root, qcow2_variables);
    set_text(io_xml_child(root, "name"), name);
    *ret_nvram = io_definition_nvram_path(root);
    return cli_domain_text(root);
}
