/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A thousand pools, some of them on a FUSE mount of this test's own whose server takes requests and does not answer. */
#include "agent/io/storage/io_storage.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/mount/io_mount.h"
#include "agent/io/storage/io_backend.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_report.h"
#include "agent/wire/wire_pool.h"
#include "tests/unit/support/core_fixture.h"
#include "tests/unit/support/io_loop.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <linux/fuse.h>
#include <sched.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/uio.h>
#include <unistd.h>

#define LIMIT_MS 120000
#define SLOW_MS (IO_STORAGE_PROBE_MS + 1000)

static gboolean may_mount;
static char *top;
static IoStorage *storage;
static GPtrArray *keys;

/* ---- a file system in which every name is a directory, and that hangs on demand ---- */

typedef struct {
    guint64 unique;
    gint64 due_ms;
} Delayed;

static struct {
    int fd;
    char *dir;
    const char *hang_on; /* a lookup of a name with this prefix gets no answer; NULL: all are answered */
    GArray *held;        /* guint64: those requests */
    gboolean slow;       /* statfs takes SLOW_MS */
    GArray *delayed;     /* Delayed: those requests, the oldest first */
    gint deaf;           /* requests are not read, so that their senders can be killed, as on NFS */
    gint killable;       /* a held request ends when its sender is killed */
    gint n_killed;       /* those requests */
} fuse;

static gint64 now_ms(void)
{
    return g_get_monotonic_time() / 1000;
}

static void reply(guint64 unique, int error, const void *body, gsize bytes)
{
    struct fuse_out_header head = {.len = (guint32)(sizeof head + bytes), .error = -error, .unique = unique};
    struct iovec parts[] = {{&head, sizeof head}, {(void *)body, bytes}};

    assert_true(writev(fuse.fd, parts, 2) > 0 || errno == ENOENT);
}

static void answer(const struct fuse_in_header *in)
{
    const char *name = (const char *)(in + 1);
    struct fuse_attr attr = {.ino = in->nodeid, .mode = S_IFDIR | 0755, .nlink = 2};

    if (in->opcode == FUSE_INIT) {
        struct fuse_init_out out = {
            .major = FUSE_KERNEL_VERSION, .minor = 31, .max_write = 4096, .flags = FUSE_PARALLEL_DIROPS};
        reply(in->unique, 0, &out, sizeof out);
    } else if (in->opcode == FUSE_LOOKUP && fuse.hang_on && g_str_has_prefix(name, fuse.hang_on)) {
        g_array_append_val(fuse.held, in->unique);
    } else if (in->opcode == FUSE_LOOKUP) {
        attr.ino = g_str_hash(name);
        reply(in->unique, 0, &(struct fuse_entry_out){.nodeid = attr.ino, .attr = attr}, sizeof(struct fuse_entry_out));
    } else if (in->opcode == FUSE_GETATTR) {
        reply(in->unique, 0, &(struct fuse_attr_out){.attr = attr}, sizeof(struct fuse_attr_out));
    } else if (in->opcode == FUSE_STATFS && fuse.slow) {
        g_array_append_vals(fuse.delayed, &(Delayed){in->unique, now_ms() + SLOW_MS}, 1);
    } else if (in->opcode == FUSE_STATFS) {
        reply(in->unique, 0, &(struct fuse_statfs_out){0}, sizeof(struct fuse_statfs_out));
    } else if (in->opcode == FUSE_OPENDIR) {
        reply(in->unique, 0, &(struct fuse_open_out){0}, sizeof(struct fuse_open_out));
    } else if (in->opcode == FUSE_INTERRUPT && g_atomic_int_get(&fuse.killable)) {
        reply(((const struct fuse_interrupt_in *)(in + 1))->unique, EINTR, NULL, 0);
        g_atomic_int_inc(&fuse.n_killed);
    } else if (in->opcode != FUSE_FORGET && in->opcode != FUSE_BATCH_FORGET && in->opcode != FUSE_INTERRUPT) {
        reply(in->unique, ENOSYS, NULL, 0);
    }
}

static GMutex lock;
static GThread *server;
static gint serving;

