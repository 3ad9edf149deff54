/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files that a definition names outside its disks. QEMU opens them on every host that starts the VM or takes it. */
#include "agent/definition/io_definition_device.h"

#include <string.h>

static void add(HaNeeds *needs, const char *path)
{
    if (path && g_path_is_absolute(path))
        g_ptr_array_add(needs->storage, g_strconcat(HA_NEEDS_FILE, path, NULL));
}

/* Ignition's file, as Fedora CoreOS and Flatcar take it. */
static void read_sysinfo(HaNeeds *needs, const xmlNode *sysinfo)
{
    for (const xmlNode *entry = sysinfo->children; entry; entry = entry->next) {
        g_autofree char *path = io_xml_is(entry, "entry") ? io_xml_copy_attr(entry, "file") : NULL;
        add(needs, path);
    }
}

static void read_tables(HaNeeds *needs, const xmlNode *os)
{
    const xmlNode *acpi = io_xml_child(os, "acpi");

    for (const xmlNode *table = acpi ? acpi->children : NULL; table; table = table->next) {
        g_autofree char *path = io_xml_is(table, "table") ? io_xml_copy_content(table) : NULL;
        add(needs, path);
    }
}

static void read_roms(HaNeeds *needs, const xmlNode *devices)
{
    for (const xmlNode *device = devices ? devices->children : NULL; device; device = device->next) {
        g_autofree char *path = io_xml_copy_attr(io_xml_child(device, "rom"), "file");
        add(needs, path);
    }
}

/* "name=opt/com.coreos/config,file=/srv/web1.ign": QEMU doubles a comma that belongs to a value. */
static void read_options(HaNeeds *needs, const char *text)
{
    static const char *const keys[] = {"file=", "filename=", "romfile=", "path="};
    g_auto(GStrv) halves = g_strsplit(text, ",,", -1);
    g_autofree char *marked = g_strjoinv("\1", halves);
    g_auto(GStrv) options = g_strsplit(marked, ",", -1);

    for (guint i = 0; options[i]; i++)
        for (gsize k = 0; k < G_N_ELEMENTS(keys); k++)
            if (g_str_has_prefix(options[i], keys[k]))
                add(needs, g_strdelimit(options[i], "\1", ',') + strlen(keys[k]));
}

/* What QEMU writes to, or makes itself, is none that a host has to have: logs, sockets. */
static gboolean is_read(const char *option)
{
    static const char *const others[] = {"-chardev", "-serial", "-monitor", "-qmp", "-mon", "-D", "-pidfile", "-object",
        "-netdev", "-incoming", "-trace", NULL};

    return option == NULL || !g_strv_contains(others, option);
}

static void read_arguments(HaNeeds *needs, const xmlNode *commandline)
{
    static const char *const plain[] = {
        "-kernel", "-initrd", "-dtb", "-bios", "-option-rom", "-pflash", "-readconfig", NULL};
    g_autofree char *option = NULL;

    for (const xmlNode *arg = commandline->children; arg; arg = arg->next) {
        if (!io_xml_is(arg, "arg"))
            continue;
        char *value = io_xml_copy_attr(arg, "value");
        if (value && option && g_strv_contains(plain, option))
            add(needs, value);
        else if (value && is_read(option))
            read_options(needs, value);
        g_free(option);
        option = value;
    }
}

void io_definition_files(const xmlNode *root, HaNeeds *needs)
{
    read_tables(needs, io_xml_child(root, "os"));
    read_roms(needs, io_xml_child(root, "devices"));
    for (const xmlNode *node = root->children; node; node = node->next) {
        if (io_xml_is(node, "sysinfo"))
            read_sysinfo(needs, node);
        else if (io_xml_is(node, "commandline"))
            read_arguments(needs, node);
    }
}
