/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of QEMU's connections are ended: the test itself is in its place, with connections to itself. */
#include "agent/migrate/mig_cut.h"
#include "tests/unit/support/tree.h"

#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <unistd.h>

#include <cmocka.h>

typedef struct {
    int listener, fd;
} Connection;

static Connection connect_to(const char *host)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = inet_addr(host)};
    socklen_t len = sizeof address;
    Connection made = {socket(AF_INET, SOCK_STREAM, 0), socket(AF_INET, SOCK_STREAM, 0)};

    assert_int_equal(bind(made.listener, (struct sockaddr *)&address, len), 0);
    assert_int_equal(listen(made.listener, 1), 0);
    assert_int_equal(getsockname(made.listener, (struct sockaddr *)&address, &len), 0);
    assert_int_equal(connect(made.fd, (struct sockaddr *)&address, len), 0);
    return made;
}

static gboolean carried_until_closed(Connection connection)
{
    gboolean carried = send(connection.fd, "x", 1, MSG_NOSIGNAL) == 1;

    close(connection.fd);
    close(connection.listener);
    return carried;
}

static void test_the_migration_s_alone(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("test_mig_cut.XXXXXX", NULL), *path = g_build_filename(dir, "web.pid", NULL);
    g_autofree char *pid = g_strdup_printf("%d", (int)getpid());
    Connection disk = connect_to("127.0.0.2");

    assert_null(mig_cut_new("web", NULL, "127.0.0.2", dir));
    assert_true(g_file_set_contents(path, pid, -1, NULL));
    g_autoptr(MigCut) cut = mig_cut_new("web", NULL, "127.0.0.2", dir);
    Connection stream = connect_to("127.0.0.2"), elsewhere = connect_to("127.0.0.3");
    assert_int_equal(mig_cut_silent(cut, 3600000), 0);
    assert_int_equal(mig_cut_silent(cut, 0), 1);
    assert_false(carried_until_closed(stream));
    assert_true(carried_until_closed(disk));
    assert_true(carried_until_closed(elsewhere));
    remove_tree(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_the_migration_s_alone)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
