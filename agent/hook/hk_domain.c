/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/hook/hk_domain.h"

#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_disk.h"

#include <string.h>

HkDomain *hk_domain_read(const char *name, const char *xml)
{
    HkDomain *domain = g_new0(HkDomain, 1);
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(root, "uuid"));

    domain->name = g_strdup(name);
    domain->uuid = uuid ? g_ascii_strdown(uuid, -1) : NULL;
    domain->disks = g_ptr_array_new_with_free_func(g_free);
    if (root)
        io_definition_disks_own(root, domain->disks);
    domain->growing = g_ptr_array_new_with_free_func(g_free);
    io_definition_disks_growing(root, domain->growing);
    return domain;
}

void hk_domain_free(HkDomain *domain)
{
    if (domain == NULL)
        return;
    g_free(domain->name);
    g_free(domain->uuid);
    g_ptr_array_unref(domain->disks);
    g_ptr_array_unref(domain->growing);
    g_free(domain);
}
