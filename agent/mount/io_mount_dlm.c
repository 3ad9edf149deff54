/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_mount_dlm.h"

#include <glob.h>
#include <string.h>

#define LIBRARY "libstonithd.so."

gboolean io_mount_uses_dlm(const char *type, const char *options)
{
    return (g_strcmp0(type, "gfs2") == 0 && !strstr(options, ",lockproto=lock_nolock,")) ||
           (g_strcmp0(type, "ocfs2") == 0 && strstr(options, ",cluster_stack=pcmk,"));
}

static gboolean is_installed(const char *root, const char *library)
{
    g_autofree char *pattern = g_strdup_printf("%s/usr/{,local/}lib{,64,/*-linux-*}/%s", root, library);
    glob_t found = {};
    gboolean exists = FALSE;
    if (glob(pattern, GLOB_BRACE, NULL, &found) == 0)
        for (gsize i = 0; i < found.gl_pathc; i++)
            exists |= g_file_test(found.gl_pathv[i], G_FILE_TEST_IS_REGULAR);
    globfree(&found);
    return exists;
}

gboolean io_mount_dlm_is_broken(const char *root)
{
    g_autofree char *helper = g_strconcat(root, "/usr/sbin/dlm_stonith", NULL), *program = NULL;
    gsize len = 0;
    if (!g_file_get_contents(helper, &program, &len, NULL))
        return FALSE;
    const char *library = memmem(program, len, LIBRARY, strlen(LIBRARY));
    return library && !is_installed(root, library);
}
