/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qemu-tool - migrate tests/bench/qemu_guest.c between two real QEMUs under a policy, then the same in the model.
 *
 *   qemu-tool SOURCE.qmp TARGET.qmp POLICY LINK_BYTES_PER_S
 *
 * Prints one line of JSON with both outcomes. The model gets the write rate that the guest showed before the migration.
 */
#include "agent/core/settings/ha_ladder.h"
#include "agent/migrate/mig_options.h"
#include "tests/bench/qemu_guest.h"
#include "tests/model/qemu_model.h"

#include <gio/gio.h>
#include <gio/gunixsocketaddress.h>
#include <json-glib/json-glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_BYTES 4096.0
#define READY_US ((gint64)120 * G_USEC_PER_SEC)
#define POLL_US 100000UL
#define MEASURE_US 4000000UL
#define TIMER_SINCE 902 /* QEMU 9.2 */
#define STREAM "tcp:127.0.0.1:49152"

typedef struct {
    GSocketConnection *connection;
    GDataInputStream *lines;
} Monitor;

typedef struct {
    Monitor source, target;
    gboolean postcopy;
    gint64 began_us;
    guint64 total_bytes;
} Pair;

static G_NORETURN void fail(const char *what, const char *why)
{
    g_printerr("qemu-tool: %s: %s\n", what, why);
    exit(1);
}

/* Returns: (transfer full) the answer, which has "return". */
static G_GNUC_PRINTF(2, 3) JsonNode *ask(const Monitor *monitor, const char *format, ...)
{
    g_autoptr(GError) error = NULL;
    va_list args;

    va_start(args, format);
    g_autofree char *command = g_strdup_vprintf(format, args);
    va_end(args);
    if (!g_output_stream_write_all(g_io_stream_get_output_stream(G_IO_STREAM(monitor->connection)), command,
            strlen(command), NULL, NULL, &error))
        fail(command, error->message);
    for (;;) { /* the greeting and events come in between */
        g_autofree char *line = g_data_input_stream_read_line(monitor->lines, NULL, NULL, &error);
        g_autoptr(JsonNode) answer = line ? json_from_string(line, &error) : NULL;

        if (answer == NULL)
            fail(command, error ? error->message : "QEMU has ended");
        if (json_object_has_member(json_node_get_object(answer), "error"))
            fail(command, line);
        if (json_object_has_member(json_node_get_object(answer), "return"))
            return g_steal_pointer(&answer);
    }
}

static JsonObject *result_of(JsonNode *answer)
{
    return json_object_get_object_member(json_node_get_object(answer), "return");
}

static guint64 number(JsonObject *object, const char *name)
{
    return object ? (guint64)json_object_get_int_member_with_default(object, name, 0) : 0;
}

static Monitor open_monitor(const char *path)
{
    g_autoptr(GSocketClient) client = g_socket_client_new();
    g_autoptr(GSocketAddress) address = g_unix_socket_address_new(path);
    gint64 end_us = g_get_monotonic_time() + READY_US;
    Monitor monitor = {0};

    while (!(monitor.connection = g_socket_client_connect(client, G_SOCKET_CONNECTABLE(address), NULL, NULL))) {
        if (g_get_monotonic_time() > end_us)
            fail(path, "QEMU did not open its monitor");
        g_usleep(POLL_US);
    }
    monitor.lines = g_data_input_stream_new(g_io_stream_get_input_stream(G_IO_STREAM(monitor.connection)));
    json_node_unref(ask(&monitor, "{'execute':'qmp_capabilities'}"));
    return monitor;
}

static void close_monitor(const Monitor *monitor)
{
    g_object_unref(monitor->lines);
    g_object_unref(monitor->connection);
}

static guint version_of(const Monitor *monitor)
{
    g_autoptr(JsonNode) answer = ask(monitor, "{'execute':'query-version'}");
    JsonObject *qemu = json_object_get_object_member(result_of(answer), "qemu");

    return (guint)(number(qemu, "major") * 100 + number(qemu, "minor"));
}

/* ---- the guest ---- */

static double word(const Monitor *monitor, guint index)
{
    g_autoptr(JsonNode) answer = ask(monitor,
        "{'execute':'human-monitor-command','arguments':{'command-line':'xp /1wu %u'}}", QEMU_GUEST_WORDS + index * 4);
    const char *text = json_object_get_string_member(json_node_get_object(answer), "return"),
               *colon = strchr(text, ':');

    if (colon == NULL)
        fail("cannot read the guest's memory", text);
    return g_ascii_strtod(colon + 1, NULL);
}

static double written_bytes_per_s(const Monitor *monitor)
{
    gint64 end_us = g_get_monotonic_time() + READY_US;

    while (word(monitor, QEMU_GUEST_WRITTEN) < 1) {
        if (g_get_monotonic_time() > end_us)
            fail("the guest", "it did not begin to write");
        g_usleep(POLL_US);
    }
    g_usleep(MEASURE_US); /* not measured: the guests of the other cases are still starting */
    double before = word(monitor, QEMU_GUEST_WRITTEN);
    gint64 from_us = g_get_monotonic_time();

    g_usleep(MEASURE_US);
    double pages = word(monitor, QEMU_GUEST_WRITTEN) - before;

    return pages * PAGE_BYTES * G_USEC_PER_SEC / (double)(g_get_monotonic_time() - from_us);
}

/* ---- QemuOps ---- */

