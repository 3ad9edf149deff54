/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests that end an NFS lease. */
#include "agent/local/io_nfs_lease.h"
#include "tests/unit/support/nfs_server.h"

static void busy_broken_and_silent_servers(void **state)
{
    NfsServer busy = {.delays = 1}, broken = {.truncates = TRUE};
    HaNfsClient client = {2, (char *)NFS_SERVER_ADDRESS, 0, NULL, (char *)"Linux NFSv4.2 node2"};
    g_autoptr(GSocket) silent = nfs_listen(&client.port);
    g_autoptr(GError) error = NULL;

    assert_false(io_nfs_lease_end(&client, 100, &error));
    assert_true(g_error_matches(error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT));
    nfs_server_start(&busy);
    client.port = busy.port;
    assert_true(io_nfs_lease_end(&client, 60000, NULL));
    nfs_server_saw(&busy, "42 43 43 44 57 ");
    nfs_server_start(&broken);
    client.port = broken.port;
    assert_false(io_nfs_lease_end(&client, 60000, NULL));
    nfs_server_saw(&broken, "42 ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(busy_broken_and_silent_servers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
