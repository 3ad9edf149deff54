/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_rados_work.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define TEXT_BYTES 160

typedef struct {
    int (*create)(void **cluster, const char *id);
    int (*conf_read_file)(void *cluster, const char *path);
    int (*conf_set)(void *cluster, const char *option, const char *value);
    int (*conf_get)(void *cluster, const char *option, char *value, size_t size);
    int (*connect)(void *cluster);
    int (*mon_command)(void *cluster, const char **command, size_t n, const char *in, size_t in_len, char **out,
        size_t *out_len, char **status, size_t *status_len);
    void (*buffer_free)(char *buffer);
    int (*ioctx_create)(void *cluster, const char *pool, void **io);
    int (*stat)(void *io, const char *object, guint64 *size, time_t *changed);
    int (*write_full)(void *io, const char *object, const char *data, size_t len);
    int (*remove)(void *io, const char *object);
    void (*ioctx_destroy)(void *io);
    void (*shutdown)(void *cluster);
} Rados;

#define FIND(name) ((*(void **)&rados->name = dlsym(library, "rados_" #name)) != NULL)

static gboolean load(Rados *rados)
{
    void *library = dlopen("librados.so.2", RTLD_LAZY);
    return library && FIND(create) && FIND(conf_read_file) && FIND(conf_set) && FIND(conf_get) && FIND(connect) &&
           FIND(mon_command) && FIND(buffer_free) && FIND(ioctx_create) && FIND(stat) && FIND(write_full) &&
           FIND(remove) && FIND(ioctx_destroy) && FIND(shutdown);
}

/* These return 0, or a negative errno. */

/* Without a file of its own, a definition needs no ceph.conf. */
static int configure(const Rados *rados, void *cluster, const IoRadosWork *work)
{
    char timeout[TEXT_BYTES];
    (void)snprintf(timeout, sizeof timeout, "%u", work->timeout_s);
    const char *const options[][2] = {{"mon_host", work->monitors}, {"keyfile", work->key_file}, {"key", work->key},
        {"client_mount_timeout", timeout}, {"rados_mon_op_timeout", timeout}, {"rados_osd_op_timeout", timeout},
        {"err_to_stderr", "false"}, {"log_to_stderr", "false"}, {"ms_async_op_threads", "1"}};
    int code = rados->conf_read_file(cluster, *work->conf ? work->conf : NULL);
    code = *work->conf ? code : 0;
    for (size_t i = 0; code == 0 && i < G_N_ELEMENTS(options); i++)
        code = *options[i][1] ? rados->conf_set(cluster, options[i][0], options[i][1]) : 0;
    return code ? code : rados->conf_set(cluster, "log_file", "");
}

/* The monitor checks the capabilities first, for which the address only needs this form, and then fails to parse it. */
static int ask_blocklist(const Rados *rados, void *cluster, IoRadosFound *found)
{
    const char *command = "{\"prefix\": \"osd blocklist\", \"blocklistop\": \"add\", \"addr\": \"nowhere/1\"}";
    int code = rados->mon_command(cluster, &command, 1, "", 0, NULL, NULL, NULL, NULL);
    found->may_blocklist = code != -EACCES;
    return code == -EINVAL || code == -EACCES ? 0 : code;
}

static guint64 number_in(const char *entry, const char *key)
{
    const char *at = strstr(entry, key), *end = strchr(entry, '}');
    return at && end && at < end ? strtoull(at + strlen(key), NULL, 10) : 0;
}

void io_rados_work_space(const char *df, const char *pool, IoRadosFound *ret_found)
{
    char head[2 * TEXT_BYTES];
    (void)snprintf(head, sizeof head, "{\"name\":\"%s\",", pool);
    const char *entry = strstr(df, head);
    ret_found->free_bytes = entry ? number_in(entry, "\"max_avail\":") : 0;
    ret_found->total_bytes = entry ? ret_found->free_bytes + number_in(entry, "\"stored\":") : 0;
}

/* With erasure coding, the images' data is in another pool than their headers. A failure leaves the sizes unknown. */
static void ask_space(const Rados *rados, void *cluster, const char *pool, IoRadosFound *found)
{
    const char *command = "{\"prefix\": \"df\", \"format\": \"json\"}";
    char data_pool[TEXT_BYTES] = "", *out = NULL;
    size_t len = 0;
    if (rados->conf_get(cluster, "rbd_default_data_pool", data_pool, sizeof data_pool) == 0 && *data_pool)
        pool = data_pool;
    char *df =
        rados->mon_command(cluster, &command, 1, "", 0, &out, &len, NULL, NULL) == 0 && out ? strndup(out, len) : NULL;
    if (df)
        io_rados_work_space(df, pool, found);
    free(df);
    rados->buffer_free(out);
}

static int use_object(const Rados *rados, void *cluster, const IoRadosWork *work, IoRadosFound *found)
{
    void *io = NULL;
    guint64 size = 0;
    time_t changed = 0;
    found->step = IO_RADOS_AT_POOL;
    int code = rados->ioctx_create(cluster, work->pool, &io);
    if (code)
        return code;
    found->step = IO_RADOS_AT_OSD;
    if (work->act == IO_RADOS_READ)
        code = rados->stat(io, work->object, &size, &changed);
    else if (work->act == IO_RADOS_WRITE)
        code = rados->write_full(io, work->object, work->object, strlen(work->object));
    else
        code = rados->remove(io, work->object);
    rados->ioctx_destroy(io);
    found->missing = code == -ENOENT;
    return found->missing ? 0 : code;
}

static int visit(const Rados *rados, void *cluster, const IoRadosWork *work, IoRadosFound *found)
{
    int code = configure(rados, cluster, work);
    if (code)
        return code;
    found->step = IO_RADOS_AT_LOGIN;
    code = rados->connect(cluster);
    if (code == 0 && work->asks_blocklist)
        code = ask_blocklist(rados, cluster, found);
    if (code == 0 && work->act != IO_RADOS_LOGIN)
        code = use_object(rados, cluster, work, found);
    if (code == 0 && work->act == IO_RADOS_READ)
        ask_space(rados, cluster, work->pool, found);
    return code;
}

static gint64 now_us(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (gint64)now.tv_sec * G_USEC_PER_SEC + now.tv_nsec / 1000;
}

void io_rados_work(gconstpointer input, gpointer ret_found)
{
    const IoRadosWork *work = input;
    IoRadosFound *found = ret_found;
    Rados rados;
    void *cluster = NULL;
    if (!load(&rados)) {
        *found = (IoRadosFound){.error = ENOSYS, .step = IO_RADOS_AT_LIBRARY};
        return;
    }
    gint64 begun_us = now_us();
    found->step = IO_RADOS_AT_CONF;
    int code = rados.create(&cluster, *work->user ? work->user : NULL);
    found->error = -(code ? code : visit(&rados, cluster, work, found));
    found->took_us = (guint32)(now_us() - begun_us);
    if (cluster)
        rados.shutdown(cluster);
}
