/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_v2v_disk - is a disk that is to be imported complete, and does it consist of its own files only? */
#ifndef CLI_V2V_DISK_H
#define CLI_V2V_DISK_H

#include "agent/ops/v2v/cli_v2v_guest.h"

typedef struct {
    const char *path;      /* absolute: its file, or the archive */
    guint64 offset, bytes; /* within that */
    const char *address;   /* for qemu-img */
    gboolean exported;     /* an OVF lists it, so it must be a single file */
} CliV2vDiskAt;

/** cli_v2v_disk_examine - check it, and set its sizes unless it is compressed with gzip.
 * @ret_format: nullable; (transfer full). Returns: FALSE with "WHY; REMEDY". */
gboolean cli_v2v_disk_examine(CliV2vDisk *disk, const CliV2vDiskAt *at, char **ret_format, GError **error);

/** cli_v2v_disk_is_within - after all symbolic links, is @path a regular file below @directory, and not hidden? */
gboolean cli_v2v_disk_is_within(const char *directory, const char *path);

#endif
