/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Threads are those of a made-up /proc; AIO rings and connections are this process's own. */
#include "agent/io/storage/io_stall.h"

#include "agent/core/model/ha_flow.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/definition/io_definition.h"
#include "tests/unit/support/tree.h"

#include <arpa/inet.h>
#include <linux/aio_abi.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define NFS "file:/srv/vms"
#define SHARED_US 250000 /* io_tcp.c keeps its list of sockets for a little less */

static const char *const NO_OTHERS[] = {NULL};
static gint64 now_ms = 1000000;

static gboolean stalled_after(IoStall *stall, gint64 ms, gboolean probe_hangs)
{
    g_autoptr(GError) error = NULL;
    gboolean stalled = FALSE;

    now_ms += ms;
    if (!io_stall_look(stall, now_ms, probe_hangs, &stalled, &error))
        fail_msg("%s", error->message);
    return stalled;
}

static void put(const char *proc, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(proc, "7", name, NULL), *dir = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

static void thread_is_in(const char *proc, guint tid, long call, guint fd, guint finished)
{
    g_autofree char *call_name = g_strdup_printf("task/%u/syscall", tid), *io_name = g_strdup_printf("task/%u/io", tid);
    g_autofree char *line = g_strdup_printf("%ld 0x%x 0x1000 0x200 0x0 0x0 0x0 0x7f00 0x7f10\n", call, fd);
    g_autofree char *io = g_strdup_printf("rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: %u\n", finished);

    put(proc, call_name, line);
    put(proc, io_name, io);
}

static void a_blocked_thread_is_a_stall_while_nothing_completes(void **state)
{
    g_autofree char *proc = g_dir_make_tmp("test_io_stall.XXXXXX", NULL);
    g_autoptr(IoStall) stall = io_stall_new(proc, 7, NFS, NO_OTHERS);

    put(proc, "syscall", "running\n");
    thread_is_in(proc, 8, SYS_futex, 9, 0); /* idle */
    assert_false(stalled_after(stall, 0, TRUE));
    assert_false(stalled_after(stall, 60000, TRUE));

    thread_is_in(proc, 9, SYS_pwrite64, 9, 0);
    for (guint finished = 0; finished < 5; finished++) { /* slow: one request waits, and others complete */
        thread_is_in(proc, 8, SYS_fdatasync, 9, finished);
        assert_false(stalled_after(stall, HA_HANG_STALL_MS, TRUE));
    }
    thread_is_in(proc, 10, SYS_pread64, 12, 0);
    assert_false(stalled_after(stall, HA_HANG_STALL_MS - 1, TRUE));
    thread_is_in(proc, 10, SYS_pread64, 12, 1); /* another disk works */
    assert_true(stalled_after(stall, 1, TRUE));
    thread_is_in(proc, 8, SYS_futex, 9, 5);
    assert_false(stalled_after(stall, 1000, TRUE));
    remove_tree(proc);
}

static void complete_a_request(aio_context_t ring)
{
    g_autofree char *path = NULL;
    int fd = g_file_open_tmp("test_io_stall.XXXXXX", &path, NULL);
    struct iocb request = {
        .aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = (guint32)fd, .aio_buf = (guintptr) "x", .aio_nbytes = 1};
    struct iocb *requests[] = {&request};
    struct io_event event;

    assert_int_equal(syscall(SYS_io_submit, ring, 1, requests), 1);
    assert_int_equal(syscall(SYS_io_getevents, ring, 1, 1, &event, NULL), 1);
    close(fd);
    unlink(path);
}

static void native_io_is_a_stall_while_the_probe_hangs_and_nothing_completes(void **state)
{
    g_autoptr(IoStall) stall = io_stall_new("/proc", getpid(), NFS, NO_OTHERS);
    aio_context_t ring = 0;

    assert_int_equal(syscall(SYS_io_setup, 8, &ring), 0);
    assert_false(stalled_after(stall, 0, FALSE));
    assert_false(stalled_after(stall, 60000, FALSE));
    assert_false(stalled_after(stall, 1000, TRUE));
    complete_a_request(ring);
    assert_false(stalled_after(stall, HA_HANG_STALL_MS, TRUE));
    assert_true(stalled_after(stall, HA_HANG_STALL_MS, TRUE));
    assert_int_equal(syscall(SYS_io_destroy, ring), 0);
}

/* ---- network disks ---- */

typedef struct {
    int listener, client, server;
    guint port;
} Link;

static Link link_open(void)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    Link link = {.listener = socket(AF_INET, SOCK_STREAM, 0), .client = socket(AF_INET, SOCK_STREAM, 0)};

    assert_int_equal(bind(link.listener, (struct sockaddr *)&address, len) || listen(link.listener, 1), 0);
    assert_int_equal(getsockname(link.listener, (struct sockaddr *)&address, &len), 0);
    assert_int_equal(connect(link.client, (struct sockaddr *)&address, len), 0);
    link.server = accept(link.listener, NULL, NULL);
    link.port = ntohs(address.sin_port);
    return link;
}

