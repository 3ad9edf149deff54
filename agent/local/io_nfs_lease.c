/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_nfs_lease.h"

#include <gio/gio.h>
#include <string.h>
#include <sys/socket.h>

#define LAST_FRAGMENT 0x80000000U
#define REPLY_BYTES_MAX 8192U
#define PORT_LOW 665 /* the privileged ports that Linux's client uses; many servers accept no others */
#define PORT_HIGH 1023
#define BUSY_MS 100U

enum { RPC_CALL = 0, RPC_REPLY = 1, RPC_VERSION = 2, AUTH_NONE = 0, AUTH_SYS = 1 };
enum { NFS_PROGRAM = 100003, NFS_VERSION = 4, NFS_COMPOUND = 1, CALLBACK_PROGRAM = 0x40000000 };
enum { EXCHANGE_ID = 42, CREATE_SESSION = 43, DESTROY_SESSION = 44, DESTROY_CLIENTID = 57 };
enum { NFS_OK = 0, NFS_DELAY = 10008 };
enum { PROTECT_NONE = 0 };

typedef struct {
    const HaNfsClient *client;
    GSocket *socket;
    gint64 end_us;
    guint32 xid;
    guint32 status, result[4]; /* of the last operation; its first words */
} Link;

/* ---- XDR ---- */

static void put_words(GByteArray *out, const guint32 *words, gsize n)
{
    for (gsize i = 0; i < n; i++) {
        guint32 word = g_htonl(words[i]);
        g_byte_array_append(out, (const guint8 *)&word, sizeof word);
    }
}

#define PUT(out, ...) put_words(out, (const guint32[]){__VA_ARGS__}, G_N_ELEMENTS(((const guint32[]){__VA_ARGS__})))

static void put_opaque(GByteArray *out, const void *bytes, gsize len)
{
    static const guint8 padding[3];

    PUT(out, (guint32)len);
    g_byte_array_append(out, bytes, (guint)len);
    g_byte_array_append(out, padding, (guint)((4 - len % 4) % 4));
}

typedef struct {
    const GByteArray *bytes;
    guint64 at; /* beyond the end if they were too few */
} Reader;

static guint32 take(Reader *reader)
{
    guint32 word = 0;

    if (reader->at + sizeof word <= reader->bytes->len)
        memcpy(&word, reader->bytes->data + reader->at, sizeof word);
    reader->at += sizeof word;
    return g_ntohl(word);
}

static void skip_opaque(Reader *reader)
{
    guint64 len = take(reader);

    reader->at += (len + 3) / 4 * 4;
}

/* ---- the connection ---- */

static gboolean await(const Link *link, GIOCondition condition, GError **error)
{
    return g_socket_condition_timed_wait(
        link->socket, condition, MAX(link->end_us - g_get_monotonic_time(), 0), NULL, error);
}

/* Without a privileged port, it is up to the server. */
static void bind_privileged(GSocket *socket)
{
    g_autoptr(GInetAddress) any = g_inet_address_new_any(g_socket_get_family(socket));

    for (gint port = g_random_int_range((PORT_LOW + PORT_HIGH) / 2, PORT_HIGH); port >= PORT_LOW; port--) {
        g_autoptr(GSocketAddress) own = g_inet_socket_address_new(any, (guint16)port);
        if (g_socket_bind(socket, own, FALSE, NULL))
            return;
    }
}

static gboolean link_open(Link *link, const HaNfsClient *client, guint timeout_ms, GError **error)
{
    g_autoptr(GSocketAddress) server = g_inet_socket_address_new_from_string(client->server, client->port);
    g_autoptr(GError) pending = NULL;

    *link =
        (Link){.client = client, .end_us = g_get_monotonic_time() + (gint64)timeout_ms * 1000, .xid = g_random_int()};
    if (server == NULL) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, "%s is no IP address", client->server);
        return FALSE;
    }
    link->socket =
        g_socket_new(g_socket_address_get_family(server), G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, error);
    if (link->socket == NULL)
        return FALSE;
    /* The kernel must not go on retransmitting a request after the socket has been closed. */
    if (setsockopt(
            g_socket_get_fd(link->socket), SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger)) != 0) {
        g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot set SO_LINGER");
        return FALSE;
    }
    g_socket_set_blocking(link->socket, FALSE);
    bind_privileged(link->socket);
    if (!g_socket_connect(link->socket, server, NULL, &pending) && pending->code != G_IO_ERROR_PENDING) {
        g_propagate_error(error, g_steal_pointer(&pending));
        return FALSE;
    }
    return await(link, G_IO_OUT, error) && g_socket_check_connect_result(link->socket, error);
}

static void link_clear(Link *link)
{
    if (link->socket)
        g_object_unref(link->socket);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Link, link_clear)

static gboolean transfer(const Link *link, GIOCondition way, void *bytes, gsize len, GError **error)
{
    for (gsize done = 0; done < len;) {
        char *rest = (char *)bytes + done;
        if (!await(link, way, error))
            return FALSE;
        gssize n = way == G_IO_IN ? g_socket_receive(link->socket, rest, len - done, NULL, error)
                                  : g_socket_send(link->socket, rest, len - done, NULL, error);
        if (n == 0)
            g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_CLOSED, "the server has closed the connection");
        if (n <= 0)
            return FALSE;
        done += (gsize)n;
    }
    return TRUE;
}

/* ---- one operation (RFC 5531) ---- */

static gboolean rejected(GError **error)
{
    g_set_error_literal(
        error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, "the server does not accept NFS 4.1 with AUTH_SYS");
    return FALSE;
}

