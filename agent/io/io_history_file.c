/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_history_file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SUFFIX ".jsonl"
#define HEAD_ID "{\"id\":"
#define HEAD_TIME ",\"time_s\":"

struct IoHistoryFile {
    char *dir;
    guint64 bytes_max;
    gint64 age_s;
};

IoHistoryFile *io_history_file_new(const char *dir, guint64 bytes_max, gint64 age_s)
{
    IoHistoryFile *file = g_new0(IoHistoryFile, 1);
    file->dir = g_strdup(dir);
    file->bytes_max = bytes_max;
    file->age_s = age_s;
    return file;
}

void io_history_file_free(IoHistoryFile *file)
{
    g_free(file->dir);
    g_free(file);
}

/* ---- parts ---- */

static char *path_of(const IoHistoryFile *file, guint part)
{
    g_autofree char *name = g_strdup_printf("%08u" SUFFIX, part);
    return g_build_filename(file->dir, name, NULL);
}

static gint by_number(gconstpointer a, gconstpointer b)
{
    guint x = *(const guint *)a, y = *(const guint *)b;
    return (x > y) - (x < y);
}

static GArray *parts_of(const IoHistoryFile *file)
{
    GArray *parts = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GDir) dir = g_dir_open(file->dir, 0, NULL);
    const char *name;
    while (dir && (name = g_dir_read_name(dir))) {
        char *end = NULL;
        guint64 number = g_ascii_strtoull(name, &end, 10);
        if (end == name + 8 && strcmp(end, SUFFIX) == 0 && number > 0) {
            guint part = (guint)number;
            g_array_append_val(parts, part);
        }
    }
    g_array_sort(parts, by_number);
    return parts;
}

gboolean io_history_file_cut(const IoHistoryFile *file)
{
    g_autoptr(GArray) parts = parts_of(file);
    return parts->len && g_array_index(parts, guint, 0) > 1;
}

/* How old a part is, is reckoned from the last one that is full: a host's clock may be years ahead when it boots. */
static void trim(const IoHistoryFile *file)
{
    g_autoptr(GArray) parts = parts_of(file);
    gint64 full_s = 0;
    guint64 bytes = 0;
    for (guint i = parts->len; i-- > 0;) {
        g_autofree char *path = path_of(file, g_array_index(parts, guint, i));
        struct stat found;
        if (stat(path, &found) != 0)
            continue;
        bytes += (guint64)found.st_size;
        if (i + 2 == parts->len)
            full_s = found.st_mtime;
        if (i + 1 < parts->len && (bytes > file->bytes_max || found.st_mtime < full_s - file->age_s))
            unlink(path); /* one that stays is tried again */
    }
}

/* ---- lines ---- */

/* The file's own lines begin with id and time: no more of most of them is ever looked at. */
static gboolean read_head(const char *line, gsize len, IoHistoryLine *ret_line)
{
    char head[80];
    char *end = NULL;
    memcpy(head, line, MIN(len, sizeof head - 1));
    head[MIN(len, sizeof head - 1)] = '\0';
    if (len < 2 || line[len - 1] != '}' || memchr(line, '\0', len) || !g_str_has_prefix(head, HEAD_ID))
        return FALSE;
    guint64 id = g_ascii_strtoull(head + strlen(HEAD_ID), &end, 10);
    if (!g_str_has_prefix(end, HEAD_TIME))
        return FALSE;
    const char *time = end + strlen(HEAD_TIME);
    gint64 time_s = g_ascii_strtoll(time, &end, 10);
    if (end == time || (*end != ',' && *end != '}'))
        return FALSE;
    *ret_line = (IoHistoryLine){time_s, id, line, len};
    return TRUE;
}

guint io_history_file_lines(const char *text, gsize len, GArray *lines)
{
    guint damaged = 0;
    for (const char *at = text, *stop = text + len; at < stop;) {
        const char *end = memchr(at, '\n', (gsize)(stop - at));
        gsize length = (gsize)((end ? end : stop) - at);
        IoHistoryLine line;
        if (length && read_head(at, length, &line))
            g_array_append_val(lines, line);
        else
            damaged += length > 0;
        at += length + 1;
    }
    return damaged;
}

static GBytes *read_part(const char *path, GPtrArray *told)
{
    g_autoptr(GError) error = NULL;
    char *text = NULL;
    gsize len = 0;
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        g_set_error(&error, G_IO_ERROR, G_IO_ERROR_NOT_REGULAR_FILE, "%s is not a regular file; remove it", path);
    else if (g_file_get_contents(path, &text, &len, &error))
        return g_bytes_new_take(text, len);
    if (told)
        g_ptr_array_add(told, g_strdup_printf("cannot load part of the event history: %s", error->message));
    return NULL;
}

