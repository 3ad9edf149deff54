/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>

#include "agent/alertd/ad_host.h"
#include "agent/alertd/ad_http.h"
#include "agent/alertd/ad_queue.h"
#include "agent/alertd/ad_settings.h"
#include "agent/alertd/ad_take.h"
#include "tests/unit/support/cli_server.h"

#define TOKEN "0123456789abcdef0123"
#define PATIENCE_US (30 * G_USEC_PER_SEC)

#define ALERT(status, name, severity, more, summary)                                                                   \
    "{\"status\":\"" status "\",\"labels\":{\"alertname\":\"" name "\",\"severity\":\"" severity "\"," more            \
    "},\"annotations\":{\"summary\":\"" summary "\"}}"
#define MESSAGE(alerts) "{\"version\":\"4\",\"status\":\"firing\",\"alerts\":[" alerts "]}"
#define NODE3 "\"instance\":\"node3:9100\""

/* ---- messages ---- */

/* Each word: "HOST COMPONENT GRADE", and " over". */
static const struct {
    const char *what, *body, *words;
} messages[] = {
    {"an uncorrectable error", MESSAGE(ALERT("firing", "EdacUe", "critical", NODE3, "uncorrectable memory errors")),
        "node3 memory failing\n"},
    {"a critical fan empties no host", MESSAGE(ALERT("firing", "FanFailed", "critical", NODE3 ",\"fan\":\"2\"", "")),
        "node3 fan 2 degraded\n"},
    {"nothing of hardware", MESSAGE(ALERT("firing", "PodCrashLooping", "critical", NODE3, "a pod restarts")),
        "node3 hardware watch\n"},
    {"hactl's own", MESSAGE(ALERT("firing", "HactlHardwareFailing", "critical", NODE3, "memory errors")), ""},
    {"an info", MESSAGE(ALERT("firing", "FanFailed", "info", NODE3, "fan failed")), ""},
    {"the end of a fault", MESSAGE(ALERT("resolved", "FanFailed", "critical", NODE3, "")), "node3 fan degraded over\n"},
    {"the end of a memory fault proves nothing",
        MESSAGE(ALERT("resolved", "EdacUe", "critical", NODE3, "uncorrectable memory errors")), ""},
    {"two hosts, one of which is well again",
        MESSAGE(ALERT("firing", "FanFailed", "warning", "\"instance\":\"10.0.0.1:9100\"", "") "," ALERT(
            "resolved", "FanFailed", "warning", "\"instance\":\"[fd00::2]:9100\"", "")),
        "10.0.0.1 fan degraded\nfd00::2 fan degraded over\n"},
    {"one fan of two is well again",
        MESSAGE(
            ALERT("resolved", "IpmiFan", "warning", NODE3 ",\"name\":\"FAN2\",\"id\":\"7\"", "fan failed") "," ALERT(
                "firing", "IpmiFan", "warning", NODE3 ",\"name\":\"FAN1\",\"id\":\"6\"", "fan failed")),
        "node3 fan2 7 degraded over\nnode3 fan1 6 degraded\n"},
    {"the same sensor of two chips",
        MESSAGE(ALERT("firing", "TooHot", "critical", NODE3 ",\"chip\":\"cpu0\",\"sensor\":\"temp1\"",
            "temperature critical") "," ALERT("firing", "TooHot", "critical",
            NODE3 ",\"chip\":\"cpu1\",\"sensor\":\"temp1\"", "temperature critical")),
        "node3 temperature cpu0 temp1 degraded\nnode3 temperature cpu1 temp1 degraded\n"},
    {"no host", MESSAGE(ALERT("firing", "FanFailed", "warning", "\"job\":\"x\"", "")), ""},
    {"no alerts", MESSAGE(""), ""},
    {"an older version", "{\"version\":\"3\",\"alerts\":[]}", NULL},
    {"another program's", "{\"alerts\":{}}", NULL},
    {"no JSON", "alerts", NULL},
    {"nothing", "", NULL},
};

