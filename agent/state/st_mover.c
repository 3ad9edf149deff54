/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/st_mover.h"

#include "agent/state/st_file.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <unistd.h>

enum { VM, ID, TO, PHASE, WRITTEN, LINES };

void st_mover_clear(StMover *mover)
{
    g_free(mover->vm);
    g_free(mover->to);
    g_free(mover->reason);
    *mover = (StMover){0};
}

static StMover read_path(const char *path)
{
    g_autofree char *text = st_file_read(path);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);
    const char *reason = NULL;

    if (g_strv_length(lines) <= LINES)
        return (StMover){0};
    HaMarkPhase phase = ha_mark_phase_parse(lines[PHASE], &reason);
    return (StMover){g_strdup(lines[VM]), g_ascii_strtoll(lines[ID], NULL, 10), g_strdup(lines[TO]), phase,
        g_strdup(reason), g_ascii_strtoll(lines[WRITTEN], NULL, 10)};
}

StMover st_mover_read(const char *directory, const char *vm)
{
    g_autofree char *path = st_file_of(directory, vm);

    return read_path(path);
}

GArray *st_mover_list(const char *directory)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(StMover));
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);

    g_array_set_clear_func(all, (GDestroyNotify)st_mover_clear);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *path = g_build_filename(directory, name, NULL);
        StMover mover = read_path(path);
        g_autofree char *own = mover.vm ? st_file_of(directory, mover.vm) : NULL;
        if (g_strcmp0(path, own) == 0) /* not the temporary file of a write */
            g_array_append_val(all, mover);
        else
            st_mover_clear(&mover);
    }
    return all;
}

gboolean st_mover_write(const char *directory, const StMover *mover, GError **error)
{
    g_autofree char *path = st_file_of(directory, mover->vm),
                    *phase = ha_mark_phase_format(mover->phase, mover->reason);
    g_autofree char *text = g_strdup_printf("%s\n%" G_GINT64_FORMAT "\n%s\n%s\n%" G_GINT64_FORMAT "\n", mover->vm,
        mover->id, mover->to, g_strdelimit(phase, "\n\r\t", ' '), g_get_monotonic_time() / 1000);

    g_mkdir_with_parents(directory, 0700);
    return st_file_write(path, text, error);
}

void st_mover_remove(const char *directory, const char *vm)
{
    g_autofree char *path = st_file_of(directory, vm);

    g_unlink(path);
}

static int open_lock(const char *directory, const char *vm, int flags)
{
    g_autofree char *locks = g_build_filename(directory, ".locks", NULL), *path = st_file_of(locks, vm);

    if (flags & O_CREAT)
        g_mkdir_with_parents(locks, 0700);
    return open(path, flags | O_RDWR | O_CLOEXEC, 0600);
}

int st_mover_lock(const char *directory, const char *vm)
{
    int fd = open_lock(directory, vm, O_CREAT);

    if (fd < 0 || fcntl(fd, F_SETLK, &(struct flock){.l_type = F_WRLCK}) == 0)
        return fd;
    close(fd);
    return -1;
}

pid_t st_mover_pid(const char *directory, const char *vm)
{
    struct flock lock = {.l_type = F_WRLCK};
    int fd = open_lock(directory, vm, 0);

    if (fd < 0)
        return 0;
    gboolean locked = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    close(fd);
    return locked ? MAX(lock.l_pid, 0) : 0;
}
