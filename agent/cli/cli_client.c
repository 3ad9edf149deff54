/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_client.h"

#include "agent/cli/cli_await.h"
#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/wire/wire_frame.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <grp.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define READ_BYTES (64u * 1024u)

struct CliClient {
    int fd;
    GByteArray *in; /* received, not yet taken */
};

void cli_client_free(CliClient *client)
{
    if (!client)
        return;
    if (client->fd >= 0)
        close(client->fd);
    g_byte_array_unref(client->in);
    g_free(client);
}

/* Root's, then those of groups: the first that this user may open has most. */
static const char *const sockets[] = {ST_SOCKET, ST_OPERATE_SOCKET, ST_VIEW_SOCKET};

/* Whose members may open it. Returns: (transfer full) nullable. */
static char *group_of(const char *path)
{
    struct stat found;
    const struct group *group = stat(path, &found) == 0 && found.st_gid != 0 ? getgrgid(found.st_gid) : NULL;
    return group ? g_strdup(group->gr_name) : NULL;
}

static void set_forbidden(const char *path, GError **error)
{
    g_autofree char *operators = group_of(sockets[1]), *viewers = group_of(sockets[2]);
    if (operators && viewers)
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION,
            "cannot connect to hactld at %s: permission denied; use sudo, or ask to be added to the group %s (read-only "
            "access) or %s (to migrate and restart VMs)", path, viewers, operators);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION,
            "cannot connect to hactld at %s: permission denied; use sudo", path);
}

static void set_connect_error(const char *path, int code, GError **error)
{
    g_autoptr(HaFinding) begin = cli_begin_here();
    if (code == EACCES || code == EPERM)
        set_forbidden(path, error);
    else if (begin)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNREACHABLE, "%s; %s", begin->text, begin->remedy);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNREACHABLE,
            "cannot connect to hactld at %s: %s; run 'systemctl status hactld' to check that it is running",
            path, g_strerror(code));
}

/* Returns: 0, or errno. */
static int try_connect(CliClient *client, const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (strlen(path) >= sizeof address.sun_path)
        return ENAMETOOLONG;
    g_strlcpy(address.sun_path, path, sizeof address.sun_path);
    client->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (client->fd >= 0 && connect(client->fd, (struct sockaddr *)&address, sizeof address) == 0)
        return 0;
    int code = errno;
    if (client->fd >= 0)
        close(client->fd);
    client->fd = -1;
    return code;
}

static gboolean connect_to_daemon(CliClient *client, GError **error)
{
    const char *named = g_getenv("HACTL_SOCKET");
    const char *path = named && *named ? named : sockets[0];
    int code = try_connect(client, path);
    for (guint i = 1; path == sockets[0] && code == EACCES && i < G_N_ELEMENTS(sockets); i++)
        if (try_connect(client, sockets[i]) == 0)
            return TRUE;
    if (code != 0)
        set_connect_error(path, code, error);
    return code == 0;
}

/* A write that fails is no error yet: hactld may have refused the call, and its reason waits to be read. */
static void send_all(int fd, const guint8 *data, gsize len)
{
    while (len > 0) {
        gssize sent = send(fd, data, len, MSG_NOSIGNAL);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0)
            return;
        data += sent;
        len -= (gsize)sent;
    }
}

static CliAwaitDaemon await_daemon;

void cli_client_await_restarts(CliAwaitDaemon await)
{
    await_daemon = await;
}

static gboolean connect_after_restart(CliClient *client, GError **error)
{
    CliAwaitDaemon await = await_daemon;
    await_daemon = NULL; /* its own calls do not wait */
    if (await)
        await(FALSE);
    gboolean connected = await && connect_to_daemon(client, NULL);
    if (await && !connected)
        await(TRUE);
    await_daemon = await;
    return connected || connect_to_daemon(client, error);
}

CliClient *cli_client_open(const Hactl__Call *call, GError **error)
{
    g_autoptr(GError) refused = NULL;
    g_autoptr(GBytes) frame = wire_call_encode(call, &refused);
    if (!frame) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "invalid request: %s; correct it and run the command again", refused->message);
        return NULL;
    }
    CliClient *client = g_new0(CliClient, 1);
    client->fd = -1;
    client->in = g_byte_array_new();
    if (!connect_after_restart(client, error)) {
        cli_client_free(client);
        return NULL;
    }
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    send_all(client->fd, data, len);
    return client;
}

static void set_garbage(GError **error, const GError *why)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "cannot parse the response from hactld: %s; run 'hactl version' to check that hactl and hactld are the same version",
        why->message);
}

