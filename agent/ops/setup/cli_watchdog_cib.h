/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_watchdog_cib - apply the edits of io_cib_watchdog.h to the running cluster, each as one patch. */
#ifndef CLI_WATCHDOG_CIB_H
#define CLI_WATCHDOG_CIB_H

#include "agent/base/io_xml.h"
#include "agent/io/cib/io_cib_watchdog.h"

/** cli_watchdog_cib_read - Returns: (transfer full) the whole CIB; NULL with CLI_EXIT_NO_PACEMAKER. */
xmlDoc *cli_watchdog_cib_read(GError **error);

/** cli_watchdog_cib_submit - send the difference of two <cib> elements to Pacemaker. */
gboolean cli_watchdog_cib_submit(xmlNode *before, xmlNode *after, GError **error);

/** cli_watchdog_cib_write - @wanted: NULL removes watchdog fencing. */
gboolean cli_watchdog_cib_write(const IoCibWatchdog *wanted, GError **error);

/** cli_watchdog_cib_follow - after a change of the hosts, the fence devices or the levels. A failure is only a warning,
 * since that change has been made, and `hactl status` shows the missing level. */
void cli_watchdog_cib_follow(const char *title);

#endif
