/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_device_pci.h"

#include <string.h>

#define CLASS_SHIFT 16U
#define CLASS_STORAGE 1U
#define CLASS_NETWORK 2U
#define CLASS_BRIDGE 6U

static char *path_of(const char *root, const char *address, const char *file)
{
    return g_strconcat(root, "/sys/bus/pci/devices/", address, "/", file, NULL);
}

static gboolean exists(const char *root, const char *address, const char *file)
{
    g_autofree char *path = path_of(root, address, file);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

/* The file has "0x10de". */
static gboolean read_number(const char *root, const char *address, const char *file, guint64 *ret_number)
{
    g_autofree char *path = path_of(root, address, file), *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) && g_str_has_prefix(text, "0x") &&
           g_ascii_string_to_unsigned(g_strchomp(text) + 2, 16, 0, G_MAXUINT32, ret_number, NULL);
}

char *io_device_pci_id(const char *root, const char *address)
{
    guint64 vendor = 0, device = 0;
    if (!read_number(root, address, "vendor", &vendor) || !read_number(root, address, "device", &device))
        return NULL;
    return g_strdup_printf("%04x:%04x", (guint)vendor, (guint)device);
}

gboolean io_device_pci_is_hosts(const char *root, const char *address)
{
    g_autofree char *path = path_of(root, address, "driver"), *link = g_file_read_link(path, NULL);
    g_autofree char *driver = link ? g_path_get_basename(link) : NULL;
    guint64 class = 0;
    if (!driver || strstr(driver, "vfio") || g_str_equal(driver, "pci-stub") ||
        exists(root, address, "physfn") /* a virtual function of SR-IOV */ ||
        !read_number(root, address, "class", &class))
        return FALSE;
    class >>= CLASS_SHIFT;
    return class == CLASS_STORAGE || class == CLASS_NETWORK || class == CLASS_BRIDGE;
}

char *io_device_pci_objection(const char *root, const char *address, const char *ids)
{
    g_autofree char *id = io_device_pci_id(root, address);
    g_auto(GStrv) accepted = g_strsplit(ids, ",", -1);
    if (!exists(root, address, "") || (id && g_strv_contains((const char *const *)accepted, id)))
        return NULL;
    g_autofree char *wanted = g_strjoinv(" or ", accepted);
    return g_strdup_printf("the PCI device at %s is %s, but the VM needs %s", address, id ? id : "unknown", wanted);
}
