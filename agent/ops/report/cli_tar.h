/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_tar - a .tar.gz file, built in memory from parts. Pure.
 *
 * Each part is a gzip member with the entries of one directory. The concatenation of parts is a valid archive, so a
 * host's part is never unpacked on another host, and no file is written before its secrets are removed.
 */
#ifndef CLI_TAR_H
#define CLI_TAR_H

#include <glib.h>

#define CLI_TAR_NAME_BYTES_MAX 100u
#define CLI_TAR_DIR_BYTES_MAX 155u

typedef struct CliTar CliTar;

/** cli_tar_new - begin a part. @dir: relative; cut to CLI_TAR_DIR_BYTES_MAX. @time_s: of its files. */
CliTar *cli_tar_new(const char *dir, gint64 time_s);

/** cli_tar_add - a file with mode 0600. @name: relative to the part's directory; cut to CLI_TAR_NAME_BYTES_MAX. */
void cli_tar_add(CliTar *tar, const char *name, const char *text);

/** cli_tar_finish - frees @tar. @last: this part ends the archive. Returns: (transfer full) the part. */
GBytes *cli_tar_finish(CliTar *tar, gboolean last);

#endif
