/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_apparmor.h"

#include "agent/image/io_overlay.h"
#include "agent/mount/io_mount.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#define LEASE_TRIES 10
#define LEASE_RETRY_US 5000UL

/* Returns: (transfer full) what stands between @head and @tail; NULL for any other rule. */
static char *path_in(const char *rule, const char *head, const char *tail)
{
    if (!g_str_has_prefix(rule, head) || !g_str_has_suffix(rule + strlen(head), tail))
        return NULL;
    return g_strndup(rule + strlen(head), strlen(rule) - strlen(head) - strlen(tail));
}

/* A template stays protected: the VM's overlays are not named after it. */
static gboolean is_snapshot(char *const *rules, const char *image)
{
    g_autofree char *directory = g_path_get_dirname(image), *head = g_strdup_printf("  \"%s/", directory);

    for (; *rules; rules++) {
        g_autofree char *name = path_in(*rules, head, "\" rwk,");
        if (name && io_overlay_is_for(name, image))
            return TRUE;
    }
    return FALSE;
}

/* @image: NULL stands for the snapshots. Returns: (transfer full) a text of the same length. */
static char *comment_out(const char *text, const char *image)
{
    g_auto(GStrv) rules = g_strsplit(text, "\n", -1);

    for (char **rule = rules; *rule; rule++) {
        g_autofree char *denied = path_in(*rule, "  deny \"", "\" w,");
        if (denied && (image ? g_str_equal(denied, image) : is_snapshot(rules, denied)))
            **rule = '#';
    }
    return g_strjoinv("\n", rules);
}

/* The lease keeps libvirt from opening the file meanwhile. Its signal is changed to one that is ignored. */
static gboolean take_lease(int fd)
{
    for (guint tries = 1; fcntl(fd, F_SETSIG, SIGURG) != 0 || fcntl(fd, F_SETLEASE, F_WRLCK) != 0; tries++) {
        if (errno != EAGAIN || tries == LEASE_TRIES)
            return errno == EINVAL; /* the file system has no leases */
        g_usleep(LEASE_RETRY_US);
    }
    return TRUE;
}

static gboolean rewrite(int fd, const char *image)
{
    off_t bytes = take_lease(fd) ? lseek(fd, 0, SEEK_END) : -1;
    g_autofree char *text = bytes < 0 ? NULL : g_malloc0((gsize)bytes + 1);

    if (text == NULL || pread(fd, text, (gsize)bytes, 0) != bytes)
        return FALSE;
    g_autofree char *changed = comment_out(text, image);
    return pwrite(fd, changed, strlen(changed), 0) == (gssize)strlen(changed);
}

static gboolean undeny(const char *directory, const char *uuid, const char *image, GError **error)
{
    g_autofree char *path = g_strdup_printf("%s/libvirt-%s.files", directory, uuid), *text = st_file_read(path);
    g_autofree char *changed = text ? comment_out(text, image) : NULL;

    if (g_strcmp0(text, changed) == 0)
        return TRUE;
    int fd = open(path, O_RDWR | O_CLOEXEC);
    gboolean ok = fd >= 0 && rewrite(fd, image);
    if (!ok)
        g_set_error(error, G_FILE_ERROR, (gint)g_file_error_from_errno(errno),
            "cannot change the AppArmor profile %s: %s", path, g_strerror(errno));
    if (fd >= 0)
        close(fd);
    return ok;
}

gboolean io_apparmor_undeny(const char *directory, const char *uuid, const char *image, GError **error)
{
    g_autofree char *real = io_mount_resolve(image);

    return undeny(directory, uuid, real ? real : image, error);
}

gboolean io_apparmor_undeny_snapshots(const char *directory, const char *uuid, GError **error)
{
    return undeny(directory, uuid, NULL, error);
}
