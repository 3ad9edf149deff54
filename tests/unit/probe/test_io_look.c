/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A look at a filesystem whose server has stopped answering: a FUSE mount of this test's own. */
#include "agent/probe/io_look.h"

#include "tests/unit/support/io_loop.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <linux/fuse.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

static IoLookFound found;
static guint n_found, n_overdue, n_returned;

static void on_found(const IoLookFound *what, gpointer data)
{
    found = *what;
    n_found++;
}

static void on_overdue(gpointer data)
{
    n_overdue++;
}

static void on_returned(gpointer data)
{
    n_returned++;
}

static const IoLookHandler handler = {on_found, on_overdue, on_returned};

static gboolean has_found(void)
{
    return n_found > 0;
}

static gboolean is_overdue(void)
{
    return n_overdue > 0;
}

static gboolean has_returned(void)
{
    return n_returned > 0;
}

static void begin(const char *path, guint timeout_ms)
{
    n_found = n_overdue = n_returned = 0;
    assert_non_null(io_look_begin(path, timeout_ms, &handler, NULL, NULL));
}

static void it_says_what_is_there(void **state)
{
    struct stat st;
    assert_int_equal(stat("/", &st), 0);
    begin("/", 20000);
    assert_true(io_loop_until(has_found, 30000));
    assert_int_equal(found.error, 0);
    assert_true(S_ISDIR(found.mode));
    assert_int_equal(found.inode, st.st_ino);
    assert_true(found.total_bytes >= found.free_bytes && found.total_bytes > 0);
    begin("/nonexistent", 20000);
    assert_true(io_loop_until(has_found, 30000));
    assert_int_equal(found.error, ENOENT);
}

static void who_has_answered_is_not_overdue(void **state)
{
    begin("/", 300);
    g_usleep(1500000); /* the main loop stands still */
    assert_true(io_loop_until(has_found, 30000));
    assert_int_equal(n_overdue, 0);
    assert_int_equal(found.error, 0);
}

/* Mounts of this test's own, which the children see too: before the first of them is there. */
static gboolean may_mount;

/* Returns: FALSE when this machine lets nobody mount. */
static gboolean mount_fuse(const char *dir, int *ret_fd)
{
    g_autofree char *options = NULL;
    int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);

    if (fd < 0)
        return FALSE;
    options = g_strdup_printf("fd=%d,rootmode=40000,user_id=0,group_id=0", fd);
    if (!may_mount || mount("test", dir, "fuse", 0, options) < 0) {
        close(fd);
        return FALSE;
    }
    *ret_fd = fd;
    return TRUE;
}

static void shake_hands(int fd)
{
    char request[FUSE_MIN_READ_BUFFER];
    const struct fuse_in_header *in = (const void *)request;
    struct {
        struct fuse_out_header head;
        struct fuse_init_out init;
    } out = {.head = {.len = sizeof out},
        .init = {.major = FUSE_KERNEL_VERSION, .minor = FUSE_KERNEL_MINOR_VERSION, .max_write = 4096}};

    assert_true(read(fd, request, sizeof request) > 0);
    assert_int_equal(in->opcode, FUSE_INIT);
    out.head.unique = in->unique;
    assert_int_equal(write(fd, &out, sizeof out), sizeof out);
}

/* The server has taken the request and never answers: no signal ends the child then, and nobody waits for it. */
static void what_hangs_is_left_behind(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-look-XXXXXX", NULL);
    char request[FUSE_MIN_READ_BUFFER];
    int fd = -1;

    if (!mount_fuse(dir, &fd)) {
        g_rmdir(dir);
        skip();
    }
    shake_hands(fd);
    begin(dir, 500);
    assert_true(read(fd, request, sizeof request) > 0);
    assert_true(io_loop_until(is_overdue, 30000));
    io_loop_for(200);
    assert_int_equal(n_returned + n_found, 0);
    close(fd); /* the server is gone: the kernel answers for it */
    assert_true(io_loop_until(has_returned, 30000));
    assert_int_equal(n_found, 0);
    assert_int_equal(umount2(dir, MNT_DETACH), 0);
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_says_what_is_there),
        cmocka_unit_test(who_has_answered_is_not_overdue),
        cmocka_unit_test(what_hangs_is_left_behind),
    };
    may_mount = unshare(CLONE_NEWNS) == 0 && mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
