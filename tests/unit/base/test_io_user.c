/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who QEMU's user is, and file access as that user. Changing users needs root. */
#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/fsuid.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#define UID 54321
#define GID 54322

static char *dir, *conf;

static void configure(const char *text)
{
    assert_true(g_file_set_contents(conf, text, -1, NULL));
}

static IoUser test_user(void)
{
    IoUser user;
    if (geteuid() != 0)
        skip();
    configure("user = \"+54321\"\ngroup = \"+54322\"\n");
    assert_true(io_user_qemu(&user));
    return user;
}

static void qemu_conf_names_the_user(void **state)
{
    IoUser user;
    configure("#user = \"nobody\"\nswtpm_user = \"nobody\"\n user=\"root\"\ngroup = \"+77\" # comment\n");
    assert_true(io_user_qemu(&user));
    assert_string_equal(user.name, "root");
    assert_int_equal(user.uid, 0);
    assert_int_equal(user.gid, 77);
    configure("user = \"no-such-user\"\n");
    assert_false(io_user_qemu(&user));
    configure("user = \"root\"\ngroup = \"no-such-group\"\n");
    assert_false(io_user_qemu(&user));
}

static void a_thread_creates_files_as_the_user(void **state)
{
    IoUser user = test_user(), before;
    g_autofree char *path = g_build_filename(dir, "image", NULL);
    struct stat st;

    assert_int_equal(io_user_enter(&user, &before), 0);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    io_user_leave(&before);
    assert_true(fd >= 0 && fstat(fd, &st) == 0 && close(fd) == 0);
    assert_int_equal(st.st_uid, UID);
    assert_int_equal(st.st_gid, GID);
    assert_int_equal(setfsuid((uid_t)-1), 0);
    assert_int_equal(io_user_unlink(path), 0);
}

/* Fails with *@data for root, as a server that squashes root does. */
static int squashed(void *data)
{
    int uid = setfsuid((uid_t)-1);
    errno = *(int *)data;
    return uid == 0 ? -1 : uid;
}

static void only_a_denied_call_is_repeated(void **state)
{
    test_user();
    assert_int_equal(io_user_retry(squashed, &(int){EACCES}), UID);
    assert_int_equal(io_user_retry(squashed, &(int){EPERM}), UID);
    assert_int_equal(io_user_retry(squashed, &(int){EIO}), -1);
    assert_int_equal(errno, EIO);
}

static void a_child_drops_root(void **state)
{
    IoUser user = test_user();
    int status = -1;
    pid_t pid = fork();
    if (pid == 0)
        _exit(io_user_become(&user) == 0 && getuid() == UID && getgid() == GID && setuid(0) < 0 ? 0 : 1);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_int_equal(status, 0);
}

static int set_up(void **state)
{
    dir = g_dir_make_tmp("hactl-user-XXXXXX", NULL);
    conf = g_build_filename(dir, "qemu.conf", NULL);
    g_setenv(IO_USER_QEMU_CONF_ENV, conf, TRUE);
    return g_chmod(dir, 0777);
}

static int tear_down(void **state)
{
    int failed = g_unlink(conf) != 0 || g_rmdir(dir) != 0;
    g_free(conf);
    g_free(dir);
    return failed;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(qemu_conf_names_the_user),
        cmocka_unit_test(a_thread_creates_files_as_the_user),
        cmocka_unit_test(only_a_denied_call_is_repeated),
        cmocka_unit_test(a_child_drops_root),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
