/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_history_file - the files of the event history: one line of JSON for each event (io_note_json.h), in the parts
 * 00000001.jsonl, 00000002.jsonl, ... of a directory. These calls may block.
 *
 * Lines are only appended, and each is self-contained: if a power loss or a fault damages one, the others remain
 * readable. The oldest part is deleted when the total size is too large, or when its last write is too old.
 */
#ifndef IO_HISTORY_FILE_H
#define IO_HISTORY_FILE_H

#include <glib.h>

#define IO_HISTORY_PARTS 8u /* a part takes so much of the whole */

typedef struct IoHistoryFile IoHistoryFile;

/* A line as it lies in a part. */
typedef struct {
    gint64 time_s;
    guint64 id;
    const char *line; /* borrowed from the part; not terminated */
    gsize len;
} IoHistoryLine;

/** io_history_file_new - @dir: copied; made when something is written. @age_s: so old a part may become. */
IoHistoryFile *io_history_file_new(const char *dir, guint64 bytes_max, gint64 age_s);
void io_history_file_free(IoHistoryFile *file);

/** io_history_file_mend - before anything else: take away what a power cut left of the last line. @told: char*, gets a
 * sentence for each part that is damaged or no events'. */
void io_history_file_mend(IoHistoryFile *file, GPtrArray *told);

/** io_history_file_add - @text: whole lines. Returns: TRUE when they are on the disk; FALSE with @error, and nothing of
 * them in the file. */
gboolean io_history_file_add(IoHistoryFile *file, const char *text, gsize len, GError **error);

/** io_history_file_read - Returns: (transfer full) GBytes of each part, oldest first; those that can't be read are left
 * out, and @told (nullable) names them. */
GPtrArray *io_history_file_read(const IoHistoryFile *file, GPtrArray *told);

/** io_history_file_lines - the events of a text. @lines: IoHistoryLine, appended. Returns: how many lines are none. */
guint io_history_file_lines(const char *text, gsize len, GArray *lines);

/** io_history_file_cut - have parts been taken away for the file's size or age? Then it begins with the oldest part. */
gboolean io_history_file_cut(const IoHistoryFile *file);

#endif
