/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_sbd - this host's sbd: its settings, its service, and the watchdog devices. Translates; decides nothing.
 *
 * Nothing here opens a watchdog device, since that would arm it. Every @root is "", or a test's directory.
 */
#ifndef SU_SBD_H
#define SU_SBD_H

#include <glib.h>

#define SU_SBD_UNIT "sbd.service"

/* What all hosts of a cluster have in common. */
typedef struct {
    guint32 timeout_s, delay_s;
    char *disk; /* nullable */
} SuSbdSettings;

void su_sbd_settings_clear(SuSbdSettings *settings);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(SuSbdSettings, su_sbd_settings_clear)

/** su_sbd_settings_format - one line, for another host. Returns: (transfer full). */
char *su_sbd_settings_format(const SuSbdSettings *settings);
/** su_sbd_settings_parse - Returns: FALSE with SU_ERROR_CONTENT. */
gboolean su_sbd_settings_parse(const char *text, SuSbdSettings *ret_settings, GError **error);
/** su_sbd_is_disk_path - can sbd's configuration and a fence agent's parameter hold @path unquoted? */
gboolean su_sbd_is_disk_path(const char *path);

typedef struct {
    gboolean installed;
    gboolean enabled;       /* it starts together with corosync */
    SuSbdSettings settings; /* as configured */
    char *device;           /* nullable: the configured watchdog */
    char *node;             /* the name by which it looks for this host in the cluster */
    gboolean ours;          /* su_sbd_configure() wrote the settings that the hosts do not share */
    gint pid;               /* 0: it is not running, and the rest is unset */
    gboolean outdated;      /* its configuration was changed after it started */
    char *identity;         /* nullable: of the watchdog that it holds open */
    guint32 timeout_s;      /* of that watchdog */
} SuSbd;

/** su_sbd_read - reads only files. Returns: (transfer full). */
SuSbd *su_sbd_read(const char *root);
void su_sbd_free(SuSbd *sbd);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuSbd, su_sbd_free)

typedef struct {
    char *path;              /* "/dev/watchdog0" */
    char *identity;          /* the driver's name for it */
    char *holder;            /* nullable: a program other than sbd that has it open */
    gboolean behind_softdog; /* it was loaded after softdog, so its path changes at the next boot */
} SuWatchdog;

/** su_sbd_watchdog - the best one: hardware before softdog, and a free one before one that is held.
 * Returns: (transfer full); NULL if the host has none. */
SuWatchdog *su_sbd_watchdog(const char *root);
void su_watchdog_free(SuWatchdog *watchdog);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuWatchdog, su_watchdog_free)

/** su_sbd_configure - write sbd's configuration and its systemd drop-in. @node: this host's name in the cluster.
 * @softdog: load that module before sbd starts.
 */
gboolean su_sbd_configure(const char *root, const SuSbdSettings *settings, const char *node, const char *device,
    gboolean softdog, GError **error);

/** su_sbd_disable - sbd no longer starts with corosync. systemd has to reload afterward. */
gboolean su_sbd_disable(const char *root, GError **error);

/** su_sbd_processes - Returns: (transfer full) gint: the process IDs of sbd and of its watchers. */
GArray *su_sbd_processes(const char *root);

#endif
