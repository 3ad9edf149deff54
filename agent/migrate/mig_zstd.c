/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_zstd.h"

#include <time.h>
#include <zstd.h>

#define SAMPLE_BYTES ((gsize)512 << 10) /* as much as QEMU compresses at once */
#define LEVEL 1                         /* QEMU's default */
#define ROUNDS 2                        /* the first one also faults the pages in */

static double cpu_s(void)
{
    struct timespec now = {0};

    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Machine code is among the slowest data to compress, so the figure errs on the safe side. */
guint mig_zstd_mibps(void)
{
    g_autoptr(GMappedFile) program = g_mapped_file_new("/proc/self/exe", FALSE, NULL);
    gsize size = program ? MIN(g_mapped_file_get_length(program), SAMPLE_BYTES) : 0, room = ZSTD_compressBound(size);
    g_autofree char *out = g_malloc(room);
    double took_s = 0;

    for (guint i = 0; size && i < ROUNDS; i++) {
        double begun_s = cpu_s();
        if (ZSTD_isError(ZSTD_compress(out, room, g_mapped_file_get_contents(program), size, LEVEL)))
            return 0;
        took_s = cpu_s() - begun_s;
    }
    return took_s > 0 ? (guint)MIN((double)size / (1 << 20) / took_s, G_MAXUINT16) : 0;
}
