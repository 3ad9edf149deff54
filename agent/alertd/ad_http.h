/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ad_http - the HTTP server that receives alerts from clients that have the token. Uses libmicrohttpd, in its own
 * thread.
 *
 * POST /alertmanager, POST /redfish/NODE. The token comes as "Authorization: Bearer TOKEN", or as the password of
 * "Basic". It is checked before any of the body is accepted.
 */
#ifndef AD_HTTP_H
#define AD_HTTP_H

#include <glib.h>

#define AD_CLIENTS_MAX 16u
#define AD_IDLE_S 10u    /* a client that is silent for so long is cut off */
#define AD_REQUEST_S 30u /* so is one whose message takes longer */

typedef struct {
    const char *address; /* "127.0.0.1", "::" */
    guint port;          /* 0: any that is free */
    const char *token;
    /** take - a whole message. Called in the server's thread. @ret_text: (transfer full), a line for the client.
     * Returns: the HTTP status. */
    guint (*take)(const char *path, const char *body, char **ret_text, gpointer data);
    gpointer data;
} AdHttpOptions;

typedef struct AdHttp AdHttp;

AdHttp *ad_http_start(const AdHttpOptions *options, GError **error);
/** ad_http_port - where it listens. */
guint ad_http_port(const AdHttp *http);
void ad_http_stop(AdHttp *http);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(AdHttp, ad_http_stop)

/** ad_http_permits - does the value of an Authorization header, nullable, bear @token? Takes as long when it is wrong.
 */
gboolean ad_http_permits(const char *header, const char *token);

#endif