static void link_close(const Link *link)
{
    close(link->client);
    close(link->server);
    close(link->listener);
}

/* The pause also puts the next byte into a later tick of the kernel's clock. */
static void pass_byte(int from, int to)
{
    char byte = 0;

    assert_int_equal(write(from, &byte, 1), 1);
    assert_int_equal(read(to, &byte, 1), 1);
    g_usleep(SHARED_US);
}

static void nbd_is_stalled_by_a_request_without_answer(void **state)
{
    Link link = link_open();
    g_autofree char *key = g_strdup_printf("nbd://127.0.0.1:%u", link.port);
    g_autoptr(IoStall) stall = io_stall_new("/proc", getpid(), key, NO_OTHERS);

    pass_byte(link.server, link.client);
    assert_false(stalled_after(stall, 0, FALSE));
    assert_false(stalled_after(stall, 60000, FALSE)); /* idle */
    for (guint i = 0; i < 2; i++) {
        pass_byte(link.server, link.client);
        pass_byte(link.client, link.server);
        assert_false(stalled_after(stall, HA_HANG_STALL_MS, FALSE));
    }
    assert_true(stalled_after(stall, HA_HANG_STALL_MS, FALSE));
    link_close(&link);
}

static void iscsi_is_stalled_when_no_connection_of_its_own_answers(void **state)
{
    Link other = link_open(), redirected = link_open();
    g_autofree char *other_key = g_strdup_printf("iscsi://127.0.0.1:%u", other.port);
    const char *const others[] = {other_key, NULL};
    g_autoptr(IoStall) stall = io_stall_new("/proc", getpid(), "iscsi://127.0.0.1:1", others);

    for (guint i = 0; i < 2; i++) {
        pass_byte(redirected.server, redirected.client);
        assert_false(stalled_after(stall, IO_STALL_PING_MS, FALSE));
    }
    link_close(&redirected);
    pass_byte(other.client, other.server); /* as from a VNC viewer */
    pass_byte(other.server, other.client);
    assert_true(stalled_after(stall, IO_STALL_PING_MS, FALSE));
    link_close(&other);
}

static void pass_write(const Link *link)
{
    char piece[4096] = {0};

    for (guint64 sent = 0; sent < 2 * HA_FLOW_BYTES; sent += sizeof piece) {
        assert_int_equal(write(link->client, piece, sizeof piece), sizeof piece);
        assert_int_equal(recv(link->server, piece, sizeof piece, MSG_WAITALL), sizeof piece);
    }
    g_usleep(SHARED_US);
}

static void a_long_write_is_no_stall_while_the_server_takes_it(void **state)
{
    static const char *const protocols[] = {"nbd", "iscsi"};

    for (gsize i = 0; i < G_N_ELEMENTS(protocols); i++) {
        Link link = link_open(), migration = link_open();
        g_autofree char *key = g_strdup_printf("%s://127.0.0.1:%u", protocols[i], link.port);
        g_autoptr(IoStall) stall = io_stall_new("/proc", getpid(), key, NO_OTHERS);

        g_usleep(SHARED_US);
        assert_false(stalled_after(stall, 0, FALSE));
        for (guint round = 0; round < 3; round++) {
            pass_write(&link);
            assert_false(stalled_after(stall, IO_STALL_PING_MS, FALSE));
        }
        pass_write(&migration);
        assert_true(stalled_after(stall, IO_STALL_PING_MS, FALSE));
        link_close(&link);
        link_close(&migration);
    }
}

/* ---- which pools are watched ---- */

static gboolean all_shared(const char *path G_GNUC_UNUSED)
{
    return TRUE;
}

static void a_cdrom_or_a_kernel_is_no_disk(void **state)
{
    static const char xml[] =
        "<domain type='kvm'><name>a</name><uuid>11111111-2222-3333-4444-555555555555</uuid><memory>65536</memory>"
        "<os><type>hvm</type><kernel>/srv/boot/vmlinuz</kernel></os><devices>"
        "<disk type='file' device='cdrom'><source file='/srv/iso/a.iso'/><target dev='sda'/></disk>"
        "<disk type='file' device='disk'><source file='/srv/vms/a.img'/><target dev='vda'/></disk></devices></domain>";
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), all_shared, NULL);

    assert_int_equal(needs->disk_pools->len, 1);
    assert_string_equal(needs->disk_pools->pdata[0], NFS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_blocked_thread_is_a_stall_while_nothing_completes),
        cmocka_unit_test(native_io_is_a_stall_while_the_probe_hangs_and_nothing_completes),
        cmocka_unit_test(nbd_is_stalled_by_a_request_without_answer),
        cmocka_unit_test(iscsi_is_stalled_when_no_connection_of_its_own_answers),
        cmocka_unit_test(a_long_write_is_no_stall_while_the_server_takes_it),
        cmocka_unit_test(a_cdrom_or_a_kernel_is_no_disk),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
