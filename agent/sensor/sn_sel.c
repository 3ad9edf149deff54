/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The BMC's event log. One ipmitool stays and is asked every second whether the log has changed, which costs the BMC
 * one answer; when it has, the same one reads the log: a new session, and the BMC's list of sensors, would cost
 * seconds. */
#include "agent/sensor/sn_sel.h"

#include <gio/gio.h>
#include <signal.h>
#include <string.h>

#include "agent/health/hr_read.h"
#include "agent/sensor/sn_bmc.h"

#define ANSWER_MS 15000
#define LOG_MS 60000
#define LOG_BYTES_MAX (4u << 20) /* a BMC keeps some thousand records */
#define AGAIN_MS 30000           /* after a refusal: BMCs lock out who tries too often */

typedef struct {
    GSubprocess *process; /* nullable */
    GDataInputStream *lines;
    GCancellable *cancel;
    GString *answer; /* of the question under way */
    GString *log;    /* its records, where it asks for them */
    gboolean reads;  /* it does */
    char *last;      /* nullable: the answer after which the log was read */
    guint timer;
    gint64 not_before_us;
    gint64 read_again_us; /* when a log that could not be understood is read again, if it does not change; 0: it was */
    guint access_changes; /* as the process began */
    GPtrArray *readings;  /* nullable: of the log as it was last */
} Own;

/* ---- which records count ---- */

/* "event-log" is the place that version 0.3.0 kept. It stays, for a way back. */
static char *known_keys(const SnSensor *sensor, const char *log, GError **error)
{
    g_autofree char *path = g_build_filename(sensor->state_dir, "event-log-known", NULL);
    g_autofree char *former = g_build_filename(sensor->state_dir, "event-log", NULL);
    g_autofree char *keys = NULL, *last = NULL;
    g_autoptr(GError) failed = NULL;
    if (g_file_get_contents(path, &keys, NULL, &failed))
        return g_steal_pointer(&keys);
    if (!g_error_matches(failed, G_FILE_ERROR, G_FILE_ERROR_NOENT)) {
        g_propagate_error(error, g_steal_pointer(&failed));
        return NULL;
    }
    keys = g_file_get_contents(former, &last, NULL, NULL) ? sn_sel_keys_until(log, g_strchomp(last)) : sn_sel_keys(log);
    g_clear_error(&failed);
    if (!g_file_set_contents(path, keys, -1, &failed))
        g_warning(
            "cannot save the position in the BMC's event log, so old records may raise alerts: %s", failed->message);
    return g_steal_pointer(&keys);
}

/* ---- the log ---- */

static void take_log(SnSensor *sensor)
{
    Own *own = sensor->own;
    g_autoptr(GError) error = NULL;
    g_autofree char *keys = known_keys(sensor, own->log->str, &error);
    g_autofree char *since = keys ? sn_sel_since(own->log->str, keys) : NULL;
    GPtrArray *readings = NULL;
    if (since)
        readings = *since ? hr_read_text("ipmi-sel", since, NULL, &error) : ha_health_readings_new();
    if (!readings) {
        own->read_again_us = g_get_monotonic_time() + AGAIN_MS * 1000;
        sn_sensor_broken(sensor, error->message);
        return;
    }
    ha_health_add(readings, HA_HEALTH_FINE, 0, NULL, g_strdup("event log"));
    g_clear_pointer(&own->readings, g_ptr_array_unref);
    own->readings = readings;
    own->read_again_us = 0;
    sn_sensor_done(sensor, readings);
    sn_sensor_ask_live(sensor);
}

/* ---- has it changed? ---- */

static void end_process(Own *own)
{
    g_clear_handle_id(&own->timer, g_source_remove);
    if (own->cancel)
        g_cancellable_cancel(own->cancel);
    g_clear_object(&own->cancel);
    if (own->process)
        g_subprocess_force_exit(own->process);
    g_clear_object(&own->lines);
    g_clear_object(&own->process);
}

