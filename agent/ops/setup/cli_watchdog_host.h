/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_watchdog_host - what `hactl fence watchdog` and `hactl join` do on one host. The steps that other hosts ask for
 * are the tasks "watchdog-*" of cli_task_rows.h.
 */
#ifndef CLI_WATCHDOG_HOST_H
#define CLI_WATCHDOG_HOST_H

#include "agent/setup/su_sbd.h"

typedef enum {
    CLI_DISK_NONE, /* none was asked about */
    CLI_DISK_UNUSABLE,
    CLI_DISK_BLANK,
    CLI_DISK_SBD,
    CLI_DISK_DATA, /* anything else, also an sbd disk that cannot be told without the package */
} CliDiskState;

/* The answer of the task "watchdog-inspect". */
typedef struct {
    char *node;
    char *obstacle; /* nullable: why sbd cannot run there, with a remedy */
    char *watchdog; /* nullable: "/dev/watchdog0 (iTCO_wdt)" */
    gboolean softdog, installed, enabled, runs;
    gboolean current;       /* sbd runs as hactl has configured it, on the best watchdog */
    SuSbdSettings settings; /* as configured */
    CliDiskState disk;
    char *disk_text; /* nullable. UNUSABLE: why. SBD: the header's UUID */
    char **slots;    /* nullable: the hosts that have a slot */
    guint32 disk_timeout_s, disk_wait_s;
} CliWatchdogHost;

/** cli_watchdog_host_parse - Returns: (transfer full); NULL with CLI_ERROR. */
CliWatchdogHost *cli_watchdog_host_parse(const char *node, const char *text, GError **error);
void cli_watchdog_host_free(CliWatchdogHost *host);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliWatchdogHost, cli_watchdog_host_free)

/** cli_watchdog_host_settings - for an invitation. Returns: (transfer full); NULL unless sbd is running here. */
char *cli_watchdog_host_settings(void);

/** cli_watchdog_host_check_softdog - refuse a new host whose sbd would use softdog. @settings: nullable, as above. */
gboolean cli_watchdog_host_check_softdog(const char *settings, GError **error);

/** cli_watchdog_host_join - install, configure and enable sbd, before corosync starts. @settings: nullable, as above.
 */
gboolean cli_watchdog_host_join(const char *settings, GError **error);

/** cli_watchdog_host_fits - refuse a quorum device with this sync_timeout if this host's sbd would not suit it. */
gboolean cli_watchdog_host_fits(guint32 sync_ms, GError **error);

/** cli_watchdog_host_leave - disable sbd, after corosync has stopped for good. */
gboolean cli_watchdog_host_leave(GError **error);

#endif
