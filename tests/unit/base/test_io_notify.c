/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What systemd hears, on a socket of the test's own. */
#include "agent/base/io_notify.h"

#include <glib/gstdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static void hears(int fd, const char *want)
{
    char text[64] = "";
    assert_int_equal(recv(fd, text, sizeof text - 1, 0), strlen(want));
    assert_string_equal(text, want);
}

static void it_is_ready_and_stays_alive(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("test_io_notify.XXXXXX", NULL);
    g_autofree char *path = g_build_filename(dir, "notify", NULL);
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    g_strlcpy(address.sun_path, path, sizeof address.sun_path);
    assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof address), 0);
    g_setenv("NOTIFY_SOCKET", path, TRUE);
    g_setenv("WATCHDOG_USEC", "40000", TRUE);
    io_notify_begin();
    hears(fd, "READY=1");
    g_main_context_iteration(NULL, TRUE);
    hears(fd, "WATCHDOG=1");
    close(fd);
    g_unlink(path);
    g_rmdir(dir);
}

static void without_systemd_nothing_is_said(void **state)
{
    g_unsetenv("NOTIFY_SOCKET");
    assert_false(io_notify_send("READY=1"));
    g_setenv("NOTIFY_SOCKET", "vsock:2:1", TRUE);
    assert_false(io_notify_send("READY=1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_ready_and_stays_alive),
        cmocka_unit_test(without_systemd_nothing_is_said),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
