/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_inquiry.h"

#include <signal.h>
#include <string.h>
#include <sys/pidfd.h>
#include <unistd.h>

#define PREFIX "qmp-" /* libvirt makes such a directory for each question, and removes it afterwards */
#define DOUBLINGS_MAX 4U

static gboolean is_there(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);

    return *name && g_file_test(path, G_FILE_TEST_IS_DIR);
}

static void take_next(IoInquiry *inquiry, const char *dir, gint64 now_ms)
{
    g_autoptr(GDir) list = g_dir_open(dir, 0, NULL);
    const char *name = NULL;

    while (list && (name = g_dir_read_name(list)) && !g_str_has_prefix(name, PREFIX))
        ;
    g_strlcpy(inquiry->name, list && name ? name : "", sizeof inquiry->name);
    inquiry->since_ms = now_ms;
    if (now_ms - inquiry->killed_ms >= IO_INQUIRY_MEMORY_MS)
        inquiry->doublings = 0;
}

/* The directory may have outlived its QEMU, and the number belong to another process. */
static gboolean is_its_qemu(pid_t pid, const char *name)
{
    g_autofree char *path = g_strdup_printf("/proc/%d/cmdline", (int)pid), *text = NULL;
    g_autofree char *part = g_strdup_printf("/%s/", name);
    gsize len = 0;

    return g_file_get_contents(path, &text, &len, NULL) && memmem(text, len, part, strlen(part)) != NULL;
}

static gboolean end(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, "qmp.pid", NULL), *text = NULL;
    pid_t pid = g_file_get_contents(path, &text, NULL, NULL) ? (pid_t)g_ascii_strtoll(text, NULL, 10) : 0;
    int fd = pid > 1 ? pidfd_open(pid, 0) : -1;
    gboolean ended = fd >= 0 && is_its_qemu(pid, name) && pidfd_send_signal(fd, SIGKILL, NULL, 0) == 0;

    if (fd >= 0)
        close(fd);
    return ended;
}

gboolean io_inquiry_end(IoInquiry *inquiry, const char *dir, gint64 now_ms)
{
    if (!is_there(dir, inquiry->name)) {
        take_next(inquiry, dir, now_ms);
        return FALSE;
    }
    if (now_ms - inquiry->since_ms < (gint64)IO_INQUIRY_PATIENCE_MS << inquiry->doublings)
        return FALSE;
    inquiry->since_ms = now_ms; /* one whose process can't be ended is not tried all the time */
    if (!end(dir, inquiry->name))
        return FALSE;
    inquiry->killed_ms = now_ms;
    inquiry->doublings = MIN(inquiry->doublings + 1, DOUBLINGS_MAX);
    return TRUE;
}