GPtrArray *io_history_file_read(const IoHistoryFile *file, GPtrArray *told)
{
    GPtrArray *texts = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
    g_autoptr(GArray) parts = parts_of(file);
    for (guint i = 0; i < parts->len; i++) {
        g_autofree char *path = path_of(file, g_array_index(parts, guint, i));
        GBytes *text = read_part(path, told);
        if (text)
            g_ptr_array_add(texts, text);
    }
    return texts;
}

/* ---- after a power cut ---- */

static void mend_part(const char *path, gboolean last, GPtrArray *told)
{
    gsize len = 0;
    g_autoptr(GBytes) bytes = read_part(path, NULL); /* who reads it next says why it can't be */
    const char *text = bytes ? g_bytes_get_data(bytes, &len) : NULL;
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(IoHistoryLine));
    if (!len)
        return;
    guint damaged = io_history_file_lines(text, len, lines);
    const char *end = memrchr(text, '\n', len);
    gsize whole = end ? (gsize)(end - text) + 1 : 0;
    const IoHistoryLine *newest = lines->len ? &g_array_index(lines, IoHistoryLine, lines->len - 1) : NULL;
    gboolean torn = whole < len && newest && newest->line < text + whole;
    if (!lines->len) {
        g_ptr_array_add(told, g_strdup_printf("%s contains no events and is ignored; remove it", path));
    } else if (last && torn && truncate(path, (off_t)whole) == 0) {
        g_ptr_array_add(told, g_strdup_printf("the last line of %s was incomplete and has been removed", path));
        damaged--;
    }
    if (lines->len && damaged)
        g_ptr_array_add(told, g_strdup_printf("%u line%s of %s cannot be read and %s skipped; readable lines: %u",
                                  damaged, damaged == 1 ? "" : "s", path, damaged == 1 ? "is" : "are", lines->len));
}

void io_history_file_mend(IoHistoryFile *file, GPtrArray *told)
{
    g_autoptr(GArray) parts = parts_of(file);
    for (guint i = 0; i < parts->len; i++) {
        g_autofree char *path = path_of(file, g_array_index(parts, guint, i));
        mend_part(path, i + 1 == parts->len, told);
    }
}

/* ---- writing ---- */

static gboolean failed(GError **error, const char *path)
{
    int code = errno;
    g_set_error(error, G_IO_ERROR, (gint)g_io_error_from_errno(code), "cannot write %s: %s", path, g_strerror(code));
    return FALSE;
}

static gboolean write_all(int fd, const char *text, gsize len)
{
    while (len) {
        ssize_t written = write(fd, text, len);
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return FALSE;
        text += written;
        len -= (gsize)written;
    }
    return TRUE;
}

/* The last byte is looked at, since the last line may lack its end, or the part hold something else. */
static gboolean ends_a_line(int fd, off_t size)
{
    char last = 0;
    return size == 0 || (pread(fd, &last, 1, size - 1) == 1 && last == '\n');
}

static gboolean add_to(int fd, off_t size, const char *text, gsize len)
{
    if ((ends_a_line(fd, size) || write_all(fd, "\n", 1)) && write_all(fd, text, len) && fdatasync(fd) == 0)
        return TRUE;
    int code = errno;
    if (ftruncate(fd, size) != 0)
        g_debug("cannot remove an incomplete line: %s", g_strerror(errno)); /* it is passed over */
    errno = code;
    return FALSE;
}

static void sync_dir(const char *path)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        fsync(fd);
        close(fd);
    }
}

static guint part_for(const IoHistoryFile *file, gsize len)
{
    g_autoptr(GArray) parts = parts_of(file);
    guint last = parts->len ? g_array_index(parts, guint, parts->len - 1) : 1;
    g_autofree char *path = path_of(file, last);
    struct stat found;
    if (stat(path, &found) != 0)
        return last;
    gboolean takes = S_ISREG(found.st_mode) && (guint64)found.st_size + len <= file->bytes_max / IO_HISTORY_PARTS;
    return takes || !found.st_size ? last : last + 1;
}

gboolean io_history_file_add(IoHistoryFile *file, const char *text, gsize len, GError **error)
{
    if (g_mkdir_with_parents(file->dir, 0700) != 0)
        return failed(error, file->dir);
    g_autofree char *path = path_of(file, part_for(file, len));
    gboolean fresh = access(path, F_OK) != 0;
    int fd = open(path, O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    struct stat found;
    if (fd < 0)
        return failed(error, path);
    gboolean ok = fstat(fd, &found) == 0 && add_to(fd, found.st_size, text, len);
    if (!ok)
        failed(error, path);
    close(fd);
    if (ok && fresh) {
        sync_dir(file->dir);
        trim(file);
    }
    return ok;
}
