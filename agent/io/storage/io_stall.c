/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_stall.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/local/io_storage_way.h"
#include "agent/core/model/ha_flow.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/storage/ha_server.h"
#include "agent/io/storage/io_tcp.h"

#include <fcntl.h>
#include <gio/gio.h>
#include <scsi/sg.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define AIO_RING_TAIL 12 /* offset in struct aio_ring, which is part of the kernel's interface */

/* Something that waits for an answer. */
typedef struct {
    guint64 channel; /* descriptor or socket */
    guint64 who;     /* thread; 0 */
    guint64 state;   /* changes when the answer comes */
    gint64 since_ms;
} Wait;

struct IoStall {
    char *dir; /* of the process */
    char *key;
    char **others;
    GPtrArray *other_peers; /* char*, as IoTcp.peer; NULL: not resolved yet */
    GArray *waits;          /* Wait: at the last look */
    guint64 completed;      /* a number that changes when an asynchronous request completes */
    gint64 quiet_ms;        /* since when nothing has completed, or been received; 0: not known */
    HaFlow sent;            /* to a server that is pinged */
};

IoStall *io_stall_new(const char *proc_dir, pid_t pid, const char *key, const char *const *others)
{
    IoStall *stall = g_new0(IoStall, 1);

    stall->dir = g_strdup_printf("%s/%d", proc_dir, (int)pid);
    stall->key = g_strdup(key);
    stall->others = g_strdupv((char **)others);
    stall->waits = g_array_new(FALSE, FALSE, sizeof(Wait));
    return stall;
}

void io_stall_free(IoStall *stall)
{
    if (stall == NULL)
        return;
    g_free(stall->dir);
    g_free(stall->key);
    g_strfreev(stall->others);
    g_clear_pointer(&stall->other_peers, g_ptr_array_unref);
    g_array_unref(stall->waits);
    ha_flow_clear(&stall->sent);
    g_free(stall);
}

/* Returns: NULL when the file is not there: threads and descriptors come and go. */
static char *read_file(const char *dir, const char *name, gsize *ret_len)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    char *text = NULL;

    return g_file_get_contents(path, &text, ret_len, NULL) ? text : NULL;
}

static guint64 number_after(const char *text, const char *label)
{
    const char *at = text ? strstr(text, label) : NULL;

    return at ? g_ascii_strtoull(at + strlen(label), NULL, 10) : 0;
}

/* ---- what waits ---- */

static const Wait *find_wait(const GArray *waits, const Wait *wanted)
{
    for (guint i = 0; i < waits->len; i++) {
        const Wait *one = &g_array_index(waits, Wait, i);

        if (one->channel == wanted->channel && one->who == wanted->who && one->state == wanted->state)
            return one;
    }
    return NULL;
}

static gboolean was_answered(const GArray *before, const GArray *now, guint64 channel)
{
    for (guint i = 0; i < before->len; i++) {
        const Wait *one = &g_array_index(before, Wait, i);

        if (one->channel == channel && !find_wait(now, one))
            return TRUE;
    }
    return FALSE;
}

/* @waits: (transfer full). Returns: has one of them waited for too long, with no answer on its channel? */
static gboolean take_waits(IoStall *stall, GArray *waits, gint64 now_ms)
{
    g_autoptr(GArray) before = stall->waits;
    gboolean stalled = FALSE;

    for (guint i = 0; i < waits->len; i++) {
        Wait *one = &g_array_index(waits, Wait, i);
        const Wait *old = find_wait(before, one);

        one->since_ms = old && !was_answered(before, waits, one->channel) ? old->since_ms : now_ms;
        stalled = stalled || now_ms - one->since_ms >= HA_HANG_STALL_MS;
    }
    stall->waits = waits;
    return stalled;
}

/* ---- files and block devices: threads ---- */

static gboolean is_disk_call(gint64 call, guint64 second_argument)
{
    static const gint64 calls[] = {SYS_pread64, SYS_pwrite64, SYS_preadv, SYS_pwritev, SYS_preadv2, SYS_pwritev2,
        SYS_fdatasync, SYS_fsync, SYS_fallocate, SYS_ftruncate, SYS_lseek, SYS_io_submit};

    for (gsize i = 0; i < G_N_ELEMENTS(calls); i++)
        if (call == calls[i])
            return TRUE;
    return call == SYS_ioctl && second_argument == SG_IO;
}

/* The file "syscall" of a blocked thread holds the call's number and arguments, that of another one "running". A later
 * call may have the same arguments, so the thread's count of finished reads and writes is part of the state. */
