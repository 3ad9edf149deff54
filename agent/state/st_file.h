/* SPDX-License-Identifier: GPL-2.0-or-later */
/* st_file - the files through which hactld, the resource agent, libvirt's hook and hactl talk to each other. */
#ifndef ST_FILE_H
#define ST_FILE_H

#include <glib.h>

#define ST_RUN "/run/hactl"     /* lost at a reboot */
#define ST_LIB "/var/lib/hactl" /* kept */

/* Each row declares an absolute path, such as ST_PLACES. */
#define ROW(path, ...) extern const char path[];
#include "agent/state/st_file_rows.h"
#undef ROW

/** st_file_below - Returns: (transfer full) @path, a row that begins with ST_RUN, with @run_dir in place of that. */
char *st_file_below(const char *run_dir, const char *path);

/** st_file_of - Returns: (transfer full) the file of @vm in @directory. It is named by the VM's id (ha_vm_name.h). */
char *st_file_of(const char *directory, const char *vm);

/** st_file_read - Returns: (transfer full) the file's text; NULL if it cannot be read. */
char *st_file_read(const char *path);

/** st_file_write - replace a file atomically. Only root can read it. Returns: FALSE and @error. */
gboolean st_file_write(const char *path, const char *text, GError **error);

/**
 * st_file_text, st_file_update - read a file, or write it if @text differs, for the one process that writes it.
 * @cache: NULL at first; holds the file's text from then on, and the caller frees it. A missing file counts as empty.
 *
 * Returns: the text, borrowed from @cache; FALSE and @error if the write failed, so that the next call tries again.
 */
const char *st_file_text(const char *path, char **cache);
gboolean st_file_update(const char *path, char **cache, const char *text, GError **error);

#endif
