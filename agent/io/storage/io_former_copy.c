/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_former_copy.h"

#include "agent/image/io_former.h"
#include "agent/local/io_firmware.h"

#define FILE_NAME "former-disks"

GBytes *io_former_copy_pack(const char *list, char **ret_hash, GError **error)
{
    GVariant *file = g_variant_new("(s^ay)", FILE_NAME, list);
    g_autoptr(GVariant) files = g_variant_ref_sink(g_variant_new_array(NULL, &file, 1));

    return io_firmware_pack_files(files, ret_hash, error);
}

gboolean io_former_copy_unpack(const HaFirmware *copy, GError **error)
{
    g_autoptr(GVariant) files = io_firmware_files(copy, error);
    const char *name = NULL, *list = NULL;

    if (files == NULL)
        return FALSE;
    if (g_variant_n_children(files) == 1)
        g_variant_get_child(files, 0, "(&s^&ay)", &name, &list);
    return g_strcmp0(name, FILE_NAME) != 0 || io_former_write(copy->uuid, list, error);
}
