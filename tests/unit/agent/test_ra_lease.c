/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Ending a fenced host's NFS lease. A thread plays the server, whose lock on the image ends with CREATE_SESSION. */
#include <fcntl.h>
#include <gio/gio.h>

#include "agent/io/storage/io_nfs_lease.h"
#include "resource-agents/ra_lease.h"
#include "tests/unit/ra_world.h"

#define OWNER "Linux NFSv4.2 node2"
#define SILENT "127.0.0.2"  /* drops connections, as a host that is off */
#define REFUSES "127.0.0.3" /* as a host that is booting */

enum { EXCHANGE_ID = 42, CREATE_SESSION = 43, NOENT = 2, DELAY = 10008, NOT_SAME = 10027, CREDENTIAL = 7 };

typedef struct {
    GSocket *listener;
    GCancellable *stop;
    GThread *thread;
    GString *seen;
    guint16 port;
    int lock_fd;
    guint delays;
    gboolean truncates;
} Server;

static GSocket *listen_at(const char *ip, gint backlog, guint16 *ret_port)
{
    GSocket *socket = g_socket_new(G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
    g_autoptr(GSocketAddress) any = g_inet_socket_address_new_from_string(ip, 0);

    g_socket_set_listen_backlog(socket, backlog);
    assert_true(g_socket_bind(socket, any, FALSE, NULL) && g_socket_listen(socket, NULL));
    g_autoptr(GSocketAddress) own = g_socket_get_local_address(socket, NULL);
    *ret_port = g_inet_socket_address_get_port((GInetSocketAddress *)own);
    return socket;
}

static guint32 carry_out(Server *server, const guint32 *operation)
{
    g_string_append_printf(server->seen, "%u ", g_ntohl(operation[0]));
    if (g_ntohl(operation[0]) == EXCHANGE_ID) {
        guint32 len = g_ntohl(operation[3]);
        gboolean known = len == strlen(OWNER) && memcmp(operation + 4, OWNER, len) == 0;
        return !known ? NOENT : operation[4 + (len + 3) / 4] ? NOT_SAME : 0;
    }
    if (server->delays) {
        server->delays--;
        return DELAY;
    }
    if (g_ntohl(operation[0]) == CREATE_SESSION && server->lock_fd)
        fcntl(server->lock_fd, F_SETLK, &(struct flock){.l_type = F_UNLCK});
    return 0;
}

static gpointer serve(gpointer data)
{
    Server *server = data;
    guint32 record[256], *call = record + 1;

    for (GSocket *peer; (peer = g_socket_accept(server->listener, server->stop, NULL)); g_object_unref(peer)) {
        while (g_socket_receive(peer, (char *)record, sizeof record, NULL, NULL) > 0) {
            const guint32 *operation = call + CREDENTIAL + 1 + g_ntohl(call[CREDENTIAL]) / 4 + 5;
            guint32 status = carry_out(server, operation), len = server->truncates ? 48 : 60;
            guint32 reply[16] = {g_htonl(0x80000000U | len), call[0], g_htonl(1), [7] = g_htonl(status)};
            g_socket_send(peer, (const char *)reply, len + 4, NULL, NULL);
        }
    }
    return NULL;
}

static void server_start(Server *server)
{
    server->listener = listen_at("127.0.0.1", 4, &server->port);
    server->stop = g_cancellable_new();
    server->seen = g_string_new(NULL);
    server->thread = g_thread_new("nfs", serve, server);
}

static void server_saw(Server *server, const char *operations)
{
    g_cancellable_cancel(server->stop);
    g_thread_join(server->thread);
    assert_string_equal(server->seen->str, operations);
    g_string_free(server->seen, TRUE);
    g_object_unref(server->stop);
    g_object_unref(server->listener);
}

static HaNfsClient client_of(guint16 port, const char *owner)
{
    return (HaNfsClient){2, (char *)"127.0.0.1", port, NULL, (char *)owner};
}

static void a_question_creates_no_session(void **state)
{
    Server server = {0};
    g_autoptr(GError) error = NULL;

    server_start(&server);
    HaNfsClient known = client_of(server.port, OWNER), unknown = client_of(server.port, "other");
    assert_true(io_nfs_lease_find(&known, 60000, NULL));
    assert_false(io_nfs_lease_find(&unknown, 60000, &error));
    assert_true(g_error_matches(error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED));
    server_saw(&server, "42 42 ");
}

static void busy_broken_and_silent_servers(void **state)
{
    Server busy = {.delays = 1}, broken = {.truncates = TRUE};
    HaNfsClient client = client_of(0, OWNER);
    g_autoptr(GSocket) silent = listen_at("127.0.0.1", 4, &client.port);
    g_autoptr(GError) error = NULL;

    assert_false(io_nfs_lease_end(&client, 100, &error));
    assert_true(g_error_matches(error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT));
    server_start(&busy);
    client.port = busy.port;
    assert_true(io_nfs_lease_end(&client, 60000, NULL));
    server_saw(&busy, "42 43 43 44 57 ");
    server_start(&broken);
    client.port = broken.port;
    assert_false(io_nfs_lease_end(&client, 60000, NULL));
    server_saw(&broken, "42 ");
}

typedef struct {
    const char *peers, *node, *address, *vm;
    gboolean locked, watched;
    const char *operations;
} Row;

static void try_row(const World *world, const Row *row, guint16 libvirt_port)
{
    g_autofree char *image = g_build_filename(world->dir, "web1.img", NULL);
    g_autofree char *xml =
        g_strdup_printf("<domain><devices><disk><source file='%s'/></disk></devices></domain>", image);
    g_autofree char *uri = g_strdup_printf("qemu+tcp://%%s:%u/system", libvirt_port);
    RaEnv env = {.vm = (char *)"web1", .run_dir = world->dir, .peers = (char *)row->peers, .migration_uri = uri};
    g_autofree char *leases = ra_env_path(&env, ST_LEASES), *watched = ra_env_path(&env, ST_LOCKS_WATCHED);
    Server server = {.lock_fd = open(image, O_RDWR | O_CREAT | O_CLOEXEC, 0600)};

    assert_int_equal(fcntl(server.lock_fd, F_SETLK, &(struct flock){.l_type = row->locked ? F_WRLCK : F_UNLCK}), 0);
    server_start(&server);
    g_autofree char *client = g_strdup_printf("2 127.0.0.1 %u %s " OWNER, server.port, row->address);
    g_autofree char *escaped = g_uri_escape_string(client, NULL, TRUE),
                    *point = g_uri_escape_string(world->dir, NULL, TRUE);
    g_autofree char *text =
        g_strdup_printf("mount %s %s %s\nvm %s %s\n", row->node, point, escaped, row->vm, row->node);
    assert_true(st_file_write(leases, text, NULL) && st_file_write(watched, "", NULL));
    if (!row->watched)
        assert_int_equal(unlink(watched), 0);
    assert_int_equal(ra_lease_end(&env, xml), *row->operations != '\0');
    server_saw(&server, row->operations);
    close(server.lock_fd);
}

static void only_a_dead_holder_loses_its_lease(void **state)
{
    static const Row rows[] = {
        {SILENT "-", SILENT, SILENT, "web1", TRUE, TRUE, "42 43 44 57 "},
        {SILENT, SILENT, SILENT, "web1", TRUE, TRUE, ""},       /* it is a member */
        {REFUSES "-", REFUSES, SILENT, "web1", TRUE, TRUE, ""}, /* it answers in the cluster's network */
        {SILENT "-", SILENT, REFUSES, "web1", TRUE, TRUE, ""},  /* or in that of the storage */
        {SILENT "-", SILENT, SILENT, "web2", TRUE, TRUE, ""},   /* it ran another VM */
        {SILENT "-", SILENT, SILENT, "web1", FALSE, TRUE, ""},  /* it has mounted the export again */
        {SILENT "-", SILENT, SILENT, "web1", TRUE, FALSE, ""},  /* hactld has left an old list behind */
    };
    guint16 port = 0;
    g_autoptr(GSocket) silent = listen_at(SILENT, 0, &port);
    g_autoptr(GSocketAddress) address = g_socket_get_local_address(silent, NULL);
    g_autoptr(GSocket) filler = g_socket_new(G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);

    assert_true(g_socket_connect(filler, address, NULL, NULL)); /* its queue is full now */
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        try_row(*state, &rows[i], port);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(a_question_creates_no_session),
        WORLD_TEST(busy_broken_and_silent_servers),
        WORLD_TEST(only_a_dead_holder_loses_its_lease),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