static char *words_text(const GPtrArray *words)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < words->len; i++) {
        const AdWord *word = words->pdata[i];
        g_string_append_printf(text, "%s %s %s%s\n", word->host, word->alert->component,
            ha_health_grade_name(word->alert->grade), word->over ? " over" : "");
    }
    return g_string_free(text, FALSE);
}

static void what_messages_mean(void **state)
{
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(messages); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GPtrArray) words = ad_message_alertmanager(messages[i].body, "instance", &error);
        g_autofree char *text = words ? words_text(words) : NULL;
        if (g_strcmp0(text, messages[i].words) != 0 || !words != (error != NULL))
            fail_msg("%s: %s", messages[i].what, text ? text : "refused");
    }
}

static void what_a_bmc_says(void **state)
{
    (void)state;
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) words =
        ad_message_redfish("{\"Events\":[{\"MessageId\":\"X.1.0.MEM1\",\"Severity\":\"Critical\",\"Message\":"
                           "\"Uncorrectable\\nmemory error\",\"MessageArgs\":[\"DIMM 3\"]}]}",
            "node2", NULL);
    g_autofree char *text = words_text(words);
    assert_string_equal(text, "node2 memory DIMM 3 failing\n");
    assert_null(ad_message_redfish("{}", "node2", &error));
    assert_non_null(strstr(error->message, "not a Redfish event"));
}

static void which_host_is_meant(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) nodes = ad_nodes_new();
    ad_nodes_add(nodes, "localhost", NULL); /* the first: for an address the names before it are asked of a server */
    ad_nodes_add(nodes, "node1", "192.0.2.1");
    ad_nodes_add(nodes, "node2.example.com", "node2-bmc.example.com");
    static const struct {
        const char *host, *node;
    } rows[] = {{"node1", "node1"}, {"NODE1.example.com", "node1"}, {"node2", "node2.example.com"},
        {"node2.example.org", NULL}, {"node", NULL}, {"127.0.0.1", "localhost"}, {"", NULL}, {"192.0.2.1", "node1"},
        {"node2-bmc", "node2.example.com"}, {"node2-bmc.example.org", NULL}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        const char *node = ad_host_find(rows[i].host, nodes);
        if (g_strcmp0(node, rows[i].node) != 0)
            fail_msg("%s is %s", rows[i].host, node ? node : "nobody");
    }
}

/* ---- the queue ---- */

static GPtrArray *one_word(guint part, HaHealthGrade grade)
{
    GPtrArray *words = g_ptr_array_new_with_free_func((GDestroyNotify)ad_word_free);
    g_autofree char *component = g_strdup_printf("fan %u", part);
    AdWord *word = g_new0(AdWord, 1);
    word->host = g_strdup("node3");
    word->alert = ha_alert_new(component, "s", HA_SEVERITY_WARNING, grade, NULL);
    g_ptr_array_add(words, word);
    return words;
}

static void a_storm_is_bounded_and_the_newest_word_counts(void **state)
{
    (void)state;
    g_autoptr(AdQueue) queue = ad_queue_new();
    for (guint i = 0; i < 10000; i++)
        assert_int_equal(ad_queue_put(queue, one_word(i, HA_GRADE_WATCH)), i < AD_QUEUE_MAX);
    assert_true(ad_queue_put(queue, one_word(0, HA_GRADE_FAILING)));
    AdWord *first = ad_queue_take(queue, 0);
    assert_int_equal(first->alert->grade, HA_GRADE_FAILING);
    assert_true(ad_queue_put(queue, one_word(0, HA_GRADE_DEGRADED)));
    ad_queue_again(queue, first); /* it could not be told, and there is a newer one */
    for (guint i = 1; i < AD_QUEUE_MAX; i++)
        ad_word_free(ad_queue_take(queue, 0));
    g_autoptr(AdWord) last = ad_queue_take(queue, 0);
    assert_int_equal(last->alert->grade, HA_GRADE_DEGRADED);
    assert_null(ad_queue_take(queue, 1));
}

