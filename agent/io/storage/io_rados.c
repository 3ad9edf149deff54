/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_rados.h"

#include <dlfcn.h>
#include <errno.h>
#include <gio/gio.h>

#define TIMEOUT_S "10"

typedef struct {
    int (*create)(void **cluster, const char *id);
    int (*conf_read_file)(void *cluster, const char *path);
    int (*conf_set)(void *cluster, const char *option, const char *value);
    int (*connect)(void *cluster);
    int (*mon_command)(void *cluster, const char **command, size_t n, const char *in, size_t in_len, char **out,
        size_t *out_len, char **status, size_t *status_len);
    void (*shutdown)(void *cluster);
} Rados;

#define FIND(name) ((*(void **)&rados->name = dlsym(library, "rados_" #name)) != NULL)

static gboolean load(Rados *rados, GError **error)
{
    void *library = dlopen("librados.so.2", RTLD_NOW);

    if (library && FIND(create) && FIND(conf_read_file) && FIND(conf_set) && FIND(connect) && FIND(mon_command) &&
        FIND(shutdown))
        return TRUE;
    g_set_error_literal(
        error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, "librados, which comes with qemu-block-extra, is not installed");
    return FALSE;
}

/* Returns: 0, or a negative errno. Without a file of its own, a definition needs no ceph.conf. */
static int log_in(const Rados *rados, void *cluster, const IoRadosLogin *login)
{
    const char *const options[][2] = {{"mon_host", login->monitors}, {"keyfile", login->key_file},
        {"client_mount_timeout", TIMEOUT_S}, {"rados_mon_op_timeout", TIMEOUT_S}, {"err_to_stderr", "false"},
        {"log_file", ""}};
    int code = rados->conf_read_file(cluster, login->conf);

    code = login->conf ? code : 0;
    for (gsize i = 0; code == 0 && i < G_N_ELEMENTS(options); i++)
        code = options[i][1] ? rados->conf_set(cluster, options[i][0], options[i][1]) : 0;
    return code ? code : rados->connect(cluster);
}

/* The monitor checks the capabilities first, for which the address only needs this form, and then fails to parse it. */
static int try_blocklist(const Rados *rados, void *cluster)
{
    const char *command = "{\"prefix\": \"osd blocklist\", \"blocklistop\": \"add\", \"addr\": \"nowhere/1\"}";

    return rados->mon_command(cluster, &command, 1, "", 0, NULL, NULL, NULL, NULL);
}

gboolean io_rados_may_blocklist(const IoRadosLogin *login, gboolean *ret_may, GError **error)
{
    Rados rados;
    void *cluster = NULL;

    if (!load(&rados, error))
        return FALSE;
    int failure = rados.create(&cluster, login->user);
    failure = failure ? failure : log_in(&rados, cluster, login);
    int code = failure ? failure : try_blocklist(&rados, cluster);
    if (cluster)
        rados.shutdown(cluster);
    if (failure || (code != 0 && code != -EINVAL && code != -EACCES)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "%s failed: %s", failure ? "the login" : "the request",
            g_strerror(-code));
        return FALSE;
    }
    *ret_may = code != -EACCES;
    return TRUE;
}
