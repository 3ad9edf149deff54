/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_v2v_tar - the members of an OVA, and where they are in it, so that qemu-img can read a disk without unpacking it.
 */
#ifndef CLI_V2V_TAR_H
#define CLI_V2V_TAR_H

#include <glib.h>

#define CLI_V2V_TAR_BLOCK 512U

typedef struct {
    char *name; /* without a leading "./" */
    guint64 offset, bytes;
} CliV2vMember;

/**
 * cli_v2v_tar_list - read the headers of an uncompressed ustar, GNU or pax archive.
 * Returns: (transfer full) CliV2vMember*, its regular files; NULL with CLI_EXIT_REFUSED if it is compressed, damaged or
 * truncated.
 */
GPtrArray *cli_v2v_tar_list(int fd, guint64 file_bytes, GError **error);

/** cli_v2v_tar_read - Returns: (transfer full) the member's content; NULL with an error. @member: must fit in memory.
 */
GBytes *cli_v2v_tar_read(int fd, const CliV2vMember *member, GError **error);

#endif