/* A monitoring system takes it for told after a 200, and sends again after a 5xx alone. */
static void a_message_is_taken_whole_or_refused(void **state)
{
    (void)state;
    static const struct {
        guint alerts, status;
        const char *says;
    } rows[] = {{900, 200, "900 alerts accepted"}, {3500, 503, "retry later"}, {AD_QUEUE_MAX + 1, 413, "none was"}};
    g_autoptr(AdQueue) queue = ad_queue_new();
    AdTake take = {.queue = queue, .host_label = "instance"};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) body = g_string_new("{\"version\":\"4\",\"alerts\":[");
        g_autofree char *text = NULL;
        for (guint j = 0; j < rows[i].alerts; j++)
            g_string_append_printf(body,
                "%s{\"status\":\"firing\",\"labels\":{\"alertname\":\"FanFailed\",\"instance\":\"node%zu\",\"fan\":\"%"
                "u\"}}",
                j ? "," : "", i, j);
        g_string_append(body, "]}");
        assert_int_equal(ad_take("/alertmanager", body->str, &text, &take), rows[i].status);
        assert_non_null(strstr(text, rows[i].says));
    }
    for (guint i = 0; i < 900; i++)
        ad_word_free(ad_queue_take(queue, 0));
    assert_null(ad_queue_take(queue, 0));
}

/* ---- the program ---- */

