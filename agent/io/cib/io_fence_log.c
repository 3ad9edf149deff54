/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_fence_log.h"

#include "agent/base/io_run.h"
#include "agent/core/fencing/ha_fence_used.h"

enum { TIME = 1, NODE, DEVICE, RESULT };

/* Of facts with the same subject the first stays, so the newest goes to the front. */
void io_fence_log_parse(const char *journal, GPtrArray *facts)
{
    g_autoptr(GRegex) line = g_regex_new("^([0-9]+)\\.[^\n']*: Operation '(?:reboot|off)' (?:\\[[0-9]+\\] )?"
                                         "targeting (\\S+) using (\\S+) (returned -?[0-9]+|could not be executed)",
        G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;

    for (g_regex_match(line, journal, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_auto(GStrv) parts = g_match_info_fetch_all(match);
        g_ptr_array_insert(facts, 0,
            ha_fence_used_fact(parts[NODE], parts[DEVICE], g_str_equal(parts[RESULT], "returned 0"),
                g_ascii_strtoll(parts[TIME], NULL, 10)));
    }
}

gboolean io_fence_log_read(GPtrArray *facts, GError **error)
{
    const char *const argv[] = {"journalctl", "--quiet", "--output=short-unix", "--since=-1h", "_UID=0",
        "SYSLOG_IDENTIFIER=pacemaker-fenced", NULL};
    g_autofree char *journal = io_run_output(argv, NULL, IO_RUN_QUICK_MS, error);

    if (journal)
        io_fence_log_parse(journal, facts);
    return journal != NULL;
}

void io_fence_log_look(GPtrArray *facts)
{
    g_autoptr(GError) error = NULL;

    if (!io_fence_log_read(facts, &error))
        g_message("cannot read which fence devices were used: %s", error->message);
}