static void give_up(SnSensor *sensor, const char *reason)
{
    Own *own = sensor->own;
    g_autofree char *text = g_strdup(reason);
    end_process(own);
    g_clear_pointer(&own->last, g_free);
    own->not_before_us = g_get_monotonic_time() + AGAIN_MS * 1000;
    sn_sensor_broken(sensor, text);
}

static gboolean on_timeout(gpointer data)
{
    ((Own *)((SnSensor *)data)->own)->timer = 0;
    give_up(data, "the BMC is not responding, so this host cannot be fenced through it either");
    return G_SOURCE_REMOVE;
}

static void ask(SnSensor *sensor, gboolean reads);

/* The log has to be read, though it has not changed. */
static gboolean is_due(const Own *own)
{
    return own->read_again_us ? g_get_monotonic_time() >= own->read_again_us : !own->readings;
}

static void on_answer(SnSensor *sensor)
{
    Own *own = sensor->own;
    g_clear_handle_id(&own->timer, g_source_remove);
    if (own->reads) {
        take_log(sensor);
        return;
    }
    if (own->last && strcmp(own->last, own->answer->str) == 0 && !is_due(own)) {
        if (sensor->ok || own->read_again_us)
            sensor->looking = FALSE;
        else
            sn_sensor_done(sensor, own->readings);
        return;
    }
    g_free(own->last);
    own->last = g_strdup(own->answer->str);
    ask(sensor, TRUE);
}

static void read_line(SnSensor *sensor);

/* Returns: FALSE when ipmitool has given up, and its line says why. */
static gboolean take_line(Own *own, const char *line)
{
    if (strchr(line, '|')) { /* a record, whatever its words are */
        const char *half = own->log->len > LOG_BYTES_MAX ? strchr(own->log->str + own->log->len / 2, '\n') : NULL;
        if (half) /* the older ones go */
            g_string_erase(own->log, 0, half + 1 - own->log->str);
        g_string_append_printf(own->log, "%s\n", line);
        return TRUE;
    }
    /* A sensor without a data record, "Get SDR 0000 command failed", costs its records no more than the name. */
    if ((strstr(line, "failed") && !strstr(line, "SDR")) || g_str_has_prefix(line, "Error"))
        return FALSE;
    if (g_str_has_prefix(line, "Entries") || g_str_has_prefix(line, "Last "))
        g_string_append_printf(own->answer, "%s\n", line);
    return TRUE;
}

static gboolean has_line(GDataInputStream *lines)
{
    gsize n = 0;
    const char *text = g_buffered_input_stream_peek_buffer(G_BUFFERED_INPUT_STREAM(lines), &n);
    return n && memchr(text, '\n', n);
}

/* @raw: NULL at the end of the output. Returns: FALSE if the process was given up. */
static gboolean take_output(SnSensor *sensor, const char *raw)
{
    Own *own = sensor->own;
    g_autofree char *line = raw ? g_utf8_make_valid(raw, -1) : NULL; /* a panic's text may have any byte */
    if (!line) {
        give_up(sensor, own->answer->len ? own->answer->str : "ipmitool exited unexpectedly");
        return FALSE;
    }
    g_autofree char *rejected = strchr(line, '|') ? NULL : sn_bmc_rejected(sensor, line);
    if (rejected || !take_line(own, line)) {
        give_up(sensor, rejected ? rejected : line);
        return FALSE;
    }
    if (strcmp(line, SN_BMC_LOGGED_IN) == 0) { /* the session that answers begins only now */
        g_clear_handle_id(&own->timer, g_source_remove);
        own->timer = g_timeout_add(ANSWER_MS, on_timeout, sensor);
    }
    return TRUE;
}

/* The answer ends with "Supported Cmds"; what counts of it are the number of entries and the times. Lines that have
 * arrived already are taken at once, which cannot block. */