static void answer_delayed(void)
{
    while (fuse.delayed->len && g_array_index(fuse.delayed, Delayed, 0).due_ms <= now_ms()) {
        reply(g_array_index(fuse.delayed, Delayed, 0).unique, 0, &(struct fuse_statfs_out){0},
            sizeof(struct fuse_statfs_out));
        g_array_remove_index(fuse.delayed, 0);
    }
}

/* In a thread: hactld itself reads links on a path that has just answered. */
static gpointer serve(gpointer data)
{
    static guint64 request[FUSE_MIN_READ_BUFFER];

    while (g_atomic_int_get(&serving)) {
        answer_delayed();
        if (g_poll(&(GPollFD){.fd = fuse.fd, .events = G_IO_IN}, g_atomic_int_get(&fuse.deaf) ? 0 : 1, 50) <= 0 ||
            read(fuse.fd, request, sizeof request) <= 0)
            continue;
        g_mutex_lock(&lock);
        answer((const void *)request);
        g_mutex_unlock(&lock);
    }
    return NULL;
}

static void hang_on(const char *prefix)
{
    g_mutex_lock(&lock);
    fuse.hang_on = prefix;
    for (guint i = 0; !prefix && i < fuse.held->len; i++)
        reply(g_array_index(fuse.held, guint64, i), EIO, NULL, 0);
    if (!prefix)
        g_array_set_size(fuse.held, 0);
    g_mutex_unlock(&lock);
}

static void slow_down(void)
{
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&lock);
    fuse.slow = TRUE;
}

static guint n_held(void)
{
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&lock);
    return fuse.held->len;
}

static void mount_fuse(void)
{
    fuse.fd = may_mount ? open("/dev/fuse", O_RDWR | O_NONBLOCK | O_CLOEXEC) : -1;
    if (fuse.fd < 0)
        skip();
    g_autofree char *options = g_strdup_printf("fd=%d,rootmode=40000,user_id=0,group_id=0", fuse.fd);
    fuse.dir = g_build_filename(top, "a-nas", NULL); /* sorted before the healthy pools */
    fuse.held = g_array_new(FALSE, FALSE, sizeof(guint64));
    fuse.delayed = g_array_new(FALSE, FALSE, sizeof(Delayed));
    fuse.hang_on = NULL;
    fuse.slow = fuse.deaf = fuse.killable = FALSE;
    fuse.n_killed = 0;
    assert_int_equal(g_mkdir(fuse.dir, 0700), 0);
    assert_int_equal(mount("nas1:/vms", fuse.dir, "fuse.glusterfs", 0, options), 0);
    serving = TRUE;
    server = g_thread_new("fuse", serve, NULL);
}

/* ---- pools ---- */

static guint n_losses;

static void on_changed(const char *key, gboolean ok, gpointer data)
{
    n_losses += !ok;
}

static void add_pools(const char *dir, const char *prefix, guint n)
{
    for (guint i = 0; i < n; i++) {
        g_autofree char *path = g_strdup_printf("%s/%s%04u", dir, prefix, i);
        assert_true(dir != top || g_mkdir(path, 0700) == 0);
        g_ptr_array_add(keys, g_strconcat("file:", path, NULL));
    }
}

static void begin(guint period_ms)
{
    storage = io_storage_new(period_ms, &(IoStorageHandler){on_changed}, NULL);
    io_storage_set_keys(storage, keys);
}

static guint wanted_ok, wanted_bad;

static gboolean is_as_wanted(void)
{
    g_autoptr(HaReport) report = ha_report_new("node1", 1);
    guint ok = 0;

    io_storage_fill(storage, report);
    for (guint i = 0; i < report->storage->len; i++)
        ok += ((const HaReportStorage *)report->storage->pdata[i])->ok;
    return ok == wanted_ok && report->storage->len - ok == wanted_bad;
}

static void await(guint ok, guint bad)
{
    wanted_ok = ok;
    wanted_bad = bad;
    assert_true(io_loop_until(is_as_wanted, LIMIT_MS));
}

static void every_pool_gets_a_verdict_and_keeps_being_probed(void **state)
{
    add_pools(top, "vm", 1500);
    begin(1000);
    await(1500, 0);
    assert_int_equal(g_rmdir((const char *)keys->pdata[1499] + strlen("file:")), 0);
    await(1499, 1);
}

