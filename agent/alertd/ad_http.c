/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/alertd/ad_http.h"

#include <gio/gio.h>
#include <microhttpd.h>
#include <string.h>
#include <sys/socket.h>

#include "agent/alertd/ad_message.h"

#define HEADERS_BYTES_MAX 16384u
#define TOO_LARGE 413 /* releases of libmicrohttpd differ in its name */

static const char too_large[] = "the message exceeds the limit of 1 MiB; send fewer alerts per message";

struct AdHttp {
    struct MHD_Daemon *server;
    char *token;
    AdHttpOptions options;
};

/* A message on its way in. */
typedef struct {
    GString *body;
    gboolean too_large; /* the rest is passed over */
    gint64 until_us;
} Upload;

/* ---- the token ---- */

static gboolean same_secret(const char *a, gsize len, const char *secret)
{
    gsize secret_len = len ? strlen(secret) : 0;
    guint differs = !len || len != secret_len;
    for (gsize i = 0; i < secret_len; i++)
        differs |= (guint)((guchar)a[i < len ? i : 0] ^ (guchar)secret[i]);
    return !differs;
}

gboolean ad_http_permits(const char *header, const char *token)
{
    if (header && g_ascii_strncasecmp(header, "Bearer ", 7) == 0)
        return same_secret(header + 7, strlen(header + 7), token);
    if (!header || g_ascii_strncasecmp(header, "Basic ", 6) != 0 || !header[6])
        return FALSE;
    gsize len = 0;
    g_autofree guchar *plain = g_base64_decode(header + 6, &len);
    const char *colon = plain ? memchr(plain, ':', len) : NULL;
    return colon && same_secret(colon + 1, len - (gsize)(colon + 1 - (const char *)plain), token);
}

/* ---- a request ---- */

static enum MHD_Result answer(struct MHD_Connection *connection, guint status, const char *text)
{
    g_autofree char *line = g_strconcat(text, "\n", NULL);
    struct MHD_Response *response = MHD_create_response_from_buffer(strlen(line), line, MHD_RESPMEM_MUST_COPY);
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, "text/plain; charset=utf-8");
    if (status == MHD_HTTP_UNAUTHORIZED)
        MHD_add_response_header(response, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Bearer");
    if (status == MHD_HTTP_METHOD_NOT_ALLOWED)
        MHD_add_response_header(response, MHD_HTTP_HEADER_ALLOW, "POST");
    enum MHD_Result result = MHD_queue_response(connection, status, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result begin(
    const AdHttp *http, struct MHD_Connection *connection, const char *method, gpointer *ret_upload)
{
    const char *bearer = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_AUTHORIZATION);
    const char *length = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_CONTENT_LENGTH);
    if (!ad_http_permits(bearer, http->token))
        return answer(connection, MHD_HTTP_UNAUTHORIZED, "the token is missing or wrong; see hactl-alertd(8)");
    if (strcmp(method, MHD_HTTP_METHOD_POST) != 0)
        return answer(connection, MHD_HTTP_METHOD_NOT_ALLOWED, "only POST is allowed");
    if (length && g_ascii_strtoull(length, NULL, 10) > AD_BODY_MAX)
        return answer(connection, TOO_LARGE, too_large);
    Upload *upload = g_new0(Upload, 1);
    upload->body = g_string_new(NULL);
    upload->until_us = g_get_monotonic_time() + AD_REQUEST_S * G_USEC_PER_SEC;
    *ret_upload = upload;
    return MHD_YES;
}

static enum MHD_Result on_request(void *data, struct MHD_Connection *connection, const char *url, const char *method,
    const char *version, const char *bytes, size_t *n_bytes, void **request)
{
    const AdHttp *http = data;
    Upload *upload = *request;
    (void)version;
    if (!upload)
        return begin(http, connection, method, request);
    if (*n_bytes) {
        upload->too_large |= upload->body->len + *n_bytes > AD_BODY_MAX;
        if (!upload->too_large)
            g_string_append_len(upload->body, bytes, (gssize)*n_bytes);
        *n_bytes = 0;
        return g_get_monotonic_time() < upload->until_us ? MHD_YES : MHD_NO; /* NO: cut off */
    }
    if (upload->too_large)
        return answer(connection, TOO_LARGE, too_large);
    if (strlen(upload->body->str) != upload->body->len)
        return answer(connection, MHD_HTTP_BAD_REQUEST, "the message contains a NUL byte; send JSON in UTF-8");
    g_autofree char *text = NULL;
    guint status = http->options.take(url, upload->body->str, &text, http->options.data);
    return answer(connection, status, text);
}

static void on_completed(
    void *data, struct MHD_Connection *connection, void **request, enum MHD_RequestTerminationCode code)
{
    Upload *upload = *request;
    (void)data, (void)connection, (void)code;
    if (!upload)
        return;
    g_string_free(upload->body, TRUE);
    g_free(upload);
    *request = NULL;
}

/* ---- the server ---- */

static gboolean native_address(const AdHttpOptions *options, struct sockaddr_storage *ret_native, GError **error)
{
    g_autoptr(GSocketAddress) address = g_inet_socket_address_new_from_string(options->address, options->port);
    if (address && g_socket_address_to_native(address, ret_native, sizeof *ret_native, NULL))
        return TRUE;
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
        "address %s is not an IP address; specify an address of this host, such as 127.0.0.1", options->address);
    return FALSE;
}

AdHttp *ad_http_start(const AdHttpOptions *options, GError **error)
{
    struct sockaddr_storage native;
    if (!native_address(options, &native, error))
        return NULL;
    AdHttp *http = g_new0(AdHttp, 1);
    http->token = g_strdup(options->token);
    http->options = *options;
    http->server = MHD_start_daemon(
        MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_AUTO | (native.ss_family == AF_INET6 ? MHD_USE_IPv6 : 0),
        (guint16)options->port, NULL, NULL, on_request, http, MHD_OPTION_SOCK_ADDR, &native,
        MHD_OPTION_NOTIFY_COMPLETED, on_completed, NULL, MHD_OPTION_CONNECTION_LIMIT, AD_CLIENTS_MAX,
        MHD_OPTION_CONNECTION_TIMEOUT, AD_IDLE_S, MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)HEADERS_BYTES_MAX,
        MHD_OPTION_END);
    if (http->server)
        return http;
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_ADDRESS_IN_USE,
        "cannot listen on %s port %u; check that the port is free and that the address belongs to this host",
        options->address, options->port);
    ad_http_stop(http);
    return NULL;
}

guint ad_http_port(const AdHttp *http)
{
    const union MHD_DaemonInfo *info = MHD_get_daemon_info(http->server, MHD_DAEMON_INFO_BIND_PORT);
    return info ? info->port : 0;
}

void ad_http_stop(AdHttp *http)
{
    if (!http)
        return;
    if (http->server)
        MHD_stop_daemon(http->server);
    g_free(http->token);
    g_free(http);
}
