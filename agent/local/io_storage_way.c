/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_storage_way.h"

#include "agent/core/model/ha_needs.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_server.h"
#include "agent/state/st_file.h"

#include <string.h>
#include <sys/stat.h>

typedef struct {
    const char *prefix;
    mode_t type;
    const char *word;
} Type;

static const Type types[] = {
    {"file:", S_IFDIR, "directory"},
    {"block:", S_IFBLK, "block device"},
    {"unix:", S_IFSOCK, "socket"},
};

/* Where a definition names no monitor, librados takes them from Ceph's own configuration. */
static gboolean is_of_ceph_conf(const char *key)
{
    return g_str_has_prefix(key, "rbd://");
}

void io_storage_way(const char *key, IoStorageWay *ret_way)
{
    *ret_way = (IoStorageWay){.kind = IO_STORAGE_NOT_KNOWN};
    if (ha_needs_is_hosts(key)) {
        ret_way->kind = IO_STORAGE_BY_HOST;
        return;
    }
    if (ha_rbd_is_pooled(key)) {
        ret_way->kind = IO_STORAGE_BY_CEPH;
        return;
    }
    if (ha_lvm_pool_of_key(key)) {
        g_autofree char *link = g_build_filename(ST_LVM, ha_lvm_pool_of_key(key), NULL);
        *ret_way = (IoStorageWay){.kind = IO_STORAGE_BY_PATH, .path = g_intern_string(link), .type = S_IFBLK};
        return;
    }
    for (guint i = 0; i < G_N_ELEMENTS(types); i++) {
        const char *path = key + strlen(types[i].prefix);
        if (g_str_has_prefix(key, types[i].prefix) && *path == '/') {
            *ret_way = (IoStorageWay){.kind = IO_STORAGE_BY_PATH, .path = path, .type = types[i].type};
            return;
        }
    }
    ret_way->addresses = ha_server_addresses(key);
    if (ret_way->addresses)
        ret_way->kind = IO_STORAGE_BY_SERVER;
    else if (is_of_ceph_conf(key))
        *ret_way = (IoStorageWay){.kind = IO_STORAGE_BY_PATH, .path = IO_STORAGE_CEPH_CONF, .type = S_IFREG};
}

void io_storage_way_clear(IoStorageWay *way)
{
    g_clear_pointer(&way->addresses, g_strfreev);
}

char *io_storage_way_wrong(const IoStorageWay *way, guint32 mode)
{
    const char *word = "file";

    if ((mode & S_IFMT) == way->type)
        return NULL;
    for (guint i = 0; i < G_N_ELEMENTS(types); i++)
        word = types[i].type == way->type ? types[i].word : word;
    return g_strdup_printf("%s is not a %s", way->path, word);
}
