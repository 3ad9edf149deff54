/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_note.h"

#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CONTENT_BYTES_MAX (256U << 10)

static char *path_of(const char *image, const char *word)
{
    g_autofree char *directory = g_path_get_dirname(image), *name = g_path_get_basename(image);
    return g_strdup_printf("%s/.%s.hactl-%s", directory, name, word);
}

static int open_directory(const char *image)
{
    g_autofree char *directory = g_path_get_dirname(image);
    return io_user_open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

void io_note_revalidate(const char *image)
{
    int fd = open_directory(image);
    if (fd >= 0)
        close(fd);
}

gboolean io_note_find(const char *image, const char *word, gint64 *ret_written_ns)
{
    g_autofree char *path = path_of(image, word);
    struct stat file;
    if (io_user_stat(path, &file) != 0)
        return FALSE;
    if (ret_written_ns)
        *ret_written_ns = (gint64)file.st_mtim.tv_sec * 1000000000 + file.st_mtim.tv_nsec;
    return TRUE;
}

char *io_note_read(const char *image, const char *word)
{
    g_autofree char *path = path_of(image, word);
    int fd = io_user_open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0)
        return NULL;
    g_autofree char *content = g_malloc(CONTENT_BYTES_MAX);
    gssize bytes = read(fd, content, CONTENT_BYTES_MAX);
    int code = errno;
    close(fd);
    errno = code;
    return bytes < 0 ? NULL : g_strndup(content, (gsize)bytes);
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

static int write_file(void *data)
{
    const Writing *writing = data;
    gsize len = strlen(writing->content);
    int fd = open(writing->path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
    if (fd < 0)
        return -1;
    errno = ENOSPC; /* of a short write */
    return sync_and_close(fd, write(fd, writing->content, len) == (gssize)len) ? 0 : -1;
}

gboolean io_note_write(const char *image, const char *word, const char *content)
{
    g_autofree char *path = path_of(image, word);
    return io_user_retry(write_file, &(Writing){path, content}) == 0 && sync_and_close(open_directory(image), TRUE);
}

gboolean io_note_rename(const char *image, const char *from, const char *to)
{
    g_autofree char *old_path = path_of(image, from), *new_path = path_of(image, to);
    return io_user_rename(old_path, new_path) == 0 && sync_and_close(open_directory(image), TRUE);
}

gboolean io_note_remove(const char *image, const char *word)
{
    g_autofree char *path = path_of(image, word);
    return io_user_unlink(path) == 0 || errno == ENOENT;
}

gboolean io_note_write_left(const char *image, const IoNoteLeft *note)
{
    g_autofree char *text =
        g_strdup_printf("%s\n%" G_GINT64_FORMAT "\n%s\n%s\n", note->uuid, note->modified_ns, note->format, note->to);
    return io_note_write(image, IO_NOTE_LEFT, text);
}

GStrv io_note_read_left(const char *image, const char *uuid, IoNoteLeft *ret_note)
{
    io_note_revalidate(image);
    g_autofree char *text = io_note_read(image, IO_NOTE_LEFT);
    g_auto(GStrv) lines = g_strsplit(text && g_utf8_validate(text, -1, NULL) ? text : "", "\n", -1);
    if (g_strv_length(lines) < 5 || uuid == NULL || g_ascii_strcasecmp(lines[0], uuid) != 0)
        return NULL;
    *ret_note = (IoNoteLeft){lines[0], g_ascii_strtoll(lines[1], NULL, 10), lines[2], lines[3]};
    return g_steal_pointer(&lines);
}
