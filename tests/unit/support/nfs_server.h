/* SPDX-License-Identifier: GPL-2.0-or-later */
/* nfs_server - a thread that plays an NFS 4.1 server on loopback, with one client that holds a lock. */
#ifndef NFS_SERVER_H
#define NFS_SERVER_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>

#define NFS_SERVER_ADDRESS "127.0.0.1"

enum { EXCHANGE_ID = 42, CREATE_SESSION = 43, NFS_DELAY = 10008, CREDENTIAL_AT = 7 };

/* When the server frees the lock of a client that comes with a new verifier. */
typedef enum {
    NFS_LINUX,   /* at CREATE_SESSION */
    NFS_FREEBSD, /* at EXCHANGE_ID, whatever its flags */
    NFS_KEEPS,   /* never, although it accepts both; as a daemon behind a load balancer that has another client */
} NfsKind;

typedef struct {
    NfsKind kind;
    const char *owner; /* nullable: the client that holds the lock */
    int lock_fd;
    guint delays; /* so many CREATE_SESSION are answered with NFS4ERR_DELAY */
    gboolean truncates;
    guint16 port; /* set by nfs_server_start */

    GSocket *listener;
    GCancellable *stop;
    GThread *thread;
    GString *seen;
    gboolean rebooted;
} NfsServer;

static inline GSocket *nfs_listen(guint16 *ret_port)
{
    GSocket *socket = g_socket_new(G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
    g_autoptr(GSocketAddress) any = g_inet_socket_address_new_from_string(NFS_SERVER_ADDRESS, 0);

    assert_true(g_socket_bind(socket, any, FALSE, NULL) && g_socket_listen(socket, NULL));
    g_autoptr(GSocketAddress) own = g_socket_get_local_address(socket, NULL);
    *ret_port = g_inet_socket_address_get_port((GInetSocketAddress *)own);
    return socket;
}

static inline guint32 nfs_carry_out(NfsServer *server, const guint32 *operation)
{
    guint32 code = g_ntohl(operation[0]);

    g_string_append_printf(server->seen, "%u ", code);
    if (code == EXCHANGE_ID) {
        g_autofree char *owner = g_strndup((const char *)(operation + 4), g_ntohl(operation[3]));
        server->rebooted = g_strcmp0(owner, server->owner) == 0;
    }
    if (code == CREATE_SESSION && server->delays) {
        server->delays--;
        return NFS_DELAY;
    }
    if (server->rebooted && (server->kind == NFS_FREEBSD || (server->kind == NFS_LINUX && code == CREATE_SESSION)))
        fcntl(server->lock_fd, F_SETLK, &(struct flock){.l_type = F_UNLCK});
    return 0;
}

static inline gpointer nfs_serve(gpointer data)
{
    NfsServer *server = data;
    guint32 record[256], *call = record + 1;

    for (GSocket *peer; (peer = g_socket_accept(server->listener, server->stop, NULL)); g_object_unref(peer)) {
        while (g_socket_receive(peer, (char *)record, sizeof record, NULL, NULL) > 0) {
            const guint32 *operation = call + CREDENTIAL_AT + 1 + g_ntohl(call[CREDENTIAL_AT]) / 4 + 5;
            guint32 status = nfs_carry_out(server, operation), len = server->truncates ? 48 : 60;
            guint32 reply[16] = {g_htonl(0x80000000U | len), call[0], g_htonl(1), [7] = g_htonl(status)};
            g_socket_send(peer, (const char *)reply, len + 4, NULL, NULL);
        }
    }
    return NULL;
}

static inline void nfs_server_start(NfsServer *server)
{
    server->listener = nfs_listen(&server->port);
    server->stop = g_cancellable_new();
    server->seen = g_string_new(NULL);
    server->thread = g_thread_new("nfs", nfs_serve, server);
}

/* Stops the server, and asserts the numbers of the operations that it has received. */
static inline void nfs_server_saw(NfsServer *server, const char *operations)
{
    g_cancellable_cancel(server->stop);
    g_thread_join(server->thread);
    assert_string_equal(server->seen->str, operations);
    g_string_free(server->seen, TRUE);
    g_object_unref(server->stop);
    g_object_unref(server->listener);
}

#endif
