/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_device.h"

#include <string.h>

static gboolean has_variables(const xmlNode *os)
{
    const xmlNode *loader = io_xml_child(os, "loader");
    g_autofree char *firmware = io_xml_copy_attr(os, "firmware");
    g_autofree char *type = io_xml_copy_attr(loader, "type");
    g_autofree char *stateless = io_xml_copy_attr(loader, "stateless");

    return (g_strcmp0(firmware, "efi") == 0 || g_strcmp0(type, "pflash") == 0) && g_strcmp0(stateless, "yes") != 0;
}

/* libvirt's name for it (qemu_firmware.c): the file has the format of the firmware where it is given none of its own.
 */
static const char *extension(const xmlNode *os)
{
    const xmlNode *nvram = io_xml_child(os, "nvram"), *loader = io_xml_child(os, "loader");
    g_autofree char *own = io_xml_copy_attr(nvram, "format");
    g_autofree char *loaders = io_xml_copy_attr(loader, "format");
    g_autofree char *code = io_xml_copy_content(loader);
    g_autofree char *template = io_xml_copy_attr(nvram, "template");
    const char *format = own ? own : loaders;

    if (format ? strcmp(format, "qcow2") == 0 : code && g_str_has_suffix(code, ".qcow2"))
        return "qcow2";
    return template && g_str_has_suffix(template, ".raw") ? "raw" : "fd";
}

char *io_definition_nvram_path(const xmlNode *root)
{
    const xmlNode *os = io_xml_child(root, "os"), *nvram = io_xml_child(os, "nvram");
    g_autofree char *type = io_xml_copy_attr(nvram, "type");
    g_autofree char *path = io_xml_copy_content(nvram);
    g_autofree char *file = io_xml_copy_attr(io_xml_child(nvram, "source"), "file");
    g_autofree char *name = io_xml_copy_content(io_xml_child(root, "name"));

    if (!has_variables(os) || (type && strcmp(type, "file") != 0))
        return NULL;
    if (file && *file)
        return g_steal_pointer(&file);
    if (path && *path)
        return g_steal_pointer(&path);
    return name ? g_strdup_printf(IO_DEFINITION_NVRAM_DIR "/%s_VARS.%s", name, extension(os)) : NULL;
}

/* A place of the admin's own choosing is the admin's to share. */
static char *tpm_directory(const xmlNode *tpm, const char *uuid)
{
    const xmlNode *backend = io_xml_child(tpm, "backend");
    g_autofree char *type = io_xml_copy_attr(backend, "type");
    g_autofree char *kept = io_xml_copy_attr(backend, "persistent_state");

    if (g_strcmp0(type, "emulator") != 0 || g_strcmp0(kept, "no") == 0 || io_xml_child(backend, "source"))
        return NULL;
    return g_build_filename(IO_DEFINITION_TPM_DIR, uuid, NULL);
}

void io_definition_firmware(const xmlNode *root, IoDefinitionShared is_shared, HaNeeds *needs)
{
    g_autofree char *nvram = io_definition_nvram_path(root);
    const xmlNode *tpm = io_xml_path(root, "devices", "tpm", NULL);
    g_autofree char *dir = tpm ? tpm_directory(tpm, needs->uuid) : NULL;
    const xmlNode *own = io_xml_path(root, "os", "nvram", NULL);
    g_autofree char *text = io_xml_copy_content(own), *file = io_xml_copy_attr(io_xml_child(own, "source"), "file");

    needs->nvram_named = (text && *text) || file;

    if (nvram && g_path_is_absolute(nvram) && !is_shared(nvram))
        needs->nvram = g_steal_pointer(&nvram);
    if (dir && !is_shared(dir))
        needs->tpm = g_steal_pointer(&dir);
}
