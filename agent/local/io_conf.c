/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_conf.h"

#include <inttypes.h>
#include <sys/stat.h>

HaConf *io_conf_read(const char *path)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *data = NULL;
    gsize len = 0;
    if (g_file_get_contents(path, &data, &len, &error))
        return ha_conf_parse(data, len);
    HaConf *conf = ha_conf_parse(NULL, 0);
    /* a link that leads nowhere was meant to be a file */
    if (!g_error_matches(error, G_FILE_ERROR, G_FILE_ERROR_NOENT) || g_file_test(path, G_FILE_TEST_IS_SYMLINK))
        ha_conf_complain(conf, 0, g_strdup_printf("%s; all settings use their defaults", error->message),
            g_strdup_printf("check the file with 'ls -l %s'", path));
    return conf;
}

char *io_conf_stamp(const char *path)
{
    struct stat status;
    if (stat(path, &status) != 0)
        return g_strdup("none");
    return g_strdup_printf("%ju %jd %jd.%09ld", (uintmax_t)status.st_ino, (intmax_t)status.st_size,
        (intmax_t)status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
}
