/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_option - the table of cluster properties that admins set and hactl reads.
 *
 * Every common spelling of a value is accepted. An invalid value is a problem that `hactl status` and `hactl check`
 * report, and a safe value applies until it is corrected, so no VM moves because of a typo. Pacemaker's own properties
 * are parsed as Pacemaker parses them. Pure.
 */
#ifndef HA_OPTION_H
#define HA_OPTION_H

#include "agent/core/model/ha_config.h"
#include "agent/core/util/ha_quiet.h"
#include "agent/core/util/ha_window.h"

typedef enum {
    HA_OPTION_BALANCE_LEVEL,       /* hactl-balance-level: 0 off, else a level of ha_balance.h */
    HA_OPTION_BALANCE_QUIET,       /* hactl-balance-quiet: ha_option_quiet() */
    HA_OPTION_BALANCE_MEMORY,      /* hactl-balance-memory: 1 even, 0 pressure */
    HA_OPTION_BALANCE_CONSOLIDATE, /* hactl-balance-consolidate: 1 suggest, 0 never */
    HA_OPTION_SPARE_HOSTS,         /* hactl-spare-hosts */
    HA_OPTION_HEARTBEAT,           /* hactl-heartbeat: ha_option_places() */
    HA_OPTION_ALERT_DECAY,         /* hactl-alert-decay: seconds */
    HA_OPTION_ALERT_RETURN,        /* hactl-alert-return: seconds, or one of the two below */
    HA_OPTION_MOVES_PER_CLUSTER,   /* hactl-moves-per-cluster: 0 not set */
    HA_OPTION_ALLOW_UNFENCED,      /* hactl-allow-unfenced: 1 or 0 */
    HA_OPTION_UPDATE_WINDOW,       /* hactl-update-window: ha_option_window() */
    HA_OPTION_UPDATE_FENCING,      /* hactl-update-fencing: 1 or 0 */
    HA_OPTION_CHECK_STORAGE,       /* hactl-update-check-storage: 1 or 0 */
    HA_OPTION_ALLOW_OVERSIZE,      /* hactl-allow-oversize: 1 or 0 */
    HA_OPTION_PROBES,              /* hactl-probes: one of the three below */
    HA_OPTION_NFS_RELEASE,         /* hactl-nfs-release: 1 or 0 */
    HA_OPTION_MOVES,               /* hactl-moves: one of the two below */
    HA_OPTION_BACKUP_DIR,          /* hactl-backup-dir: ha_option_backup_dir() */
    HA_OPTION_BACKUP_WINDOW,       /* hactl-backup-window: ha_option_backup_window() */
    HA_OPTION_MIGRATION_LIMIT,     /* Pacemaker's, from here on: 0 not set, or no limit */
    HA_OPTION_STONITH_ENABLED,
    HA_OPTION_MAINTENANCE_MODE,
    HA_OPTION_NO_QUORUM_POLICY,
    HA_OPTION_PLACEMENT_STRATEGY,
    HA_OPTION_HEALTH_STRATEGY,
    HA_OPTION_SHUTDOWN_LOCK,
    HA_OPTION_SYMMETRIC_CLUSTER,
    HA_OPTION_STOP_ALL,
    HA_OPTION_HEALTH_BASE,
    HA_OPTION_FENCING_DELAY,
    HA_OPTIONS
} HaOption;

#define HA_OPTION_RETURN_ASK G_MAXUINT64         /* hactl tells how to bring them home */
#define HA_OPTION_RETURN_NEVER (G_MAXUINT64 - 1) /* and this is silent */

enum { HA_OPTION_PROBES_AUTO, HA_OPTION_PROBES_ALL, HA_OPTION_PROBES_LIMITED };
enum { HA_OPTION_MOVES_HACTL, HA_OPTION_MOVES_PACEMAKER };

typedef struct {
    char *name;  /* first: of the property */
    char *value; /* as it is written, fit for a message */
    char *text;  /* what is wrong, and what holds meanwhile: one clause */
    char *fix;   /* a command, and what it may say */
} HaOptionProblem;

/** ha_option_name - of the property. Static. */
const char *ha_option_name(HaOption option);

/** ha_option_find - by the exact name of its property. Returns: HA_OPTIONS if there is none. */
HaOption ha_option_find(const char *name);

/* All static. */
typedef struct {
    const char *meaning;
    const char *form; /* the allowed values, in words */
    const char *example;
    const char *unset;        /* the default as one would type it; NULL: no value has that effect */
    const char *const *words; /* nullable, NULL-terminated: all values, if it has only a few */
} HaOptionHelp;

HaOptionHelp ha_option_help(HaOption option);

/** ha_option_canonical - what is stored for @text: "true" for "Yes", "300" for "5m". Pacemaker's properties accept the
 * same spellings here as hactl's. Returns: (transfer full); NULL if @text is invalid or out of range. */
char *ha_option_canonical(HaOption option, const char *text);

/** ha_option_fault - Returns: (transfer full) a clause that says what applies instead of the stored @text; NULL if it
 * is valid. */
char *ha_option_fault(HaOption option, const char *text);

/** ha_option_read - what @text means; the default for NULL, the cautious value for what can't be read. */
guint64 ha_option_read(HaOption option, const char *text);
/** ha_option_of - the same, of the cluster's property. */
guint64 ha_option_of(const HaConfig *config, HaOption option);

/** ha_option_quiet - the quiet hours; the whole day where they can't be read. */
HaQuiet ha_option_quiet(const HaConfig *config);

/** ha_option_window - when updates may run; never where it can't be read, or is not set. It
 * borrows its time zone from @config. */
HaWindow ha_option_window(const HaConfig *config);

/** ha_option_backup_dir - Returns: (transfer full); NULL if it is not set, or is no absolute path. */
char *ha_option_backup_dir(const HaConfig *config);
/** ha_option_backup_window - when scheduled backups begin; without parts: at any time. The caller adds its time zone.
 */
HaWindow ha_option_backup_window(const HaConfig *config);

/** ha_option_places - directories of hactl-heartbeat. @ret_bad: nullable; (transfer full) the first word that is none,
 * or NULL. Returns: (transfer full) char*, none for "off". */
GPtrArray *ha_option_places(const char *text, char **ret_bad);

/** ha_option_is_stray - is it a property of hactl's without any effect: an unknown name, or a pool that cannot be
 * parsed? */
gboolean ha_option_is_stray(const char *name, const char *value);

/** ha_option_problems - Returns: (transfer full) HaOptionProblem*, ascending name: what can't be read, and properties
 * of hactl's that there are not. */
GPtrArray *ha_option_problems(const HaConfig *config);

#endif
