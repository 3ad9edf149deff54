/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A loop device of a test's own, where the machine gives any. After cmocka.h. */
#ifndef LOOP_DEVICE_H
#define LOOP_DEVICE_H

#include <fcntl.h>
#include <glib/gstdio.h>
#include <linux/loop.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define LOOP_BYTES (4 << 20)

typedef struct {
    char *file, *path; /* path: /dev/loopN */
    int fd;
} LoopDevice;

static inline void loop_device_detach(LoopDevice *loop)
{
    if (loop->fd >= 0) {
        ioctl(loop->fd, LOOP_CLR_FD, 0);
        close(loop->fd);
    }
    if (loop->file)
        g_unlink(loop->file);
    g_free(loop->file);
    g_free(loop->path);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(LoopDevice, loop_device_detach)

/* @text: written at byte @at. Returns: FALSE: no loop device is to be had. */
static inline gboolean loop_device_attach(LoopDevice *loop, const char *text, off_t at)
{
    int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC),
        file = g_file_open_tmp("hactl-loop-XXXXXX", &loop->file, NULL);
    int number = control < 0 ? -1 : ioctl(control, LOOP_CTL_GET_FREE);

    assert_true(file >= 0 && ftruncate(file, LOOP_BYTES) == 0);
    assert_int_equal(pwrite(file, text, strlen(text), at), strlen(text));
    loop->path = g_strdup_printf("/dev/loop%d", number);
    loop->fd = number < 0 ? -1 : open(loop->path, O_RDWR | O_CLOEXEC);
    gboolean attached = loop->fd >= 0 && ioctl(loop->fd, LOOP_SET_FD, file) == 0;
    close(file);
    if (control >= 0)
        close(control);
    return attached;
}

#endif
