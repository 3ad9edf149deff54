/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Descriptors that fail while their file works. The lab case machines_lost_locks has a real one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/probe/io_stale.h"
#include "agent/probe/io_stale_work.h"

#include <fcntl.h>
#include <unistd.h>

#define PATIENCE_US ((gint64)60 * G_USEC_PER_SEC)

static int open_new_file(int access)
{
    g_autofree char *path = NULL;
    int made = g_file_open_tmp("hactl-stale-XXXXXX", &path, NULL), fd = open(path, access);

    assert_int_equal(write(made, "image", 5), 5);
    assert_true(fd >= 0 && close(made) == 0 && unlink(path) == 0);
    return fd;
}

static gboolean is_stale(int fd)
{
    gboolean stale = FALSE;

    io_stale_work(&(IoStaleWork){getpid(), fd}, &stale);
    assert_int_equal(close(fd), 0);
    return stale;
}

/* A descriptor for writing stands in for one whose lock is lost: each read through it fails. */
static void only_a_file_that_works_when_reopened_is_stale(void **state)
{
    assert_true(is_stale(open_new_file(O_WRONLY)));
    assert_false(is_stale(open_new_file(O_RDWR)));
    assert_false(is_stale(open("/proc/self/mem", O_RDONLY))); /* EIO through every descriptor */
    assert_false(is_stale(open("/dev/null", O_WRONLY)));
}

static void a_log_file_does_not_count(void **state)
{
    int image = open_new_file(O_RDWR), log = open_new_file(O_WRONLY);

    assert_null(io_stale_find(getpid(), g_get_monotonic_time() + PATIENCE_US));
    assert_int_equal(close(image) | close(log), 0);
}

static void the_holders_lock_and_position_stay(void **state)
{
    int image = open_new_file(O_RDWR);
    g_autofree char *link = g_strdup_printf("/proc/self/fd/%d", image);
    int other = open(link, O_RDWR);
    struct flock held = {.l_type = F_RDLCK, .l_start = 101, .l_len = 1}, test = {.l_type = F_WRLCK};

    assert_int_equal(fcntl(image, F_OFD_SETLK, &held), 0);
    assert_false(is_stale(dup(image)));
    assert_int_equal(fcntl(other, F_OFD_GETLK, &test), 0);
    assert_int_equal(test.l_type, F_RDLCK);
    assert_int_equal(lseek(image, 0, SEEK_CUR), 0);
    assert_int_equal(close(image) | close(other), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_file_that_works_when_reopened_is_stale),
        cmocka_unit_test(a_log_file_does_not_count),
        cmocka_unit_test(the_holders_lock_and_position_stay),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
