/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_flow.h"

#include "agent/core/storage/ha_server.h"
#include "agent/io/storage/io_tcp.h"
#include "agent/local/io_storage_way.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_cache.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define DEVICES "/sys/dev/block/"
#define NFS_PORT "2049"
#define SMB_PORT "445"
#define SECTOR_BYTES 512
#define STACK_MAX 16 /* devices on top of each other */

enum { STAT_READ_SECTORS = 2, STAT_WRITE_SECTORS = 6, STAT_IN_FLIGHT = 8 }; /* Documentation/block/stat.rst */
enum { MOUNT_DEVICE = 2, MOUNT_POINT = 4, MOUNT_WORDS = 10 }; /* a line of mountinfo has at least so many */

/* At most one is set. */
struct IoFlow {
    char *server; /* "[ADDRESS]:PORT" */
    char *client; /* "/proc/PID" */
    char *lun;    /* in sysfs */
    gboolean ceph;
};

static char *read_file(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    char *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) ? text : NULL;
}

/* Returns: (transfer full) the real paths of what matches @pattern below @dir. */
static GPtrArray *find(const char *dir, const char *pattern)
{
    g_autofree char *whole = g_build_filename(dir, pattern, NULL);
    GPtrArray *paths = g_ptr_array_new_with_free_func(free);
    glob_t found = {0};

    glob(whole, 0, NULL, &found); /* a failure finds nothing: devices come and go */
    for (gsize i = 0; i < found.gl_pathc; i++) {
        char *real = realpath(found.gl_pathv[i], NULL);

        if (real)
            g_ptr_array_add(paths, real);
    }
    globfree(&found);
    return paths;
}

/* ---- block devices ---- */

static guint64 stat_of(const char *device, guint field)
{
    g_autofree char *text = read_file(device, "stat");
    char *at = text;
    guint64 value = 0;

    for (guint i = 0; at && i <= field; i++)
        value = g_ascii_strtoull(at, &at, 10);
    return value;
}

static gboolean is_mapped_as(const char *device, const char *uuid_prefix)
{
    g_autofree char *uuid = read_file(device, "dm/uuid");

    return uuid && g_str_has_prefix(uuid, uuid_prefix);
}

/* Not below a multipath device, whose paths count failed attempts too, nor below one that has several legs or a peer:
 * one of those may hang while another works. Returns: (transfer full); NULL at the LUN. */
static char *device_below(const char *device)
{
    g_autofree char *partition = read_file(device, "partition");
    g_autoptr(GPtrArray) below = find(device, "slaves/*");

    if (partition)
        return g_path_get_dirname(device);
    return below->len == 1 && is_mapped_as(device, "") && !is_mapped_as(device, "mpath-") ? g_strdup(below->pdata[0])
                                                                                          : NULL;
}

static void add_device(GArray *counters, const char *device)
{
    HaFlowCounter counter = {
        .id = g_str_hash(device),
        .bytes = SECTOR_BYTES * (stat_of(device, STAT_READ_SECTORS) + stat_of(device, STAT_WRITE_SECTORS)),
    };

    for (guint i = 0; i < counters->len; i++)
        if (g_array_index(counters, HaFlowCounter, i).id == counter.id)
            return;
    g_array_append_val(counters, counter);
}

/* A LUN that the target has taken away from this host has nothing in flight: multipath holds its requests. */
static void add_neighbors(GArray *counters, const char *disk)
{
    if (!strstr(disk, "/target") || stat_of(disk, STAT_IN_FLIGHT) == 0)
        return;
    g_autoptr(GPtrArray) neighbors = find(disk, "../../../*:*/block/*");
    for (guint i = 0; i < neighbors->len; i++) {
        g_autoptr(GPtrArray) above = find(neighbors->pdata[i], "holders/*");
        gboolean is_path = above->len == 1 && is_mapped_as(above->pdata[0], "mpath-");

        add_device(counters, is_path ? above->pdata[0] : neighbors->pdata[i]);
    }
}

static void add_lun(GArray *counters, const char *lun)
{
    g_autoptr(GPtrArray) paths = find(lun, is_mapped_as(lun, "mpath-") ? "slaves/*" : ".");

    add_device(counters, lun);
    for (guint i = 0; i < paths->len; i++)
        add_neighbors(counters, paths->pdata[i]);
}

