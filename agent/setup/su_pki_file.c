/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_pki_file.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "agent/setup/su_cluster.h"

char *su_pki_file_read(const char *root, const char *path, gsize *ret_len)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    char *data = NULL;
    return g_file_get_contents(whole, &data, ret_len, NULL) ? data : NULL;
}

gboolean su_pki_file_exists(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    GStatBuf about;
    return g_lstat(whole, &about) == 0;
}

static gboolean is_so(const char *path, const char *data, gsize len)
{
    gsize there_len = 0;
    g_autofree char *there = su_pki_file_read("", path, &there_len);
    return there && there_len == len && memcmp(there, data, len) == 0;
}

gboolean su_pki_file_write(
    const char *root, const char *path, const char *data, gssize len, int mode, gid_t group, GError **error)
{
    int flags = G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE;
    g_autofree char *whole = g_strconcat(root, path, NULL);
    g_autofree char *dir = g_path_get_dirname(whole);
    g_autoptr(GError) failed = NULL;
    if (g_mkdir_with_parents(dir, 0755) == 0 &&
        (is_so(whole, data, len < 0 ? strlen(data) : (gsize)len) ||
            g_file_set_contents_full(
                whole, data, len, (GFileSetContentsFlags)flags, mode == 0644 ? mode : 0600, &failed)) &&
        (group == 0 || chown(whole, (uid_t)-1, group) == 0) && g_chmod(whole, (mode_t)mode) == 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot write %s: %s; %s", whole,
        failed ? failed->message : g_strerror(errno),
        geteuid() == 0 ? "check that the file system is writable and not full" : "run this command as root");
    return FALSE;
}

gboolean su_pki_file_delete(const char *root, const char *path, GError **error)
{
    static const char *const suffixes[] = {".before-hactl", ".before-restore", ""};
    for (guint i = 0; i < G_N_ELEMENTS(suffixes); i++) {
        g_autofree char *whole = g_strconcat(root, path, suffixes[i], NULL);
        if (g_unlink(whole) != 0 && errno != ENOENT) {
            g_set_error(
                error, SU_ERROR, SU_ERROR_HOST, "cannot delete %s: %s; delete it yourself", whole, g_strerror(errno));
            return FALSE;
        }
    }
    return TRUE;
}

SuPkiLock su_pki_file_lock(const char *root)
{
    g_autofree char *file = g_strconcat(root, "/etc/hactl/pki/.lock", NULL);
    int fd = open(file, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    while (fd >= 0 && flock(fd, LOCK_EX) != 0 && errno == EINTR)
        continue;
    return fd;
}

void su_pki_file_unlock(SuPkiLock lock)
{
    close(lock);
}