static void a_hung_mount_is_known_for_all_its_pools_and_starves_no_other(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "vm", 600);
    add_pools(top, "vm", 400);
    begin(1000);
    await(1000, 0);
    hang_on("vm");
    await(400, 600);
    assert_int_equal(g_rmdir((const char *)keys->pdata[999] + strlen("file:")), 0);
    await(399, 601);
    assert_in_range(n_held(), 1, IO_STORAGE_HUNG_MAX);
    hang_on(NULL);
    await(999, 1);
}

static void a_few_hung_pools_do_not_condemn_their_mount(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "bad", 8);
    add_pools(fuse.dir, "vm", 200);
    hang_on("bad");
    begin(1000);
    await(200, 8);
    assert_int_equal(n_held(), 8);
}

static gboolean four_were_killed(void)
{
    return g_atomic_int_get(&fuse.n_killed) >= 4;
}

static void only_four_probes_of_a_mount_get_extra_time(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "vm", 8);
    begin(1000);
    await(8, 0);
    g_atomic_int_set(&fuse.killable, TRUE);
    hang_on("vm");
    assert_true(io_loop_until(four_were_killed, 30000)); /* the extra time alone is that long */
}

/* A VM with io='native' counts as hung only if this holds for 5 s without a break. */
static void a_hang_holds_while_killed_probes_are_repeated(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "vm", 8);
    begin(1000);
    await(8, 0);
    g_atomic_int_set(&fuse.deaf, TRUE);
    await(0, 8);
    for (gint64 end_ms = now_ms() + 6000; now_ms() < end_ms; io_loop_for(100)) {
        for (guint i = 0; i < keys->len; i++) {
            IoStorageLoss loss;
            assert_true(io_storage_lost(storage, keys->pdata[i], &loss));
            assert_true(loss.probe_hangs);
        }
    }
}

static gboolean is_called_slow(void)
{
    g_autoptr(HaReport) report = ha_report_new("node1", 1);

    io_storage_fill(storage, report);
    return ((const HaReportStorage *)report->storage->pdata[0])->slow;
}

static void a_pool_that_answers_late_is_slow_and_not_lost(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "vm", 1);
    begin(1000);
    await(1, 0);
    n_losses = 0;
    slow_down();
    await(0, 1);
    await(1, 0);
    assert_true(io_loop_until(is_called_slow, LIMIT_MS));
    assert_int_equal(n_losses, 1);
}

static gint64 slow_since_ms;

static gboolean lost_pools_have_a_recent_answer(void)
{
    IoStorageLoss loss;

    for (guint i = 0; i < keys->len; i++)
        if (io_storage_lost(storage, keys->pdata[i], &loss) && loss.good_ms < slow_since_ms + SLOW_MS)
            return FALSE;
    return io_storage_any_lost(storage);
}

static void a_slow_mount_answers_for_the_pools_that_await_their_turn(void **state)
{
    mount_fuse();
    add_pools(fuse.dir, "vm", 200);
    begin(1000);
    await(200, 0);
    slow_since_ms = now_ms();
    slow_down();
    assert_true(io_loop_until(lost_pools_have_a_recent_answer, LIMIT_MS));
}

/* ---- backends ---- */

static void backends_of_paths(void **state)
{
    mount_fuse();
    g_autofree char *link = g_build_filename(top, "link", NULL), *through = g_build_filename(link, "vm1", NULL);
    assert_int_equal(symlink("a-nas", link), 0);
    hang_on("");
    g_autofree char *name = io_backend_of(through, FALSE, TRUE), *type = io_mount_shared_type(through);
    assert_string_equal(name, "server nas1");
    assert_string_equal(io_backend_shared_type(through), type);
    assert_null(io_backend_shared_type("/proc/self"));
    assert_int_equal(n_held(), 0);
}

static void a_volume_has_the_backend_of_its_lun(void **state)
{
    g_autofree char *part = g_build_filename(top, "host3/session1/target3:0:0/3:0:0:7/block/sdh/sdh1", NULL);
    g_autofree char *mark = g_build_filename(part, "partition", NULL), *volume = g_build_filename(top, "dm-4", NULL);
    g_autofree char *slaves = g_build_filename(volume, "slaves", NULL), *slave = g_build_filename(slaves, "sdh1", NULL);
    assert_true(g_mkdir_with_parents(part, 0700) == 0 && g_mkdir_with_parents(slaves, 0700) == 0);
    assert_true(g_file_set_contents(mark, "1", -1, NULL) && symlink(part, slave) == 0);
    g_autofree char *name = io_backend_of_device(volume);
    assert_string_equal(name, "SCSI target3:0:0");
}