/* ---- connections ---- */

/* @connections: (transfer full) IoTcp; NULL after an error. */
static gboolean add_connections(GArray *counters, GArray *connections)
{
    if (connections == NULL)
        return FALSE;
    for (guint i = 0; i < connections->len; i++) {
        const IoTcp *one = &g_array_index(connections, IoTcp, i);
        HaFlowCounter counter = {
            .id = (guint64)g_str_hash(one->peer) << 16 | one->local_port,
            .bytes = one->received_bytes + one->acked_bytes,
            .ignored_ms = one->unacked_ms,
        };

        g_array_append_val(counters, counter);
    }
    g_array_unref(connections);
    return TRUE;
}

/* ---- mounts ---- */

/* "36 35 98:0 /root /point options optional... - type source options". A later line covers an earlier one.
 * Returns: (transfer full) the words of the line of @path's mount; NULL: there is none. */
static GStrv mount_of(const char *table, const char *path)
{
    g_auto(GStrv) lines = g_strsplit(table, "\n", -1);
    GStrv best = NULL;

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", -1);
        g_autofree char *point = g_strv_length(words) >= MOUNT_WORDS ? g_strcompress(words[MOUNT_POINT]) : NULL;

        if (!point || !io_mount_is_above(point, path) ||
            (best && strlen(words[MOUNT_POINT]) < strlen(best[MOUNT_POINT])))
            continue;
        g_strfreev(best);
        best = g_steal_pointer(&words);
    }
    return best;
}

static const char *option_of(char *const *options, const char *prefix)
{
    for (; *options; options++)
        if (g_str_has_prefix(*options, prefix))
            return *options + strlen(prefix);
    return NULL;
}

/* Returns: (transfer full) "[ADDRESS]:PORT"; NULL: the mount names no server. */
static char *server_of(const char *type, const char *mount_options)
{
    g_auto(GStrv) options = g_strsplit(mount_options, ",", -1);
    const char *address = option_of(options, "addr="), *port = option_of(options, "port=");

    if (port == NULL || strcmp(port, "0") == 0)
        port = g_str_has_prefix(type, "nfs") ? NFS_PORT : SMB_PORT;
    return address ? g_strdup_printf("[%s]:%s", address, port) : NULL;
}

/* ---- outside ---- */

IoFlow *io_flow_new_device(const char *sysfs_dir)
{
    IoFlow *flow = g_new0(IoFlow, 1);
    char *below = NULL;

    flow->lun = realpath(sysfs_dir, NULL);
    for (guint i = 0; flow->lun && i < STACK_MAX && (below = device_below(flow->lun)); i++) {
        g_free(flow->lun);
        flow->lun = below;
    }
    return flow;
}

IoFlow *io_flow_new_mount(const char *table, const char *path)
{
    g_auto(GStrv) words = mount_of(table, path);
    guint n = words ? g_strv_length(words) : 0;

    if (words == NULL || !io_mount_type_is_shared(words[n - 3]))
        return g_new0(IoFlow, 1);
    if (!g_str_has_prefix(words[MOUNT_DEVICE], "0:")) {
        g_autofree char *dir = g_strconcat(DEVICES, words[MOUNT_DEVICE], NULL);
        return io_flow_new_device(dir);
    }
    IoFlow *flow = g_new0(IoFlow, 1);
    g_autofree char *origin = io_mount_origin(table, path);
    if (strcmp(words[n - 3], IO_MOUNT_GLUSTER) == 0)
        flow->client = io_mount_cache_client("/proc", origin);
    else if (strcmp(words[n - 3], "ceph") == 0 || g_str_has_prefix(words[n - 3], "fuse.ceph"))
        flow->ceph = TRUE;
    else
        flow->server = server_of(words[n - 3], words[n - 1]);
    return flow;
}

