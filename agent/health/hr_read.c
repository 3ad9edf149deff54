/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/health/hr_read.h"

#include <gio/gio.h>
#include <gio/gunixinputstream.h>
#include <string.h>
#include <unistd.h>

#include "agent/health/hr_json.h"
#include "agent/health/hr_text.h"

#define BYTES_MAX (16u * 1024u * 1024u)
#define SYSFS_BYTES_MAX 4096u
#define DEPTH_MAX 6u
#define FILES_MAX 20000u

typedef struct {
    const char *name, *alias; /* alias: nullable, another spelling */
    HrReader read;
    const char *made_by;            /* how to get such an output */
    char *(*why)(const char *text); /* nullable: the cause of a refusal, where it is another than the form */
} Source;

static const Source sources[] = {
    {"smartctl", "smart", hr_smart, "the output of 'smartctl --json -x /dev/sda'"},
    {"smartctl-json", "smartctl-nvme", hr_smart, "the output of 'smartctl --json -x /dev/sda'"},
    {"ipmi-sensors", "ipmi", hr_ipmi_sensors, "the output of 'ipmi-sensors --output-sensor-state'"},
    {"ipmi-sel", "sel", hr_ipmi_sel, "the output of 'ipmi-sel --output-event-state' or 'LC_ALL=C ipmitool sel elist'",
        hr_ipmi_sel_why},
    {"redfish", "redfish-events", hr_redfish, "a Redfish resource, log entry or event"},
    {"redfish-sensors", "redfish-sensor", hr_redfish, "a Redfish resource, log entry or event"},
    {"edac", NULL, hr_edac, "a copy of /sys/devices/system/edac/mc, or the output of 'grep -r .' in that directory"},
    {"rasdaemon", "mcelog", hr_ras, "the output of 'ras-mc-ctl --summary', 'ras-mc-ctl --errors' or 'mcelog'"},
    {"kmsg", "dmesg", hr_kmsg, "the output of 'cat /dev/kmsg', 'dmesg' or 'journalctl -k'"},
    {"sensors", "sensors-json", hr_sensors, "the output of 'sensors -j'"},
    {"network", "bonding", hr_network, "the output of 'cat /proc/net/bonding/bond0', or a copy of /sys/class/net/eth0"},
    {"alertmanager", "alertmanager-webhook", hr_alertmanager, "an Alertmanager webhook message (version 4)"},
};

static const Source *find(const char *name)
{
    for (gsize i = 0; i < G_N_ELEMENTS(sources); i++)
        if (g_ascii_strcasecmp(sources[i].name, name) == 0 ||
            (sources[i].alias && g_ascii_strcasecmp(sources[i].alias, name) == 0))
            return &sources[i];
    return NULL;
}

gboolean hr_read_known(const char *source)
{
    return find(source) != NULL;
}

char *hr_read_sources(void)
{
    GString *names = g_string_new(NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(sources); i++)
        if (!strchr(sources[i].name, '-') || g_str_has_prefix(sources[i].name, "ipmi"))
            g_string_append_printf(names, "%s%s", names->len ? ", " : "", sources[i].name);
    return g_string_free(names, FALSE);
}

/* ---- bytes ---- */

static gboolean read_stream(GInputStream *stream, GString *out, GError **error)
{
    for (;;) {
        char chunk[65536];
        gssize n = g_input_stream_read(stream, chunk, sizeof chunk, NULL, error);
        if (n <= 0)
            return n == 0;
        g_string_append_len(out, chunk, n);
        if (out->len > BYTES_MAX) {
            g_set_error(error, G_IO_ERROR, G_IO_ERROR_NO_SPACE,
                "the input is larger than %u MiB; for a log, pass only its end with 'tail -c %uM FILE | hactl health "
                "judge SOURCE -'",
                BYTES_MAX >> 20, (BYTES_MAX >> 20) - 1);
            return FALSE;
        }
    }
}