static void on_line(GObject *source, GAsyncResult *result, gpointer data)
{
    GDataInputStream *lines = G_DATA_INPUT_STREAM(source);
    g_autoptr(GError) error = NULL;
    g_autofree char *raw = g_data_input_stream_read_line_finish(lines, result, NULL, &error);
    if (g_error_matches(error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
        return; /* the sensor may be gone */
    SnSensor *sensor = data;
    while (take_output(sensor, raw)) {
        gboolean last = g_str_has_prefix(raw, "Supported Cmds");
        if (last || !has_line(lines)) {
            read_line(sensor);
            if (last)
                on_answer(sensor);
            return;
        }
        g_free(raw);
        raw = g_data_input_stream_read_line(lines, NULL, NULL, NULL);
    }
}

static void read_line(SnSensor *sensor)
{
    Own *own = sensor->own;
    g_data_input_stream_read_line_async(own->lines, G_PRIORITY_DEFAULT, own->cancel, on_line, sensor);
}

/* Dates in one form, and by the BMC's own clock. */
static GSubprocess *launch(const SnBmc *bmc, GError **error)
{
    g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new(
        G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_MERGE);
    g_subprocess_launcher_setenv(launcher, "LC_ALL", "C", TRUE);
    g_subprocess_launcher_setenv(launcher, "TZ", "UTC0", TRUE);
    return g_subprocess_launcher_spawnv(launcher, (const char *const *)bmc->argv->pdata, error);
}

static gboolean begin(SnSensor *sensor)
{
    static const char *const words[] = {"exec", "/dev/stdin", NULL};
    Own *own = sensor->own;
    g_auto(SnBmc) bmc = {0};
    g_autoptr(GError) error = NULL;
    if (!sn_bmc_command(sensor, FALSE, &bmc))
        return FALSE;
    sn_bmc_add(&bmc, words);
    own->process = launch(&bmc, &error);
    if (!own->process) {
        sn_sensor_broken(sensor, error->message);
        return FALSE;
    }
    signal(SIGPIPE, SIG_IGN); /* ipmitool may end before it has read the question */
    own->cancel = g_cancellable_new();
    own->lines = g_data_input_stream_new(g_subprocess_get_stdout_pipe(own->process));
    if (bmc.input)
        g_output_stream_write_all(
            g_subprocess_get_stdin_pipe(own->process), bmc.input, strlen(bmc.input), NULL, NULL, NULL);
    read_line(sensor);
    return TRUE;
}

/* A few bytes, into a pipe that was read to its end after the last question: it does not block. @reads: the log, too.
 */
static void ask(SnSensor *sensor, gboolean reads)
{
    Own *own = sensor->own;
    const char *question = reads ? "sel elist\nsel info\n" : "sel info\n";
    own->reads = reads;
    g_string_truncate(own->answer, 0);
    g_string_truncate(own->log, 0);
    own->timer = g_timeout_add(reads ? LOG_MS : ANSWER_MS, on_timeout, sensor);
    if (!g_output_stream_write_all(
            g_subprocess_get_stdin_pipe(own->process), question, strlen(question), NULL, NULL, NULL))
        give_up(sensor, "ipmitool exited unexpectedly");
}

static void look(SnSensor *sensor)
{
    if (!sensor->own) {
        Own *fresh = sensor->own = g_new0(Own, 1);
        fresh->answer = g_string_new(NULL);
        fresh->log = g_string_new(NULL);
    }
    Own *own = sensor->own;
    if (own->access_changes != *sensor->access_changes) {
        end_process(own);
        own->not_before_us = 0;
        own->access_changes = *sensor->access_changes;
    }
    if (g_get_monotonic_time() < own->not_before_us)
        sensor->looking = FALSE;
    else if (own->process || begin(sensor))
        ask(sensor, FALSE);
}

static void own_free(SnSensor *sensor)
{
    Own *own = sensor->own;
    if (!own)
        return;
    end_process(own);
    g_clear_pointer(&own->readings, g_ptr_array_unref);
    g_string_free(own->answer, TRUE);
    g_string_free(own->log, TRUE);
    g_free(own->last);
    g_free(own);
}

const SnClass sn_ipmi_sel = {
    .name = "ipmi-sel", .period_ms = 1000, .first_ms = 1500, .looks = 1, .look = look, .free = own_free};