IoFlow *io_flow_new(const char *key)
{
    g_auto(IoStorageWay) way = {0};
    g_autofree char *table = NULL;
    struct stat node;

    io_storage_way(key, &way);
    if (way.type == S_IFBLK && stat(way.path, &node) == 0 && S_ISBLK(node.st_mode)) {
        g_autofree char *dir = g_strdup_printf(DEVICES "%u:%u", major(node.st_rdev), minor(node.st_rdev));
        return io_flow_new_device(dir);
    }
    if (way.type != S_IFDIR || !g_file_get_contents(IO_MOUNT_TABLE, &table, NULL, NULL))
        return g_new0(IoFlow, 1);
    g_autofree char *real = io_mount_resolve(way.path);
    return io_flow_new_mount(table, real);
}

void io_flow_free(IoFlow *flow)
{
    if (flow == NULL)
        return;
    g_free(flow->server);
    g_free(flow->client);
    g_free(flow->lun);
    g_free(flow);
}

GArray *io_flow_read(const IoFlow *flow, GError **error)
{
    g_autoptr(GArray) counters = g_array_new(FALSE, FALSE, sizeof(HaFlowCounter));

    if (flow->lun)
        add_lun(counters, flow->lun);
    if ((flow->server && !add_connections(counters, io_tcp_to(flow->server, error))) ||
        (flow->ceph &&
            !add_connections(counters, io_tcp_to_ports(HA_SERVER_OSD_FIRST_PORT, HA_SERVER_OSD_LAST_PORT, error))) ||
        (flow->client && !add_connections(counters, io_tcp_outgoing(flow->client, error))))
        return NULL;
    return g_steal_pointer(&counters);
}

/* ---- the servers of a pool ---- */

/* @address: "HOST:PORT"; the host may be in brackets. */
static void add_server(GStrvBuilder *servers, const char *address)
{
    const char *port = strrchr(address, ':');
    g_autofree char *host = port ? g_strndup(address, (gsize)(port - address)) : g_strdup(address);

    g_strv_builder_add(servers, g_strstrip(g_strdelimit(host, "[]", ' ')));
}

/* @connections: (transfer full), nullable. */
static void add_peers(GStrvBuilder *servers, GArray *connections)
{
    g_autoptr(GArray) all = connections;

    for (guint i = 0; all && i < all->len; i++)
        add_server(servers, g_array_index(all, IoTcp, i).peer);
}

/* A SCSI disk lies at .../sessionN/targetT/LUN/block/sdX if it is reached by iSCSI. */
static void add_portals(GStrvBuilder *servers, const char *lun)
{
    g_autoptr(GPtrArray) disks = find(lun, is_mapped_as(lun, "mpath-") ? "slaves/*" : ".");

    for (guint i = 0; i < disks->len; i++) {
        g_autoptr(GPtrArray) connections = find(disks->pdata[i], "../../../../connection*/iscsi_connection/*");
        for (guint k = 0; k < connections->len; k++) {
            g_autofree char *address = read_file(connections->pdata[k], "address");
            if (address)
                g_strv_builder_add(servers, g_strstrip(address));
        }
    }
}

GStrv io_flow_peers(const IoFlow *flow)
{
    g_autoptr(GStrvBuilder) servers = g_strv_builder_new();

    if (flow->lun)
        add_portals(servers, flow->lun);
    if (flow->server)
        add_server(servers, flow->server);
    if (flow->ceph)
        add_peers(servers, io_tcp_to_ports(HA_SERVER_OSD_FIRST_PORT, HA_SERVER_OSD_LAST_PORT, NULL));
    if (flow->client)
        add_peers(servers, io_tcp_outgoing(flow->client, NULL));
    return g_strv_builder_end(servers);
}

GStrv io_flow_servers(const char *key)
{
    g_autoptr(GStrvBuilder) servers = g_strv_builder_new();
    g_auto(IoStorageWay) way = {0};

    io_storage_way(key, &way);
    if (way.kind == IO_STORAGE_BY_PATH || way.kind == IO_STORAGE_BY_CEPH) {
        g_autoptr(IoFlow) flow = io_flow_new(key);
        flow->ceph |= g_str_has_prefix(key, "rbd:");
        return io_flow_peers(flow);
    }
    for (char **address = way.addresses; address && *address; address++)
        add_server(servers, *address);
    return g_strv_builder_end(servers);
}