/* A folder as "grep -r ." prints it: "mc0/ce_count:18". Some files below /sys cannot be read; that is no error. */
static void read_folder(const char *path, const char *below, guint depth, guint *files, GString *out)
{
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    const char *name;
    while (dir && depth < DEPTH_MAX && *files < FILES_MAX && (name = g_dir_read_name(dir))) {
        g_autofree char *full = g_build_filename(path, name, NULL);
        g_autofree char *shown = *below ? g_strconcat(below, "/", name, NULL) : g_strdup(name);
        if (g_file_test(full, G_FILE_TEST_IS_DIR)) {
            if (!g_file_test(full, G_FILE_TEST_IS_SYMLINK))
                read_folder(full, shown, depth + 1, files, out);
            continue;
        }
        g_autofree char *text = NULL;
        gsize len = 0;
        ++*files;
        if (!g_file_test(full, G_FILE_TEST_IS_REGULAR) || !g_file_get_contents(full, &text, &len, NULL) ||
            len > SYSFS_BYTES_MAX)
            continue;
        g_auto(GStrv) lines = g_strsplit(g_strchomp(text), "\n", -1); /* "uevent" has several */
        for (char **line = lines; *line; line++)
            g_string_append_printf(out, "%s:%s\n", shown, *line);
    }
}

static gboolean read_path(const char *path, GString *out, GError **error)
{
    guint files = 0;
    if (g_str_equal(path, "-")) {
        g_autoptr(GInputStream) input = g_unix_input_stream_new(STDIN_FILENO, FALSE);
        return read_stream(input, out, error);
    }
    if (g_file_test(path, G_FILE_TEST_IS_DIR)) {
        read_folder(path, "", 0, &files, out);
        return TRUE;
    }
    g_autoptr(GFile) file = g_file_new_for_path(path);
    g_autoptr(GFileInputStream) stream = g_file_read(file, NULL, error);
    return stream && read_stream(G_INPUT_STREAM(stream), out, error);
}

/* ---- text ---- */

/* Errors of the program that were recorded with its output. */
static char *without_errors(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    GString *out = g_string_new(NULL);
    for (char **line = lines; *line; line++)
        if (!g_str_has_prefix(*line, "ERROR"))
            g_string_append_printf(out, "%s\n", *line);
    return g_string_free(out, FALSE);
}

static gboolean is_json(const Source *source)
{
    return source->read == hr_smart || source->read == hr_redfish || source->read == hr_sensors ||
           source->read == hr_alertmanager;
}

/* `for disk in sda sdb; do smartctl --json -x /dev/$disk; done` makes one file of several documents. What is between
 * them, such as the disk's name or an array's commas, is passed over. */
static gboolean read_documents(HrReader read, const char *text, const char *name, GPtrArray *readings)
{
    g_autofree char *whole = without_errors(text);
    gboolean any = FALSE;
    for (const char *at = strchr(whole, '{'); at; at = strchr(at, '{')) {
        g_autoptr(GPtrArray) own = ha_health_readings_new();
        gsize len = hr_json_length(at);
        g_autofree char *document = g_strndup(at, len);
        if (!len || !read(document, name, own))
            return FALSE;
        ha_health_add_all(readings, own);
        any = TRUE;
        at += len;
    }
    return any;
}

/* @text: plain. */
static GPtrArray *read_plain(const Source *source, const char *text, const char *name, GError **error)
{
    g_autoptr(GPtrArray) readings = ha_health_readings_new();
    if (text[strspn(text, " \t\n")] == '\0') {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "the input is empty; provide %s", source->made_by);
        return NULL;
    }
    if (!(is_json(source) ? read_documents(source->read, text, name, readings) : source->read(text, name, readings))) {
        g_autofree char *why = source->why ? source->why(text) : NULL;
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "%s; provide %s",
            why ? why : "the input is incomplete or in the wrong format", source->made_by);
        return NULL;
    }
    return g_steal_pointer(&readings);
}

GPtrArray *hr_read(const char *source, const char *path, GError **error)
{
    const Source *found = find(source);
    g_autoptr(GString) raw = g_string_new(NULL);
    g_return_val_if_fail(found, NULL);
    if (!read_path(path, raw, error))
        return NULL;
    g_autofree char *text = hr_text_plain(raw->str, raw->len);
    g_autofree char *whole = g_canonicalize_filename(path, NULL);
    g_autofree char *name = g_str_equal(path, "-") ? NULL : g_path_get_basename(whole);
    return read_plain(found, text, name, error);
}

GPtrArray *hr_read_text(const char *source, const char *text, const char *name, GError **error)
{
    const Source *found = find(source);
    g_return_val_if_fail(found, NULL);
    g_autofree char *plain = hr_text_plain(text, strlen(text));
    return read_plain(found, plain, name, error);
}
