/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_tar.h"

#include <gio/gio.h>
#include <string.h>

#define BLOCK_BYTES 512u

/* POSIX ustar. Numbers are octal text, and a name that fills its field has no terminator. */
typedef struct {
    char name[CLI_TAR_NAME_BYTES_MAX], mode[8], uid[8], gid[8], size[12], time[12], sum[8], type, link[100], magic[6],
        version[2], user[32], group[32], major[8], minor[8], dir[CLI_TAR_DIR_BYTES_MAX], unused[12];
} Header;
G_STATIC_ASSERT(sizeof(Header) == BLOCK_BYTES);

struct CliTar {
    GOutputStream *memory, *gzip;
    char *dir;
    gint64 time_s;
};

static const char zeros[2 * BLOCK_BYTES];

CliTar *cli_tar_new(const char *dir, gint64 time_s)
{
    g_autoptr(GZlibCompressor) compressor = g_zlib_compressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP, -1);
    CliTar *tar = g_new0(CliTar, 1);
    tar->memory = g_memory_output_stream_new_resizable();
    tar->gzip = g_converter_output_stream_new(tar->memory, G_CONVERTER(compressor));
    tar->dir = g_strdup(dir);
    tar->time_s = time_s;
    return tar;
}

static void put(CliTar *tar, const void *data, gsize len)
{
    gboolean written = g_output_stream_write_all(tar->gzip, data, len, NULL, NULL, NULL);
    g_assert(written); /* to memory */
}

void cli_tar_add(CliTar *tar, const char *name, const char *text)
{
    gsize len = strlen(text);
    Header header = {
        .mode = "0000600", .uid = "0000000", .gid = "0000000", .type = '0', .magic = "ustar", .version = {'0', '0'}};
    memcpy(header.name, name, MIN(strlen(name), sizeof header.name));
    memcpy(header.dir, tar->dir, MIN(strlen(tar->dir), sizeof header.dir));
    g_snprintf(header.size, sizeof header.size, "%011" G_GSIZE_MODIFIER "o", len);
    g_snprintf(header.time, sizeof header.time, "%011" G_GINT64_MODIFIER "o", (guint64)tar->time_s);
    memset(header.sum, ' ', sizeof header.sum);
    guint sum = 0;
    for (gsize i = 0; i < sizeof header; i++)
        sum += ((const guchar *)&header)[i];
    g_snprintf(header.sum, sizeof header.sum, "%07o", sum);
    put(tar, &header, sizeof header);
    put(tar, text, len);
    put(tar, zeros, (BLOCK_BYTES - len % BLOCK_BYTES) % BLOCK_BYTES);
}

GBytes *cli_tar_finish(CliTar *tar, gboolean last)
{
    if (last)
        put(tar, zeros, sizeof zeros);
    gboolean closed = g_output_stream_close(tar->gzip, NULL, NULL);
    g_assert(closed);
    GBytes *part = g_memory_output_stream_steal_as_bytes(G_MEMORY_OUTPUT_STREAM(tar->memory));
    g_object_unref(tar->gzip);
    g_object_unref(tar->memory);
    g_free(tar->dir);
    g_free(tar);
    return part;
}
