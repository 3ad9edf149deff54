/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_former.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <glib/gstdio.h>

enum { NAME, MODIFIED_NS, FORMAT, TO, TO_XML, FIELDS };

static char *escaped(const char *field)
{
    return g_uri_escape_string(field, "/:,", TRUE);
}

char *io_former_entry(const char *name, const IoNoteLeft *note)
{
    if (note == NULL)
        return escaped(name);
    g_autofree char *from = escaped(name), *format = escaped(note->format), *to = escaped(note->to);
    g_autofree char *to_xml = escaped(note->to_xml ? note->to_xml : "");
    return g_strdup_printf("%s %" G_GINT64_FORMAT " %s %s %s", from, note->modified_ns, format, to, to_xml);
}

/* Returns: (transfer full) no field at all if @entry is malformed. */
static GStrv fields_of(const char *entry)
{
    g_auto(GStrv) fields = g_strsplit(entry, " ", -1);

    for (char **field = fields; *field; field++) {
        char *plain = g_uri_unescape_string(*field, NULL);
        if (plain == NULL)
            return g_new0(char *, 1);
        g_free(*field);
        *field = plain;
    }
    return g_steal_pointer(&fields);
}

static void apply_entry(GPtrArray *kept, const char *entry)
{
    g_auto(GStrv) fields = fields_of(entry);

    for (guint i = kept->len; fields[NAME] && i-- > 0;) {
        g_auto(GStrv) other = fields_of(kept->pdata[i]);
        if (ha_disk_same(other[NAME], fields[NAME]))
            g_ptr_array_remove_index(kept, i);
    }
    if (g_strv_length(fields) == FIELDS)
        g_ptr_array_add(kept, (char *)entry);
    if (kept->len > IO_FORMER_ENTRIES_MAX)
        g_ptr_array_remove_index(kept, 0);
}

char *io_former_apply(const char *list, const char *const *entries)
{
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);
    g_autoptr(GPtrArray) kept = g_ptr_array_new();

    for (char **line = lines; *line; line++)
        apply_entry(kept, *line);
    for (; *entries; entries++)
        apply_entry(kept, *entries);
    g_ptr_array_add(kept, NULL);
    return g_strjoinv("\n", (char **)kept->pdata);
}

GStrv io_former_find(const char *list, const char *name, IoNoteLeft *ret_note)
{
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = fields_of(*line);
        if (g_strv_length(fields) != FIELDS || !ha_disk_same(fields[NAME], name))
            continue;
        *ret_note = (IoNoteLeft){NULL, g_ascii_strtoll(fields[MODIFIED_NS], NULL, 10), fields[FORMAT], fields[TO],
            *fields[TO_XML] ? fields[TO_XML] : NULL};
        return g_steal_pointer(&fields);
    }
    return NULL;
}

gboolean io_former_has(const char *uuid, const char *name)
{
    IoNoteLeft note;
    g_autofree char *list = io_former_read(uuid);
    g_auto(GStrv) found = io_former_find(list, name, &note);

    return found != NULL;
}

/* ---- this host's copy ---- */

char *io_former_key(const char *uuid)
{
    g_autofree char *lower = g_ascii_strdown(uuid, -1), *text = g_strconcat("former disks of ", lower, NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);

    return g_strdup_printf("%.8s-%.4s-%.4s-%.4s-%.12s", sum, sum + 8, sum + 12, sum + 16, sum + 20);
}

static const char *directory(void)
{
    const char *of_test = g_getenv("HACTL_FORMER_DISKS_DIR");

    return of_test ? of_test : ST_FORMER_DISKS;
}

char *io_former_read(const char *uuid)
{
    g_autofree char *key = uuid ? io_former_key(uuid) : NULL;
    g_autofree char *path = key ? g_build_filename(directory(), key, NULL) : NULL;
    char *list = NULL;

    return path && g_file_get_contents(path, &list, NULL, NULL) ? list : g_strdup("");
}

gboolean io_former_write(const char *key, const char *list, GError **error)
{
    g_autofree char *path = g_build_filename(directory(), key, NULL);

    if (*list ? g_mkdir_with_parents(directory(), 0700) != 0 : g_unlink(path) != 0 && errno != ENOENT) {
        g_set_error(
            error, G_FILE_ERROR, (gint)g_file_error_from_errno(errno), "cannot update %s: %s", path, g_strerror(errno));
        return FALSE;
    }
    return !*list || g_file_set_contents_full(
                         path, list, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}