/* Take a whole result from what was received. Returns: FALSE when there is none yet (*ret_state says why). */
static gboolean take_result(CliClient *client, WireFrameState *ret_state, WireResult **ret_result, GError **error)
{
    const guint8 *payload = NULL;
    gsize len = 0;
    g_autoptr(GError) why = NULL;
    *ret_state = wire_frame_parse(client->in->data, client->in->len, WIRE_RESULT_MAX, &payload, &len, &why);
    if (*ret_state != WIRE_FRAME_OK) {
        if (*ret_state == WIRE_FRAME_BAD)
            set_garbage(error, why);
        return FALSE;
    }
    WireResult *result = wire_result_decode(payload, len, &why);
    if (!result) {
        *ret_state = WIRE_FRAME_BAD;
        set_garbage(error, why);
        return FALSE;
    }
    g_byte_array_remove_range(client->in, 0, (guint)(WIRE_FRAME_HEADER_BYTES + len));
    *ret_result = result;
    return TRUE;
}

/* Returns: bytes read, 0 when hactld has closed. */
static gssize read_more(CliClient *client)
{
    guint have = client->in->len;
    g_byte_array_set_size(client->in, have + READ_BYTES);
    gssize n = 0;
    do
        n = read(client->fd, client->in->data + have, READ_BYTES);
    while (n < 0 && errno == EINTR);
    g_byte_array_set_size(client->in, have + (guint)MAX(n, 0));
    return MAX(n, 0); /* ECONNRESET says the same as an end of stream */
}

typedef enum { WAIT_READABLE, WAIT_TIMEOUT, WAIT_INTERRUPTED } Wait;

static Wait wait_readable(const CliClient *client, gint64 until_ms)
{
    struct pollfd fds[] = {{client->fd, POLLIN, 0}, {cli_interrupt_fd(), POLLIN, 0}};
    for (;;) {
        gint64 left = until_ms == G_MAXINT64 ? -1 : MAX(until_ms - cli_interrupt_now_ms(), 0);
        int n = poll(fds, G_N_ELEMENTS(fds), (int)MIN(left, G_MAXINT));
        if (n > 0)
            return fds[1].revents ? WAIT_INTERRUPTED : WAIT_READABLE;
        if (n == 0)
            return WAIT_TIMEOUT;
    }
}

CliReceive cli_client_receive(CliClient *client, gint64 until_ms, WireResult **ret_result, GError **error)
{
    for (;;) {
        WireFrameState state;
        if (take_result(client, &state, ret_result, error))
            return CLI_RECEIVE_RESULT;
        if (state == WIRE_FRAME_BAD)
            return CLI_RECEIVE_BAD;
        Wait wait = wait_readable(client, until_ms);
        if (wait != WAIT_READABLE)
            return wait == WAIT_TIMEOUT ? CLI_RECEIVE_TIMEOUT : CLI_RECEIVE_INTERRUPTED;
        if (read_more(client) == 0) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_UNREACHABLE,
                "hactld closed the connection without responding; run 'journalctl -u hactld' to see whether it has stopped");
            return CLI_RECEIVE_LOST;
        }
    }
}

static WireResult *receive_one(CliClient *client, const char *what, gint64 timeout_ms, GError **error)
{
    g_autoptr(WireResult) result = NULL;
    g_autoptr(CliBusy) busy = timeout_ms > CLI_CALL_TIMEOUT_MS ? cli_busy_new(what, timeout_ms / 1000) : NULL;
    if (busy)
        cli_busy_with(busy, "the leader to respond");
    switch (cli_client_receive(client, cli_interrupt_now_ms() + timeout_ms, &result, error)) {
    case CLI_RECEIVE_RESULT:
        return cli_error_check_answer(result->answer, what, error) ? g_steal_pointer(&result) : NULL;
    case CLI_RECEIVE_TIMEOUT:
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s: no response within %u s; run 'hactl status' to see whether the command took effect, and if not, look "
            "for the cause with 'hactl check' and 'journalctl -u hactld'",
            what, (guint)(timeout_ms / 1000));
        return NULL;
    case CLI_RECEIVE_INTERRUPTED:
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted before hactld responded; run 'hactl status' to see whether the command took effect", what);
        return NULL;
    case CLI_RECEIVE_LOST:
    case CLI_RECEIVE_BAD:
        g_prefix_error(error, "%s: ", what);
        return NULL;
    }
    g_return_val_if_reached(NULL);
}

static WireResult *call_once(const Hactl__Call *call, const char *what, gint64 timeout_ms, GError **error)
{
    CliClient *client = cli_client_open(call, error);
    if (!client) {
        g_prefix_error(error, "%s: ", what);
        return NULL;
    }
    WireResult *result = receive_one(client, what, timeout_ms, error);
    cli_client_free(client);
    return result;
}

