/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_overlay.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/io_user.h"

#define MARK ".snap-"
#define PATTERN "\\.snap-[0-9a-f]{8}\\.qcow2$"
#define STEM_BYTES_MAX 180U /* leaves room for the suffix, and for the names that dk_file.c derives */
#define CONTENT_BYTES_MAX (256U << 10)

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

static char *mark_path(const char *overlay, HaOverlayMark mark)
{
    static const char *const words[HA_OVERLAY_MARKS] = {"", "current", "merging", "outdated"};
    g_autofree char *directory = g_path_get_dirname(overlay), *name = g_path_get_basename(overlay);
    return g_strdup_printf("%s/.%s.hactl-%s", directory, name, words[mark]);
}

static int open_directory(const char *overlay)
{
    g_autofree char *directory = g_path_get_dirname(overlay);
    return io_user_open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

HaOverlayMark io_overlay_mark_of(const char *overlay, gint64 *ret_marked_ns)
{
    int fd = open_directory(overlay); /* makes an NFS client revalidate the names that it has cached */
    if (fd >= 0)
        close(fd);
    for (HaOverlayMark mark = HA_OVERLAY_OUTDATED; mark != HA_OVERLAY_UNMARKED; mark--) {
        g_autofree char *path = mark_path(overlay, mark);
        struct stat file;
        if (io_user_stat(path, &file) != 0)
            continue;
        if (ret_marked_ns)
            *ret_marked_ns = (gint64)file.st_mtim.tv_sec * 1000000000 + file.st_mtim.tv_nsec;
        return mark;
    }
    return HA_OVERLAY_UNMARKED;
}

/* @fd: may be -1. Keeps errno. */
static gboolean sync_and_close(int fd, gboolean ok)
{
    ok = ok && fd >= 0 && fsync(fd) == 0;
    int code = errno;
    if (fd >= 0)
        close(fd);
    errno = code;
    return ok;
}

typedef struct {
    const char *path, *content;
} Writing;

static int write_mark(void *data)
{
    const Writing *writing = data;
    gsize len = strlen(writing->content);
    int fd = open(writing->path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
    if (fd < 0)
        return -1;
    errno = ENOSPC; /* of a short write */
    return sync_and_close(fd, write(fd, writing->content, len) == (gssize)len) ? 0 : -1;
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
    g_autofree char *from = mark_path(overlay, old), *to = mark_path(overlay, mark);
    if (mark == HA_OVERLAY_UNMARKED)
        return old == mark || io_user_unlink(from) == 0 || errno == ENOENT || fail("remove", overlay, error);
    gboolean ok = old == HA_OVERLAY_UNMARKED || old == mark || io_user_rename(from, to) == 0;
    if (ok && (content || old == HA_OVERLAY_UNMARKED))
        ok = io_user_retry(write_mark, &(Writing){to, content ? content : ""}) == 0;
    return (ok && sync_and_close(open_directory(overlay), TRUE)) || fail("record", overlay, error);
}

char *io_overlay_content(const char *overlay, GError **error)
{
    HaOverlayMark mark = io_overlay_mark_of(overlay, NULL);
    if (mark == HA_OVERLAY_UNMARKED)
        return g_strdup("");
    g_autofree char *path = mark_path(overlay, mark), *content = g_malloc0(CONTENT_BYTES_MAX + 1);
    int fd = io_user_open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    gboolean ok = (fd >= 0 && read(fd, content, CONTENT_BYTES_MAX) >= 0) || fail("read", overlay, error);
    if (fd >= 0)
        close(fd);
    return ok ? g_strdup(content) : NULL;
}