/* ---- reports ---- */

static HaReport *report_with(guint n, int key_bytes)
{
    HaReport *report = ha_report_new("node1", 1);
    for (guint i = 0; i < n; i++) {
        g_autofree char *key = g_strdup_printf("block:/dev/%0*u", key_bytes, i);
        g_ptr_array_add(report->storage, ha_report_storage_new(key, TRUE, NULL));
    }
    g_ptr_array_add(report->storage, ha_report_storage_new("machine:x86_64/pc", TRUE, NULL));
    return report;
}

static void earlier_releases_can_read_a_long_report(void **state)
{
    g_autoptr(HaReport) report = report_with(2500, 40);
    g_autoptr(GBytes) frame = wire_cast_report(report, 1, NULL);
    gsize len = 0;
    const guint8 *bytes = g_bytes_get_data(frame, &len);
    Hactl__Cast *raw = hactl__cast__unpack(NULL, len - WIRE_FRAME_HEADER_BYTES, bytes + WIRE_FRAME_HEADER_BYTES);
    assert_int_equal(raw->report->n_storage, 1024);
    assert_string_equal(raw->report->storage[1023]->key, "machine:x86_64/pc");
    g_autoptr(HaReport) taken = wire_report_take(raw->report, NULL);
    assert_int_equal(taken->storage->len, 2501);
    assert_non_null(ha_report_find_storage(taken, "machine:x86_64/pc"));
    hactl__cast__free_unpacked(raw, NULL);
}

static void what_does_not_fit_is_a_critical_problem(void **state)
{
    g_autoptr(HaReport) report = report_with(2500, 400);
    guint left_out = wire_pool_trim(report->storage);
    g_autoptr(GBytes) frame = wire_cast_report(report, 1, NULL);
    assert_int_equal(left_out + report->storage->len, 2501);
    assert_in_range(g_bytes_get_size(frame), WIRE_POOLS_BYTES_MAX - 4096, WIRE_POOLS_BYTES_MAX + 4096);
    assert_non_null(ha_report_find_storage(report, "machine:x86_64/pc"));

    g_autoptr(HaView) view = fixture_new(2);
    g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_GROUND_POOLS, "", NULL, 77));
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *concern = concerns->pdata[0];
    assert_int_equal(concern->severity, HA_FINDING_ERROR);
    assert_non_null(strstr(concern->text, "77 more pools"));
}

static int set_up(void **state)
{
    top = g_dir_make_tmp("hactl-pools-XXXXXX", NULL);
    keys = g_ptr_array_new_with_free_func(g_free);
    return top == NULL;
}

static int tear_down(void **state)
{
    const char *argv[] = {"rm", "-r", "--one-file-system", top, NULL};
    int status = 0;

    g_clear_pointer(&storage, io_storage_free);
    if (server) {
        g_atomic_int_set(&serving, FALSE);
        g_thread_join(g_steal_pointer(&server));
        close(fuse.fd);
        umount2(fuse.dir, MNT_DETACH);
        g_free(fuse.dir);
        g_array_unref(fuse.held);
        g_array_unref(fuse.delayed);
    }
    gboolean ran = g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL);
    g_ptr_array_unref(keys);
    g_free(top);
    return !ran || status != 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_pool_gets_a_verdict_and_keeps_being_probed),
        TEST(a_hung_mount_is_known_for_all_its_pools_and_starves_no_other),
        TEST(a_few_hung_pools_do_not_condemn_their_mount),
        TEST(only_four_probes_of_a_mount_get_extra_time),
        TEST(a_hang_holds_while_killed_probes_are_repeated),
        TEST(a_pool_that_answers_late_is_slow_and_not_lost),
        TEST(a_slow_mount_answers_for_the_pools_that_await_their_turn),
        TEST(backends_of_paths),
        TEST(a_volume_has_the_backend_of_its_lun),
        TEST(earlier_releases_can_read_a_long_report),
        TEST(what_does_not_fit_is_a_critical_problem),
    };
    may_mount = unshare(CLONE_NEWNS) == 0 && mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