static void who_has_the_token(void **state)
{
    (void)state;
    static const struct {
        const char *header;
        gboolean permitted;
    } rows[] = {{"Bearer " TOKEN, TRUE}, {"bearer " TOKEN, TRUE}, {"Basic eDowMTIzNDU2Nzg5YWJjZGVmMDEyMw==", TRUE},
        {NULL, FALSE}, {"", FALSE}, {"Bearer ", FALSE}, {"Bearer", FALSE}, {"Bearer " TOKEN "4", FALSE},
        {"Bearer 0123456789abcdef012", FALSE}, {"Basic ", FALSE}, {"Basic eDo=", FALSE}, {"Basic !!", FALSE},
        {TOKEN, FALSE}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        if (ad_http_permits(rows[i].header, TOKEN) != rows[i].permitted)
            fail_msg("\"%s\"", rows[i].header ? rows[i].header : "none");
}

/* What hactld is asked, as text. */
static void play_hactld(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    (void)server;
    if (call->kind == HACTL__CALL_KIND__CALL_VIEW) {
        g_autoptr(CliFixture) cluster = cli_fixture_cluster();
        cli_server_send_view(fd, cluster, TRUE);
        return;
    }
    const HaRequest *request = call->request;
    g_async_queue_push(
        data, g_strdup_printf("%s %s, %s, %s", request->kind == HA_REQUEST_ALERT_CLEAR ? "clear" : "raise",
                  request->node, request->alert->component, request->alert->source));
    cli_server_send_answer(fd, HA_ANSWER_OK, "done");
}

static guint free_port(void)
{
    g_autoptr(GSocketListener) listener = g_socket_listener_new();
    guint port = g_socket_listener_add_any_inet_port(listener, NULL, NULL);
    g_socket_listener_close(listener);
    return port;
}

/* Returns: (transfer full) the whole answer. */
static char *send_to(guint port, const char *request)
{
    g_autoptr(GSocketClient) client = g_socket_client_new();
    g_socket_client_set_enable_proxy(client, FALSE);
    g_autoptr(GSocketConnection) connection =
        g_socket_client_connect_to_host(client, "127.0.0.1", (guint16)port, NULL, NULL);
    assert_non_null(connection);
    GOutputStream *out = g_io_stream_get_output_stream(G_IO_STREAM(connection));
    GInputStream *in = g_io_stream_get_input_stream(G_IO_STREAM(connection));
    char answer[4096] = "";
    gsize len = 0;
    g_output_stream_write_all(out, request, strlen(request), NULL, NULL, NULL);
    g_input_stream_read_all(in, answer, sizeof answer - 1, &len, NULL, NULL);
    return g_strndup(answer, len);
}

static char *post(guint port, const char *path, const char *token, const char *body)
{
    g_autofree char *request =
        g_strdup_printf("POST %s HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer "
                        "%s\r\nContent-Length: %zu\r\n\r\n%s",
            path, token, strlen(body), body);
    return send_to(port, request);
}

/* A body of @len bytes whose length no header says. */
static char *without_a_length(guint port, gsize len)
{
    g_autofree char *body = g_strnfill(len, ' ');
    g_autofree char *request =
        g_strdup_printf("POST /alertmanager HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer " TOKEN
                        "\r\nTransfer-Encoding: chunked\r\n\r\n%zx\r\n%s\r\n0\r\n\r\n",
            len, body);
    return send_to(port, request);
}

static void await_said(GDataInputStream *lines, const char *wanted)
{
    for (;;) {
        g_autofree char *line = g_data_input_stream_read_line(lines, NULL, NULL, NULL);
        assert_non_null(line); /* it has ended */
        if (strstr(line, wanted))
            return;
    }
}

static void assert_asked(GAsyncQueue *asked, const char *wanted)
{
    g_autofree char *text = g_async_queue_timeout_pop(asked, PATIENCE_US);
    assert_non_null(text);
    assert_string_equal(text, wanted);
}

#define assert_answer(port, path, token, body, status)                                                                 \
    do {                                                                                                               \
        g_autofree char *answer = post(port, path, token, body);                                                       \
        if (!g_str_has_prefix(answer, "HTTP/1.1 " status))                                                             \
            fail_msg("%s", answer);                                                                                    \
    } while (0)

static GSubprocess *start_alertd(const CliServer *server, guint port, const char *token)
{
    g_autofree char *dir = g_strdup(cli_server_dir(server));
    g_autofree char *secret = g_build_filename(dir, "token", NULL), *config = g_build_filename(dir, "conf", NULL);
    g_autofree char *text = g_strdup_printf("[alertd]\nport=%u\ntoken_file=%s\n", port, secret);
    g_autofree char *option = g_strconcat("--config=", config, NULL);
    g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDERR_PIPE);
    assert_true(g_file_set_contents(config, text, -1, NULL));
    assert_true(g_file_set_contents_full(secret, token, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    g_subprocess_launcher_setenv(launcher, "LC_ALL", "C", TRUE);
    g_subprocess_launcher_setenv(launcher, "HACTL_SOCKET", cli_server_path(server), TRUE);
    GSubprocess *child = g_subprocess_launcher_spawn(launcher, NULL, HACTL_ALERTD, option, NULL);
    assert_non_null(child);
    return child;
}

static void from_a_message_to_hactld(void **state)
{
    (void)state;
    g_autoptr(GAsyncQueue) asked = g_async_queue_new_full(g_free);
    g_autoptr(CliServer) server = cli_server_new(play_hactld, asked);
    guint port = free_port();
    g_autoptr(GSubprocess) child = start_alertd(server, port, TOKEN "\n");
    g_autoptr(GDataInputStream) lines = g_data_input_stream_new(g_subprocess_get_stderr_pipe(child));
    g_autofree char *listening = g_strdup_printf("http://127.0.0.1:%u/alertmanager", port);
    await_said(lines, listening); /* nothing is sent before the port is its own */
    static const char bad[] = MESSAGE(ALERT("firing", "EdacUe", "critical", NODE3, "uncorrectable memory errors"));
    assert_answer(port, "/alertmanager", "guess", bad, "401");
    assert_answer(port, "/alertmanager", TOKEN, "{}", "400");
    assert_answer(port, "/", TOKEN, bad, "404");
    assert_answer(port, "/redfish/", TOKEN, bad, "404");
    assert_answer(port, "/alertmanager", TOKEN, bad, "200");
    assert_asked(asked, "raise node3, memory, alertmanager EdacUe");
    assert_answer(port, "/alertmanager", TOKEN,
        MESSAGE(ALERT("firing", "Fan", "warning", "\"instance\":\"node2\"",
            "L\xc3\xbc"
            "fter\xc2\x85 fan failed")),
        "200");
    await_said(lines, "L\xc3\xbc"
                      "fter  fan failed");
    assert_asked(asked, "raise node2, fan, alertmanager Fan");
    assert_answer(port, "/alertmanager", TOKEN,
        MESSAGE(ALERT("firing", "Fan", "warning", "\"instance\":\"other\"", "fan failed")), "200");
    await_said(lines, "the cluster has no host named other");

    cli_server_away(server); /* hactld is restarted: nothing is lost */
    assert_answer(
        port, "/alertmanager", TOKEN, MESSAGE(ALERT("resolved", "Fan", "warning", NODE3, "fan failed")), "200");
    cli_server_back(server);
    assert_asked(asked, "clear node3, fan, alertmanager Fan");

    g_autofree char *get =
        send_to(port, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer " TOKEN "\r\n\r\n");
    assert_true(g_str_has_prefix(get, "HTTP/1.1 405"));
    g_autofree char *huge =
        send_to(port, "POST /alertmanager HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: "
                      "Bearer " TOKEN "\r\nContent-Length: 99999999\r\n\r\n");
    assert_true(g_str_has_prefix(huge, "HTTP/1.1 413"));
    g_autofree char *unsaid = without_a_length(port, AD_BODY_MAX + 1);
    assert_true(g_str_has_prefix(unsaid, "HTTP/1.1 413"));
    g_subprocess_force_exit(child);
    assert_true(g_subprocess_wait(child, NULL, NULL));
}

static void what_is_not_set_has_its_default(void **state)
{
    (void)state;
    g_autoptr(GAsyncQueue) asked = g_async_queue_new_full(g_free);
    g_autoptr(CliServer) server = cli_server_new(play_hactld, asked);
    g_autofree char *config = g_build_filename(cli_server_dir(server), "conf", NULL);
    g_autofree char *secret = g_build_filename(cli_server_dir(server), "token", NULL);
    g_autofree char *text = g_strdup_printf("[alertd]\ntoken_file=%s\n", secret);
    assert_true(g_file_set_contents(config, text, -1, NULL));
    assert_true(g_file_set_contents_full(secret, TOKEN, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    g_autoptr(AdSettings) settings = ad_settings_load(config, NULL);
    assert_non_null(settings);
    assert_string_equal(settings->address, "127.0.0.1");
    assert_int_equal(settings->port, 9724);
    assert_string_equal(settings->host_label, "instance");
}

static void without_a_good_token_it_does_not_run(void **state)
{
    (void)state;
    g_autoptr(GAsyncQueue) asked = g_async_queue_new_full(g_free);
    g_autoptr(CliServer) server = cli_server_new(play_hactld, asked);
    g_autoptr(GSubprocess) child = start_alertd(server, free_port(), "short\n");
    g_autofree char *said = NULL;
    assert_true(g_subprocess_communicate_utf8(child, NULL, NULL, NULL, &said, NULL));
    assert_int_equal(g_subprocess_get_exit_status(child), 78);
    assert_non_null(strstr(said, "shorter than 16 characters; create a longer one"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_messages_mean),
        cmocka_unit_test(what_a_bmc_says),
        cmocka_unit_test(which_host_is_meant),
        cmocka_unit_test(a_storm_is_bounded_and_the_newest_word_counts),
        cmocka_unit_test(a_message_is_taken_whole_or_refused),
        cmocka_unit_test(who_has_the_token),
        cmocka_unit_test(from_a_message_to_hactld),
        cmocka_unit_test(what_is_not_set_has_its_default),
        cmocka_unit_test(without_a_good_token_it_does_not_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