static void add_thread(GArray *waits, const char *tasks, const char *tid)
{
    g_autofree char *dir = g_build_filename(tasks, tid, NULL), *text = read_file(dir, "syscall", NULL);
    char *rest = NULL;

    if (text == NULL || !g_ascii_isdigit(*text))
        return;
    gint64 call = g_ascii_strtoll(text, &rest, 10);
    guint64 channel = g_ascii_strtoull(rest, &rest, 16);
    if (!is_disk_call(call, g_ascii_strtoull(rest, NULL, 16)))
        return;
    g_autofree char *io = read_file(dir, "io", NULL);
    guint64 finished = number_after(io, "syscr:") + number_after(io, "syscw:");
    Wait wait = {channel, g_ascii_strtoull(tid, NULL, 10), finished << 32 | g_str_hash(text), 0};
    g_array_append_val(waits, wait);
}

static gboolean look_at_threads(IoStall *stall, gint64 now_ms, gboolean *ret_stalled, GError **error)
{
    g_autofree char *tasks = g_build_filename(stall->dir, "task", NULL), *text = NULL;
    g_autofree char *main_call = g_build_filename(stall->dir, "syscall", NULL);

    if (!g_file_get_contents(main_call, &text, NULL, error)) /* the kernel may forbid it: Yama's ptrace_scope 3 */
        return FALSE;
    g_autoptr(GDir) dir = g_dir_open(tasks, 0, error);
    if (dir == NULL)
        return FALSE;
    GArray *waits = g_array_new(FALSE, FALSE, sizeof(Wait));
    for (const char *tid; (tid = g_dir_read_name(dir));)
        add_thread(waits, tasks, tid);
    *ret_stalled = take_waits(stall, waits, now_ms);
    return TRUE;
}

/* ---- files and block devices: asynchronous I/O ---- */

/* Returns: does the process have a ring of Linux AIO? Adds the position of each ring's last completion. */
static gboolean count_native(const IoStall *stall, guint64 *completed)
{
    g_autofree char *maps = read_file(stall->dir, "maps", NULL), *path = g_build_filename(stall->dir, "mem", NULL);
    g_auto(GStrv) lines = g_strsplit(maps ? maps : "", "\n", -1);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    gboolean found = FALSE;

    for (char **line = lines; fd >= 0 && *line; line++) {
        guint32 tail = 0;

        if (strstr(*line, " /[aio]") &&
            pread(fd, &tail, sizeof tail, (off_t)(g_ascii_strtoull(*line, NULL, 16) + AIO_RING_TAIL)) == sizeof tail) {
            *completed += tail;
            found = TRUE;
        }
    }
    if (fd >= 0)
        close(fd);
    return found;
}

/* Likewise. QEMU has rings for its event loops too, so its command line says whether a disk uses one. */
static gboolean count_uring(const IoStall *stall, guint64 *completed)
{
    static const char option[] = "\"aio\":\"io_uring\"";
    gsize len = 0;
    g_autofree char *cmdline = read_file(stall->dir, "cmdline", &len);
    g_autofree char *infos = g_build_filename(stall->dir, "fdinfo", NULL);
    gboolean used = cmdline && memmem(cmdline, len, option, strlen(option)), found = FALSE;
    g_autoptr(GDir) dir = used ? g_dir_open(infos, 0, NULL) : NULL;

    for (const char *fd; dir && (fd = g_dir_read_name(dir));) {
        g_autofree char *info = read_file(infos, fd, NULL);

        found = found || (info && strstr(info, "CqTail:"));
        *completed += number_after(info, "CqTail:");
    }
    return found;
}

/* A block device counts its own completed reads and writes, so the VM's other disks don't hide a stall. */
static void count_device(const char *path, guint64 *completed)
{
    struct stat node;

    if (stat(path, &node) != 0 || !S_ISBLK(node.st_mode))
        return;
    g_autofree char *dir = g_strdup_printf("/sys/dev/block/%u:%u", major(node.st_rdev), minor(node.st_rdev));
    g_autofree char *text = read_file(dir, "stat", NULL);
    char *at = text;
    guint64 fields[5] = {0}; /* the kernel's Documentation/block/stat.rst */

    for (gsize i = 0; at && i < G_N_ELEMENTS(fields); i++)
        fields[i] = g_ascii_strtoull(at, &at, 10);
    if (text)
        *completed = fields[0] + fields[4];
}

static gboolean async_is_stalled(IoStall *stall, gint64 now_ms, gboolean probe_hangs)
{
    guint64 completed = 0;
    gboolean native = probe_hangs && count_native(stall, &completed);
    gboolean uring = probe_hangs && count_uring(stall, &completed);

    if (!native && !uring) {
        stall->quiet_ms = 0;
        return FALSE;
    }
    g_auto(IoStorageWay) way = {0};
    io_storage_way(stall->key, &way);
    if (way.type == S_IFBLK)
        count_device(way.path, &completed);
    if (stall->quiet_ms == 0 || completed != stall->completed)
        stall->quiet_ms = now_ms;
    stall->completed = completed;
    return now_ms - stall->quiet_ms >= HA_HANG_STALL_MS;
}

