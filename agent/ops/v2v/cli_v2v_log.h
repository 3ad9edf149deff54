/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_v2v_log - read what `virt-v2v --machine-readable` prints, and add remedies to its warnings and errors. Pure. */
#ifndef CLI_V2V_LOG_H
#define CLI_V2V_LOG_H

#include <glib.h>

typedef struct {
    char *error;      /* nullable: virt-v2v's own */
    char *tool_error; /* nullable: the first complaint of a program that it ran */
    char *last_line;  /* nullable */
    gboolean in_disks;
    guint n_disks; /* that --print-source has listed */
} CliV2vLog;

void cli_v2v_log_clear(CliV2vLog *log);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliV2vLog, cli_v2v_log_clear)

typedef enum {
    CLI_V2V_LINE_OTHER,
    CLI_V2V_LINE_STEP,
    CLI_V2V_LINE_WARNING,
} CliV2vLine;

/** cli_v2v_log_line - take a line of its standard output or error. @ret_text: (transfer full), set unless OTHER. */
CliV2vLine cli_v2v_log_line(CliV2vLog *log, const char *line, char **ret_text);

/** cli_v2v_log_failure - why it failed. @ending: "exit code 1". Returns: (transfer full) "WHY; REMEDY". */
char *cli_v2v_log_failure(const CliV2vLog *log, const char *ending);

#endif