static gboolean send_call(Link *link, const GByteArray *operation, GError **error)
{
    g_autoptr(GByteArray) root = g_byte_array_new(), call = g_byte_array_new();

    PUT(root, 0);
    put_opaque(root, g_get_host_name(), strlen(g_get_host_name()));
    PUT(root, 0, 0, 0); /* user, group and no further groups, as the kernel's client has them */
    link->xid++;
    PUT(call, link->xid, RPC_CALL, RPC_VERSION, NFS_PROGRAM, NFS_VERSION, NFS_COMPOUND, AUTH_SYS);
    put_opaque(call, root->data, root->len);
    PUT(call, AUTH_NONE, 0);
    PUT(call, 0, link->client->minor, 1); /* no tag, and one operation */
    g_byte_array_append(call, operation->data, operation->len);
    guint32 mark = g_htonl(LAST_FRAGMENT | call->len);
    g_byte_array_prepend(call, (const guint8 *)&mark, sizeof mark);
    return transfer(link, G_IO_OUT, call->data, call->len, error);
}

static gboolean receive_record(const Link *link, GByteArray *record, GError **error)
{
    for (guint32 mark = 0; !(mark & LAST_FRAGMENT);) {
        if (!transfer(link, G_IO_IN, &mark, sizeof mark, error))
            return FALSE;
        mark = g_ntohl(mark);
        guint at = record->len, len = mark & ~LAST_FRAGMENT;
        if (mark == 0 || len > REPLY_BYTES_MAX - at)
            return rejected(error);
        g_byte_array_set_size(record, at + len);
        if (len && !transfer(link, G_IO_IN, record->data + at, len, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean read_reply(Link *link, const GByteArray *reply, guint n_words, GError **error)
{
    Reader reader = {reply, 0};
    guint32 xid = take(&reader), kind = take(&reader), denied = take(&reader);

    take(&reader);
    skip_opaque(&reader); /* the verifier */
    guint32 failed = take(&reader);
    link->status = take(&reader);
    skip_opaque(&reader); /* the tag */
    if (link->status == NFS_OK) {
        reader.at += 3 * sizeof(guint32); /* the number of results, the operation and its status */
        for (guint i = 0; i < n_words; i++)
            link->result[i] = take(&reader);
    }
    return (xid == link->xid && kind == RPC_REPLY && !denied && !failed && reader.at <= reply->len) || rejected(error);
}

/* A server is busy, for example, while it still carries out a write of the old client. */
static gboolean call(Link *link, const GByteArray *operation, guint n_words, GError **error)
{
    for (;;) {
        g_autoptr(GByteArray) reply = g_byte_array_new();
        if (!send_call(link, operation, error) || !receive_record(link, reply, error) ||
            !read_reply(link, reply, n_words, error))
            return FALSE;
        if (link->status != NFS_DELAY || g_get_monotonic_time() >= link->end_us)
            break;
        g_usleep((gulong)BUSY_MS * 1000);
    }
    if (link->status == NFS_OK)
        return TRUE;
    g_set_error(error, G_IO_ERROR, link->status == NFS_DELAY ? G_IO_ERROR_BUSY : G_IO_ERROR_NOT_SUPPORTED,
        "the server has answered with NFS status %u", link->status);
    return FALSE;
}

/* ---- the operations ---- */

/* Its result is the client ID, in two words, and the sequence number for CREATE_SESSION. */
static gboolean exchange_id(Link *link, GError **error)
{
    g_autoptr(GByteArray) operation = g_byte_array_new();
    guint32 verifier[] = {g_random_int(), g_random_int()};

    PUT(operation, EXCHANGE_ID, verifier[0], verifier[1]);
    put_opaque(operation, link->client->owner, strlen(link->client->owner));
    PUT(operation, 0, PROTECT_NONE, 0); /* no flags, and no implementation ID */
    return call(link, operation, 3, error);
}

/* Its result is the session ID, in four words. */
static gboolean create_session(Link *link, GError **error)
{
    g_autoptr(GByteArray) operation = g_byte_array_new();

    PUT(operation, CREATE_SESSION, link->result[0], link->result[1], link->result[2], 0);
    for (guint channel = 0; channel < 2; channel++) /* no padding, three sizes, 8 operations, one slot, no RDMA */
        PUT(operation, 0, REPLY_BYTES_MAX, REPLY_BYTES_MAX, REPLY_BYTES_MAX / 4, 8, 1, 0);
    PUT(operation, CALLBACK_PROGRAM, 1, AUTH_NONE);
    return call(link, operation, 4, error);
}

/* If this fails, the new client holds nothing, and expires. */
static void leave(Link *link, const guint32 *client_id)
{
    g_autoptr(GByteArray) session = g_byte_array_new(), client = g_byte_array_new();
    g_autoptr(GError) error = NULL;

    PUT(session, DESTROY_SESSION, link->result[0], link->result[1], link->result[2], link->result[3]);
    PUT(client, DESTROY_CLIENTID, client_id[0], client_id[1]);
    if (!call(link, session, 0, &error) || !call(link, client, 0, &error))
        g_debug("cannot remove the NFS client %s: %s", link->client->owner, error->message);
}

gboolean io_nfs_lease_end(const HaNfsClient *client, guint timeout_ms, GError **error)
{
    g_auto(Link) link = {0};

    if (!link_open(&link, client, timeout_ms, error) || !exchange_id(&link, error))
        return FALSE;
    const guint32 client_id[] = {link.result[0], link.result[1]};
    if (!create_session(&link, error))
        return FALSE;
    leave(&link, client_id);
    return TRUE;
}
