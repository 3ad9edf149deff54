/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_log.h"

#include "agent/cli/cli_format.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define DRIVERS_REMEDY                                                                                                 \
    "the VM will use slower emulated devices: install the virtio drivers in the guest later, or import it again with " \
    "--drivers and the virtio-win ISO"

/* The first row whose words a message contains gives its remedy. */
static const struct {
    const char *words, *remedy;
} remedies[] = {
    {"Fast Restart", "start the original VM, turn off Fast Startup and hibernation with 'powercfg /h off' if it runs "
                     "Windows, shut it down completely, and export it again"},
    {"no virtio", DRIVERS_REMEDY},
    {"rhsrvany", "install the package rhsrvany, which Debian 12 lacks: there, install the .deb file of Debian 13"},
    {"firmware for UEFI", "install the package ovmf on every host"},
    {"corrupt OVA", "copy or export the VM again"},
    {"not found in the OVA", "unpack the OVA into an empty directory with 'tar -xf FILE', and import the .ovf file"},
    {"more than one .ovf", "move the .ovf file, its .mf file and its disks into a directory of their own"},
    {"free space for conversion", "free some space inside the guest, and export the VM again"},
    {"inodes for conversion", "delete some files inside the guest, and export the VM again"},
    {"No space left", "free some space, or choose another directory with --tmpdir"},
    {"insufficient free space", "free some space, or choose another directory with --tmpdir"},
    {"could not detect the source guest",
        "check that the export includes the VM's system disk, and that the disk is not "
        "encrypted"},
    {"unable to convert this guest type", "copy the disk without conversion, with 'hactl vm create NAME --image DISK'"},
    {"libguestfs-test-tool",
        "run 'libguestfs-test-tool' to see why the conversion appliance does not start on this host"},
    {"supermin", "run 'libguestfs-test-tool' to see why the conversion appliance does not start on this host"},
};

void cli_v2v_log_clear(CliV2vLog *log)
{
    g_clear_pointer(&log->error, g_free);
    g_clear_pointer(&log->tool_error, g_free);
    g_clear_pointer(&log->last_line, g_free);
}

static const char *remedy_for(const char *message)
{
    for (gsize i = 0; message && i < G_N_ELEMENTS(remedies); i++)
        if (strstr(message, remedies[i].words))
            return remedies[i].remedy;
    return NULL;
}

/* The first paragraph says what happened, and the others how to debug virt-v2v. It may quote names from the guest. */
static char *summary(const char *message)
{
    const char *end = strstr(message, "\n\n");
    g_autofree char *first = end ? g_strndup(message, (gsize)(end - message)) : g_strdup(message);
    g_strstrip(g_strdelimit(g_strdelimit(first, "\n", ' '), ";", ','));
    if (g_str_has_suffix(first, "."))
        first[strlen(first) - 1] = '\0';
    return cli_format_clean(first);
}

static void take_plain(CliV2vLog *log, const char *line)
{
    static const char *const tools[] = {"qemu-nbd:", "qemu-img:", "nbdkit:", "nbdcopy:", "supermin:", "tar:", "gzip:"};
    log->n_disks += log->in_disks && *line == '\t';
    log->in_disks = g_str_equal(line, "disks:") || (log->in_disks && *line == '\t');
    for (gsize i = 0; !log->tool_error && i < G_N_ELEMENTS(tools); i++)
        if (g_str_has_prefix(line, tools[i]))
            log->tool_error = summary(line);
    if (*line) {
        g_free(log->last_line);
        log->last_line = summary(line);
    }
}

CliV2vLine cli_v2v_log_line(CliV2vLog *log, const char *line, char **ret_text)
{
    g_autofree char *valid = g_utf8_make_valid(line, -1);
    g_autoptr(JsonNode) node = *valid == '{' ? json_from_string(valid, NULL) : NULL;
    if (!node || !JSON_NODE_HOLDS_OBJECT(node)) {
        take_plain(log, valid);
        return CLI_V2V_LINE_OTHER;
    }
    const char *type = json_object_get_string_member_with_default(json_node_get_object(node), "type", "");
    const char *message = json_object_get_string_member_with_default(json_node_get_object(node), "message", "");
    g_autofree char *text = summary(message);
    if (g_str_equal(type, "error")) {
        if (!log->error)
            log->error = g_strdup(message);
        return CLI_V2V_LINE_OTHER;
    }
    gboolean warning = g_str_equal(type, "warning");
    const char *remedy = warning ? remedy_for(message) : NULL;
    *ret_text = g_strconcat(warning ? "virt-v2v: " : "", text, remedy ? "; " : "", remedy, NULL);
    return warning ? CLI_V2V_LINE_WARNING : CLI_V2V_LINE_STEP;
}

char *cli_v2v_log_failure(const CliV2vLog *log, const char *ending)
{
    g_autofree char *own = log->error ? summary(log->error) : g_strdup(ending);
    const char *detail = log->tool_error || log->error ? log->tool_error : log->last_line;
    const char *remedy = remedy_for(detail) ? remedy_for(detail) : remedy_for(log->error);
    return g_strdup_printf("virt-v2v failed: %s%s%s%s; %s", own, detail ? " (" : "", detail ? detail : "",
        detail ? ")" : "",
        remedy ? remedy : "see virt-v2v(1), or convert the VM by hand and add it with 'hactl vm add'");
}
