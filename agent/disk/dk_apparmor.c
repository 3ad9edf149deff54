/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_apparmor.h"

#include "agent/definition/io_mount.h"

gboolean dk_apparmor_undeny(const char *directory, const char *uuid, const char *image, GError **error)
{
    g_autofree char *path = g_strdup_printf("%s/libvirt-%s.files", directory, uuid), *text = NULL;
    if (!g_file_test(path, G_FILE_TEST_EXISTS))
        return TRUE;
    if (!g_file_get_contents(path, &text, NULL, error))
        return FALSE;
    g_autofree char *real = io_mount_resolve(image), *rule = g_strdup_printf("  deny \"%s\" w,\n", real ? real : image);
    g_autoptr(GString) rules = g_string_new(text);
    return g_string_replace(rules, rule, "", 0) == 0 ||
           g_file_set_contents_full(path, rules->str, (gssize)rules->len, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}
