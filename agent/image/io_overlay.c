/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_overlay.h"

#include "agent/image/io_note.h"

#include <errno.h>
#include <string.h>

#define MARK ".snap-"
#define PATTERN "\\.snap-[0-9a-f]{8}\\.qcow2$"
#define STEM_BYTES_MAX 180U /* leaves room for the suffix, and for the names that dk_file.c derives */

gboolean io_overlay_is(const char *path)
{
    return g_regex_match_simple(PATTERN, path, G_REGEX_DOLLAR_ENDONLY | G_REGEX_RAW, 0);
}

static char *stem_of(const char *image)
{
    char *stem = g_path_get_basename(image);
    if (io_overlay_is(stem))
        *g_strrstr(stem, MARK) = '\0';
    else if (g_str_has_suffix(stem, ".qcow2"))
        *strrchr(stem, '.') = '\0';
    if (strlen(stem) > STEM_BYTES_MAX)
        *g_utf8_prev_char(stem + STEM_BYTES_MAX + 1) = '\0';
    return stem;
}

char *io_overlay_name(const char *image, guint32 id)
{
    g_autofree char *stem = stem_of(image);
    return g_strdup_printf("%s" MARK "%08x.qcow2", stem, id);
}

gboolean io_overlay_is_for(const char *name, const char *image)
{
    const char *mark = g_strrstr(name, MARK);
    g_autofree char *base = mark ? g_path_get_basename(image) : NULL;
    if (!mark || strncmp(name, base, (gsize)(mark - name)) != 0 || !io_overlay_is(name))
        return FALSE;
    g_autofree char *stem = stem_of(image);
    return strlen(stem) == (gsize)(mark - name);
}

/* ---- marks ---- */

static const char *const words[HA_OVERLAY_MARKS] = {"", "current", "merging", "outdated"};

HaOverlayMark io_overlay_mark_of(const char *overlay, gint64 *ret_marked_ns)
{
    HaOverlayMark mark = HA_OVERLAY_OUTDATED;
    io_note_revalidate(overlay);
    while (mark != HA_OVERLAY_UNMARKED && !io_note_find(overlay, words[mark], ret_marked_ns))
        mark--;
    return mark;
}

static gboolean fail(const char *what, const char *overlay, GError **error)
{
    g_set_error(error, G_FILE_ERROR, (gint)g_file_error_from_errno(errno), "cannot %s the state of the overlay %s: %s",
        what, overlay, g_strerror(errno));
    return FALSE;
}

gboolean io_overlay_mark(const char *overlay, HaOverlayMark mark, const char *content, GError **error)
{
    HaOverlayMark old = io_overlay_mark_of(overlay, NULL);
    if (mark == HA_OVERLAY_UNMARKED)
        return old == mark || io_note_remove(overlay, words[old]) || fail("remove", overlay, error);
    gboolean ok = old == HA_OVERLAY_UNMARKED || old == mark || io_note_rename(overlay, words[old], words[mark]);
    if (ok && (content || old == HA_OVERLAY_UNMARKED))
        ok = io_note_write(overlay, words[mark], content ? content : "");
    return ok || fail("record", overlay, error);
}

char *io_overlay_content(const char *overlay, GError **error)
{
    HaOverlayMark mark = io_overlay_mark_of(overlay, NULL);
    char *content = mark == HA_OVERLAY_UNMARKED ? g_strdup("") : io_note_read(overlay, words[mark]);
    if (content == NULL)
        fail("read", overlay, error);
    return content;
}
