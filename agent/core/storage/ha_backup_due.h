/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_backup_due - when a VM's backup is due, and when it is overdue. Pure.
 *
 * Each host's timer reads the backup directory, and leaves the *standing* of every VM in a local file. hactld reads
 * only that file, so a directory that hangs or a timer that is off lets the backups become overdue.
 */
#pragma once

#include "agent/core/model/ha_view.h"
#include "agent/core/storage/ha_backup.h"

#define HA_BACKUP_OVERDUE "backup-overdue" /* subject: the VM; value: its last backup, or 0; text: the last failure */
#define HA_BACKUP_TIMER "hactl-backup.timer"
#define HA_BACKUP_TIMER_OFF 1U /* the cause of such a fact, whose subject is then the unit */
#define HA_BACKUP_RETRY_S 3600

typedef struct {
    char *uuid;      /* first: sorted by it */
    gint64 good_s;   /* when its newest backup began; 0: it has none */
    gint64 failed_s; /* when the timer's last attempt on this host failed; 0: none has since */
    char *failure;   /* nullable */
} HaBackupStanding;

/** ha_backup_standings_parse - @text: nullable. Returns: (transfer full) HaBackupStanding*, sorted. */
GPtrArray *ha_backup_standings_parse(const char *text);
char *ha_backup_standings_format(const GPtrArray *standings);

/** ha_backup_standing - of the VM @uuid; it is added if it is missing. Returns: borrowed. */
HaBackupStanding *ha_backup_standing(GPtrArray *standings, const char *uuid);
/** ha_backup_standings_learn - take the times from the @catalog of the whole directory. */
void ha_backup_standings_learn(GPtrArray *standings, const HaBackups *catalog);

/** ha_backup_is_due - @every_h: 0 for never. @in_window: backups have a window, and it is open. */
gboolean ha_backup_is_due(const HaBackupStanding *standing, guint32 every_h, gboolean in_window, gint64 now_s);

/** ha_backup_facts - add HA_BACKUP_OVERDUE for the VMs on @self, and if it @leads, for those that are on no host. */
void ha_backup_facts(
    const HaView *view, const char *self, gboolean leads, const GPtrArray *standings, gint64 now_s, GPtrArray *facts);
