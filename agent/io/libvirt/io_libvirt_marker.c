/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file that tells a migration that it is canceled, even before it has begun. */
#include "agent/core/util/ha_vm_name.h"
#include "agent/io/libvirt/io_libvirt_private.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <unistd.h>

static char *mark_path(const IoLibvirt *io, const char *vm, GError **error)
{
    if (ha_vm_name_check(vm))
        return st_file_of(io->cancel_dir, vm);
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, "\"%.64s\" is not a valid VM name", vm);
    return NULL;
}

gboolean io_libvirt_marker_write(const IoLibvirt *io, const char *vm, GError **error)
{
    g_autofree char *path = mark_path(io, vm, error);

    if (path == NULL)
        return FALSE;
    int fd = g_mkdir_with_parents(io->cancel_dir, 0755) < 0
                 ? -1
                 : open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
    if (fd < 0) {
        int saved = errno;

        g_set_error(error, G_IO_ERROR, (gint)g_io_error_from_errno(saved),
            "writing the cancellation marker %s failed: %s; the migration of %s was not canceled", path,
            g_strerror(saved), vm);
        return FALSE;
    }
    close(fd);
    return TRUE;
}

gboolean io_libvirt_uncancel(IoLibvirt *io, const char *vm, GError **error)
{
    g_autofree char *path = mark_path(io, vm, error);

    if (path == NULL)
        return FALSE;
    if (g_unlink(path) == 0 || errno == ENOENT)
        return TRUE;
    int saved = errno;
    g_set_error(error, G_IO_ERROR, (gint)g_io_error_from_errno(saved),
        "removing the cancellation marker %s failed: %s; remove it by hand, or %s cannot migrate", path,
        g_strerror(saved), vm);
    return FALSE;
}