/* ---- network disks ---- */

static gboolean is_for_other_pool(IoStall *stall, const IoTcp *connection)
{
    if (stall->other_peers == NULL) {
        stall->other_peers = g_ptr_array_new_with_free_func(g_free);
        for (char **key = stall->others; *key; key++) {
            g_auto(GStrv) addresses = ha_server_addresses(*key);

            for (char **address = addresses; address && *address; address++)
                io_tcp_resolve(*address, stall->other_peers);
        }
    }
    return g_ptr_array_find_with_equal_func(stall->other_peers, connection->peer, g_str_equal, NULL);
}

static gboolean has_port_of(char *const *addresses, const IoTcp *connection)
{
    for (char *const *address = addresses; address && *address; address++)
        if (g_str_has_suffix(*address, strrchr(connection->peer, ':')))
            return TRUE;
    return FALSE;
}

/* By the port: the stream of a migration is acknowledged too. */
static gboolean server_takes_data(IoStall *stall, const GArray *connections, gint64 now_ms)
{
    g_auto(GStrv) addresses = ha_server_addresses(stall->key);
    GArray *counters = g_array_new(FALSE, FALSE, sizeof(HaFlowCounter));

    for (guint i = 0; i < connections->len; i++) {
        const IoTcp *one = &g_array_index(connections, IoTcp, i);
        HaFlowCounter counter = {one->inode, one->acked_bytes, one->unacked_ms};
        gboolean osd = ha_rbd_is_url(stall->key) && ha_server_is_ceph_osd(one->peer);

        if ((osd || has_port_of(addresses, one)) && !is_for_other_pool(stall, one))
            g_array_append_val(counters, counter);
    }
    return ha_flow_sample(&stall->sent, counters, now_ms);
}

/* Any outgoing connection may be the pool's: iSCSI portals redirect, and RBD's data comes from servers that no
 * definition names. These clients reconnect for ever, so having no connection is a stall too. Ceph's monitors go on
 * answering while its OSDs are out of reach. */
static gboolean pings_are_stalled(IoStall *stall, const GArray *connections, gint64 now_ms)
{
    gint64 heard_ms = server_takes_data(stall, connections, now_ms) ? now_ms : stall->quiet_ms;

    for (guint i = 0; i < connections->len; i++) {
        const IoTcp *one = &g_array_index(connections, IoTcp, i);
        gboolean monitor = ha_rbd_is_url(stall->key) && ha_server_is_ceph_monitor(one->peer);

        if (one->received_bytes > 0 && !monitor && !is_for_other_pool(stall, one))
            heard_ms = MAX(heard_ms, MAX(now_ms - one->silent_ms, 1));
    }
    stall->quiet_ms = heard_ms ? heard_ms : now_ms;
    return now_ms - stall->quiet_ms >= IO_STALL_PING_MS;
}

static gboolean requests_are_stalled(IoStall *stall, const GArray *connections, gint64 now_ms)
{
    g_auto(GStrv) addresses = ha_server_addresses(stall->key);
    GArray *waits = g_array_new(FALSE, FALSE, sizeof(Wait));

    for (guint i = 0; i < connections->len; i++) {
        const IoTcp *one = &g_array_index(connections, IoTcp, i);
        Wait wait = {.channel = one->inode, .state = one->received_bytes + one->acked_bytes / HA_FLOW_BYTES};

        if (one->awaits_answer && has_port_of(addresses, one) && !is_for_other_pool(stall, one))
            g_array_append_val(waits, wait);
    }
    return take_waits(stall, waits, now_ms);
}

static gboolean look_at_connections(IoStall *stall, gint64 now_ms, gboolean *ret_stalled, GError **error)
{
    g_autoptr(GArray) connections = io_tcp_outgoing(stall->dir, error);
    gboolean pings = g_str_has_prefix(stall->key, "iscsi://") || g_str_has_prefix(stall->key, "rbd://");

    if (connections == NULL)
        return FALSE;
    *ret_stalled = (pings ? pings_are_stalled : requests_are_stalled)(stall, connections, now_ms);
    return TRUE;
}

gboolean io_stall_look(IoStall *stall, gint64 now_ms, gboolean probe_hangs, gboolean *ret_stalled, GError **error)
{
    gboolean blocked = FALSE;

    if (!ha_hang_outlives_qemu(stall->key))
        return look_at_connections(stall, now_ms, ret_stalled, error);
    if (!look_at_threads(stall, now_ms, &blocked, error))
        return FALSE;
    *ret_stalled = async_is_stalled(stall, now_ms, probe_hangs) || blocked;
    return TRUE;
}