/* Nothing was done for a call that lacked Pacemaker, so it is repeated. The first refusal may be ahead of the view, or
 * behind it. */
WireResult *cli_client_call(const Hactl__Call *call, const char *what, gint64 timeout_ms, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + CLI_AWAIT_MS;
    for (gboolean first = TRUE;; first = FALSE) {
        g_autoptr(GError) why = NULL, given_up = NULL;
        WireResult *result = call_once(call, what, timeout_ms, &why);
        if (result)
            return result;
        gboolean waited = FALSE;
        gboolean may_return = call->kind != HACTL__CALL_KIND__CALL_VIEW &&
                              g_error_matches(why, CLI_ERROR, CLI_EXIT_NO_PACEMAKER) &&
                              cli_interrupt_pause(cli_interrupt_now_ms() + CLI_AWAIT_POLL_MS);
        g_autoptr(WireResult) seen = may_return ? cli_await_view(cli_client_view_now, what, TRUE, until_ms, &waited, &given_up) : NULL;
        if (waited && !seen) {
            g_propagate_error(error, g_steal_pointer(&given_up));
            return NULL;
        }
        if (!seen || !seen->view->pacemaker || !(waited || first)) {
            g_propagate_error(error, g_steal_pointer(&why));
            return NULL;
        }
    }
}

void cli_client_set_mismatch(const char *what, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "%s: unexpected response from hactld; run 'hactl version' to check that hactl and hactld are the same version", what);
}

/* Does the result bring what was asked for? */
static WireResult *expect(WireResult *result, gboolean there, const char *what, GError **error)
{
    if (!result || there)
        return result;
    cli_client_set_mismatch(what, error);
    wire_result_free(result);
    return NULL;
}

WireResult *cli_client_view(const char *what, GError **error)
{
    return cli_await_view(cli_client_view_now, what, FALSE, cli_interrupt_now_ms() + CLI_AWAIT_MS, NULL, error);
}

WireResult *cli_client_view_now(const char *what, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_VIEW;
    WireResult *result = cli_client_call(&call, what, CLI_CALL_TIMEOUT_MS, error);
    return expect(result, result && result->view, what, error);
}

WireResult *cli_client_plan(Hactl__Request *request, const char *what, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_PLAN;
    call.request = request;
    WireResult *result = cli_client_call(&call, what, CLI_CALL_TIMEOUT_MS, error);
    return expect(result, result && result->plan, what, error);
}

gboolean cli_client_who(char **ret_role, char **ret_user)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_WHO;
    g_autoptr(WireResult) result = cli_client_call(&call, "who", CLI_CALL_TIMEOUT_MS, NULL);
    const char *text = result && result->answer ? result->answer->text : NULL, *blank = text ? strchr(text, ' ') : NULL;
    if (!blank) /* an earlier hactld, or none */
        return FALSE;
    *ret_role = g_strndup(text, (gsize)(blank - text));
    *ret_user = g_strdup(blank + 1);
    return TRUE;
}

char *cli_client_caller(void)
{
    const char *sudo = g_getenv("SUDO_USER");
    g_autofree char *by = g_strconcat(sudo && *sudo ? sudo : g_get_user_name(), "@", g_get_host_name(), NULL);
    return g_strcanon(g_steal_pointer(&by), G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_.@-", '_');
}

char *cli_client_ask(Hactl__Request *request, GBytes *xml, const char *what, GError **error)
{
    g_autofree char *by = cli_client_caller();
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_REQUEST;
    call.request = request;
    gboolean filled = !request->by;
    if (filled)
        request->by = by;
    if (xml) {
        gsize len = 0;
        call.has_xml = TRUE;
        call.xml.data = (uint8_t *)g_bytes_get_data(xml, &len);
        call.xml.len = len;
    }
    g_autoptr(WireResult) result = cli_client_call(&call, what, CLI_REQUEST_TIMEOUT_MS, error);
    if (filled)
        request->by = NULL;
    if (result && !result->answer)
        cli_client_set_mismatch(what, error);
    if (!result || !result->answer)
        return NULL;
    if (result->answer->warning)
        cli_error_warn(what, result->answer->warning);
    return g_strdup(result->answer->text ? result->answer->text : "");
}

gboolean cli_client_request(Hactl__Request *request, GBytes *xml, const char *what, GError **error)
{
    g_autofree char *text = cli_client_ask(request, xml, what, error);
    return text != NULL;
}
