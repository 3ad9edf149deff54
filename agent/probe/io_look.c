/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_look.h"

#include "agent/probe/io_child.h"
#include "agent/mount/io_device.h"
#include "agent/mount/io_mount.h"

#include <errno.h>
#include <string.h>

#define BOOT_ID "/proc/sys/kernel/random/boot_id"

struct IoLook {
    const IoLookHandler *handler;
    gpointer data;
    IoChild *child;
};

static void on_done(gconstpointer result, gpointer data)
{
    static const IoLookFound nothing = {.error = EIO};
    g_autofree IoLook *self = data;

    self->handler->found(result ? result : &nothing, self->data);
}

static void on_overdue(gpointer data)
{
    IoLook *self = data;

    self->handler->overdue(self->data);
}

static void on_returned(gpointer data)
{
    g_autofree IoLook *self = data;

    self->handler->returned(self->data);
}

IoLook *io_look_begin(const char *path, guint timeout_ms, const IoLookHandler *handler, gpointer data, GError **error)
{
    static const IoChildHandler child_handler = {on_done, on_overdue, on_returned};
    IoLook *self = g_new0(IoLook, 1);
    IoLookWork work = {0};

    self->handler = handler;
    self->data = data;
    g_strlcpy(work.path, path, sizeof work.path);
    self->child =
        io_child_begin(IO_CHILD_LOOK, &work, sizeof work, sizeof(IoLookFound), timeout_ms, &child_handler, self, error);
    if (self->child)
        return self;
    g_prefix_error(error, "probing %s: ", path);
    g_free(self);
    return NULL;
}

void io_look_allow_late(IoLook *look, guint late_ms)
{
    io_child_allow_late(look->child, late_ms);
}

void io_look_directory(const IoLookFound *found, const char *path, HaReportStorage *ret_said)
{
    g_autofree char *type = io_mount_shared_type(path);

    io_look_directory_on(found, type, ret_said);
}

void io_look_directory_on(const IoLookFound *found, const char *type, HaReportStorage *ret_said)
{
    gboolean numbered = io_mount_type_is_numbered(type);

    ret_said->shared = type != NULL;
    ret_said->read_only = found->read_only != 0;
    ret_said->inode = numbered ? found->inode : 0;
    ret_said->born_s = numbered ? found->born_s : 0;
    ret_said->total_bytes = found->total_bytes;
    ret_said->free_bytes = found->free_bytes;
}

/* The kernel numbers disks as they come, from 1 after each boot; before 5.15 it does not. */
static guint64 instance_of(const IoLookDevice *raw, const char *name)
{
    static char *boot;

    if ((raw->instance == 0 && name == NULL) || (!boot && !g_file_get_contents(BOOT_ID, &boot, NULL, NULL)))
        return 0;
    return (guint64)g_str_hash(boot) << 32 | (raw->instance ? (guint32)raw->instance : g_str_hash(name));
}

HaDevice *io_look_device(const IoLookFound *found)
{
    const IoLookDevice *raw = &found->device;
    HaDevice *device = g_new0(HaDevice, 1);

    device->name = io_device_identity(raw->name, raw->partition);
    device->sectors = raw->sectors;
    device->instance = instance_of(raw, device->name);
    memcpy(device->marks, raw->marks, sizeof device->marks);
    return device;
}

void io_look_drop(IoLook *look)
{
    if (look == NULL)
        return;
    io_child_drop(look->child);
    g_free(look);
}