static void enable(const Monitor *monitor, const char *capability)
{
    json_node_unref(ask(monitor,
        "{'execute':'migrate-set-capabilities','arguments':{'capabilities':[{'capability':'%s','state':true}]}}",
        capability));
}

static void set(const Monitor *monitor, const char *parameter, guint64 value)
{
    json_node_unref(ask(
        monitor, "{'execute':'migrate-set-parameters','arguments':{'%s':%" G_GUINT64_FORMAT "}}", parameter, value));
}

static void begin(gpointer data, gboolean throttles)
{
    Pair *pair = data;

    if (throttles)
        enable(&pair->source, "auto-converge");
    if (pair->postcopy) {
        enable(&pair->source, "postcopy-ram");
        enable(&pair->target, "postcopy-ram");
    }
    set(&pair->source, "cpu-throttle-initial", MIG_THROTTLE_PERCENT);
    set(&pair->source, "cpu-throttle-increment", MIG_THROTTLE_MORE_PERCENT);
    set(&pair->source, "max-bandwidth", (guint64)1 << 40);
    json_node_unref(ask(&pair->target, "{'execute':'migrate-incoming','arguments':{'uri':'" STREAM "'}}"));
    pair->began_us = g_get_monotonic_time();
    json_node_unref(ask(&pair->source, "{'execute':'migrate','arguments':{'uri':'" STREAM "'}}"));
}

static gboolean sample(gpointer data, guint64 at_ms, MigSample *ret_sample)
{
    Pair *pair = data;
    gint64 wait_us = pair->began_us + (gint64)at_ms * 1000 - g_get_monotonic_time();

    g_usleep((gulong)MAX(wait_us, 0));
    g_autoptr(JsonNode) answer = ask(&pair->source, "{'execute':'query-migrate'}");
    JsonObject *job = result_of(answer);
    JsonObject *ram = json_object_has_member(job, "ram") ? json_object_get_object_member(job, "ram") : NULL;
    const char *status = json_object_get_string_member(job, "status");

    if (strcmp(status, "failed") == 0)
        fail("the migration", json_object_get_string_member_with_default(job, "error-desc", status));
    *ret_sample = (MigSample){
        .total_bytes = number(ram, "total"),
        .remaining_bytes = number(ram, "remaining"),
        .processed_bytes = number(ram, "transferred"),
        .bandwidth_bytes_per_s = ram ? (guint64)(json_object_get_double_member(ram, "mbps") * 1e6 / 8) : 0,
        .downtime_ms = number(job, "downtime"),
        .elapsed_ms = number(job, "total-time"),
        .iteration = (guint)number(ram, "dirty-sync-count"),
    };
    pair->total_bytes = ret_sample->total_bytes;
    return strcmp(status, "completed") != 0;
}

static void permit(gpointer data, guint downtime_ms)
{
    const Pair *pair = data;

    set(&pair->source, "downtime-limit", downtime_ms);
}

static gboolean start_postcopy(gpointer data)
{
    const Pair *pair = data;

    json_node_unref(ask(&pair->source, "{'execute':'migrate-start-postcopy'}"));
    return TRUE;
}

static void print(const char *name, QemuOutcome outcome)
{
    printf(",\"%s\":{\"end\":\"%s\",\"took_ms\":%" G_GUINT64_FORMAT ",\"downtime_ms\":%" G_GUINT64_FORMAT
           ",\"sent_bytes\":%" G_GUINT64_FORMAT ",\"syncs\":%u,\"passes\":%u}",
        name, qemu_trial_word(outcome.end), outcome.took_ms, outcome.downtime_ms, outcome.sent_bytes, outcome.syncs,
        outcome.passes);
}

int main(int argc, char **argv)
{
    static const QemuOps ops = {begin, sample, permit, start_postcopy};
    HaLadderName ladder = HA_LADDER_DEFAULT;
    guint64 link = 0;

    if (argc != 5 || !ha_ladder_parse(argv[3], &ladder) ||
        !g_ascii_string_to_unsigned(argv[4], 10, 1, G_MAXINT64, &link, NULL))
        fail("usage", "qemu-tool SOURCE.qmp TARGET.qmp POLICY LINK_BYTES_PER_S");
    Pair pair = {open_monitor(argv[1]), open_monitor(argv[2]), ha_ladder_has_postcopy(ha_ladder_of(ladder))};
    guint version = version_of(&pair.source);
    QemuModelCase setting = {
        .written_bytes_per_s = written_bytes_per_s(&pair.source),
        .link_bytes_per_s = (double)link,
        .has_timer = version >= TIMER_SINCE,
        .has_postcopy = TRUE,
    };

    setting.used_bytes = word(&pair.source, QEMU_GUEST_USED) * PAGE_BYTES;
    setting.hot_bytes = word(&pair.source, QEMU_GUEST_HOT) * PAGE_BYTES;
    QemuOutcome real = qemu_trial_run(&ops, &pair, argv[3]);

    setting.total_bytes = (double)pair.total_bytes;
    printf("{\"qemu\":\"%u.%u\",\"policy\":\"%s\",\"written_bytes_per_s\":%.0f", version / 100, version % 100, argv[3],
        setting.written_bytes_per_s);
    print("real", real);
    print("model", qemu_model_run(&setting, argv[3]));
    puts("}");
    close_monitor(&pair.source);
    close_monitor(&pair.target);
    return 0;
}
