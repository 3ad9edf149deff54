/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_corosync.h"

#include <string.h>

#include "agent/setup/su_host.h"

#define INPUT "/dev/stdin"
#define KEY_CHARS 256 /* corosync wants at least 128, in a line of at most 512 */

/* A later section overrides an earlier one. The verdict is wanted here and not in the journal, where it would read as
 * if the running corosync had exited. */
static char *trial_of(const char *conf, gboolean key_follows)
{
    GString *text = g_string_new(conf);
    g_string_append(text, "\nlogging {\n    to_stderr: yes\n    to_syslog: no\n}\n");
    if (key_follows) {
        g_autofree char *key = g_strnfill(KEY_CHARS, 'k');
        g_string_append_printf(text, "totem {\n    key: %s\n}\n", key);
    }
    return g_string_free(text, FALSE);
}

/* "Dec 26 15:46:19.792 error   [MAIN  ] parse error in config: REASON", or "parser error: /dev/stdin:12: REASON". */
static char *reason_of(const IoRun *run)
{
    g_auto(GStrv) lines = g_strsplit(run->err, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        const char *logged = strstr(lines[i], "] ");
        if (!*lines[i] || (logged && !g_pattern_match_simple("*error *[*", lines[i])))
            continue;
        GString *reason = g_string_new(logged ? logged + 2 : lines[i]);
        g_string_replace(reason, "parse error in config: ", "", 1);
        g_string_replace(reason, INPUT ":", "line ", 1);
        return g_strstrip(g_string_free(reason, FALSE));
    }
    return g_strdup(run->error);
}

gboolean su_corosync_test(const char *conf, gboolean key_follows, GError **error)
{
    static const char *const argv[] = {"corosync", "-t", "-c", INPUT, NULL};
    g_autofree char *trial = trial_of(conf, key_follows);
    g_autoptr(IoRun) run = io_run(argv, trial, IO_RUN_QUICK_MS);
    if (!run->error)
        return TRUE;
    if (run->outcome != IO_TOOL_EXITED) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot test the new corosync.conf: %s", run->error);
        return FALSE;
    }
    g_autofree char *reason = reason_of(run);
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "corosync refuses the new corosync.conf, so it was not written: %s; %s, then run the command again", reason,
        strstr(reason, "node address")  ? "give an IP address, or make the name resolve on every host"
        : strstr(reason, "IP families") ? "use either IPv4 or IPv6 addresses for all hosts on a link"
                                        : "correct that");
    return FALSE;
}

gboolean su_corosync_write(const char *conf, GError **error)
{
    return su_corosync_test(conf, FALSE, error) && su_host_write(SU_CONF_PATH, conf, strlen(conf), 0644, error);
}
