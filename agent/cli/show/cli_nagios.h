/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_nagios - findings in the format of monitoring plugins. Pure.
 *
 *   HACTL CRITICAL - 1 critical, 0 warnings: vm1: crashed on node1 | critical=1;;0;0 warnings=0;0;;0 ...
 *   CRITICAL vm1: crashed on node1 [vm-crashed] -> see the VM's log ...
 */
#ifndef CLI_NAGIOS_H
#define CLI_NAGIOS_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

#define CLI_NAGIOS_LINE_BYTES_MAX 512u /* the status line with its performance data; old NRPE passes on 1 KiB */
#define CLI_NAGIOS_BYTES_MAX 4000u     /* all lines */

/* The numbers are the exit codes. */
typedef enum { CLI_NAGIOS_OK, CLI_NAGIOS_WARNING, CLI_NAGIOS_CRITICAL, CLI_NAGIOS_UNKNOWN } CliNagiosState;

typedef struct {
    CliNagiosState state;
    char *text; /* whole lines; the only '|' is the one before the performance data */
} CliNagios;

void cli_nagios_free(CliNagios *result);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliNagios, cli_nagios_free)

/** cli_nagios_of_error - one line without performance data. Returns: (transfer full). */
CliNagios *cli_nagios_of_error(CliNagiosState state, const char *message);

/** cli_nagios_read_findings - @json: what `hactl check --json` prints. Returns: (transfer full) HaFinding*; NULL if it
 * is something else. */
GPtrArray *cli_nagios_read_findings(const char *json);

/**
 * cli_nagios_of_view - the problems of `hactl status`, and further findings.
 * @findings: nullable; HaFinding*. Notes, and findings that @view also has, are left out.
 * @unchecked: nullable; why a part of the check was not done. It turns OK into UNKNOWN.
 * Returns: (transfer full).
 */
CliNagios *cli_nagios_of_view(const Hactl__View *view, const GPtrArray *findings, const char *unchecked);

#endif
