/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/st_hold.h"

#include "agent/core/storage/ha_vm_hold.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

/* Returns: (transfer full) the VM and the text; NULL while the file is being written. */
static char **read_lines(const char *path)
{
    g_autofree char *text = st_file_read(path);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);
    return g_strv_length(lines) == 3 && *lines[0] ? g_steal_pointer(&lines) : NULL;
}

int st_hold_take(const char *directory, const char *vm, const char *text, GError **error)
{
    g_autofree char *path = st_file_of(directory, vm), *content = g_strdup_printf("%s\n%s\n", vm, text);
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    int fd = g_mkdir_with_parents(directory, 0700) == 0 ? open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (fd >= 0 && fcntl(fd, F_OFD_SETLK, &lock) == 0 && ftruncate(fd, 0) == 0 &&
        write(fd, content, strlen(content)) == (gssize)strlen(content))
        return fd;
    int cause = errno;
    if (fd >= 0)
        close(fd);
    g_auto(GStrv) lines = read_lines(path);
    if (cause == EAGAIN)
        g_set_error_literal(error, G_FILE_ERROR, G_FILE_ERROR_AGAIN, lines ? lines[1] : "?");
    else
        g_set_error(
            error, G_FILE_ERROR, g_file_error_from_errno(cause), "cannot write %s: %s", path, g_strerror(cause));
    return -1;
}

gboolean st_hold_is_locked(const char *path)
{
    struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return FALSE;
    gboolean locked = fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    close(fd);
    return locked;
}

void st_hold_add_facts(const char *directory, GPtrArray *facts)
{
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *path = g_build_filename(directory, name, NULL);
        g_auto(GStrv) lines = st_hold_is_locked(path) ? read_lines(path) : NULL;
        if (lines)
            g_ptr_array_add(facts, ha_fact_new(HA_VM_HOLD_FACT, lines[0], lines[1], 0));
    }
}
