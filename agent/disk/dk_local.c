/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_local.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/core/storage/ha_disk_host.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_copy.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_definition_store.h"
#include "agent/image/io_local_images.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

/* The resource agent's (ra_carry_mark.h). The note that a copy on another host is still to be deleted leaves no doubt.
 */
static GPtrArray *notes_of(const char *vm)
{
    g_autofree char *id = ha_vm_name_id(vm), *prefix = g_strconcat(id, ":", NULL);
    g_autoptr(GDir) open = g_dir_open(ST_CARRIED, 0, NULL);
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open))
        if (g_str_has_prefix(name, prefix) && !strstr(name, ":stays:"))
            g_ptr_array_add(paths, g_build_filename(ST_CARRIED, name, NULL));
    return paths;
}

char *dk_local_against(const char *vm, const char *record, const char *self, const char *path)
{
    g_autoptr(GPtrArray) notes = notes_of(vm);
    g_autofree char *node = ha_disk_host_node(record), *typed = ha_vm_name_typed(vm);

    if (io_local_images_is_other(record, self, path))
        return g_strdup_printf("the current image %s is on %s; run the command there", path, node);
    if (notes->len == 0)
        return NULL;
    return g_strdup_printf("a storage migration was interrupted, so %s on this host may be outdated or incomplete; "
                           "start the VM first, or choose the image with 'hactl storage claim %s'",
        path, typed);
}

char *dk_local_record(const char *self, const char *xml, char **ret_missing)
{
    g_autoptr(GPtrArray) disks = g_ptr_array_new_with_free_func(g_free);
    const char *missing = NULL;

    g_free(io_definition_disks_of(xml, disks));
    char *record = io_local_images_record(self, disks, &missing);
    if (ret_missing)
        *ret_missing = g_strdup(missing);
    return record;
}

gboolean dk_local_has_moves(const char *vm)
{
    g_autoptr(GPtrArray) notes = notes_of(vm);

    return notes->len > 0;
}

gboolean dk_local_forget_moves(const char *vm, GError **error)
{
    g_autoptr(GPtrArray) notes = notes_of(vm);

    for (guint i = 0; i < notes->len; i++) {
        if (g_unlink(notes->pdata[i]) == 0)
            continue;
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s cannot be removed: %s",
            (const char *)notes->pdata[i], g_strerror(errno));
        return FALSE;
    }
    return TRUE;
}
