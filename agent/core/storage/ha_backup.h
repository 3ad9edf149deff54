/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_backup - the catalog of a backup directory, which is read from the names of its files (docs/vm-backup.md). Pure.
 *
 *     VM/20270104-010000/            a chain: a full backup, which has the number 0, and the incremental ones after it
 *         hactl-backup.N.UUID.TIME   the record of backup N, which is written last
 *         hactl-unfinished.UUID      a backup is being written, or was interrupted
 *         hactl-chain                backup-vm has completed the full backup
 */
#pragma once

#include <glib.h>

#define HA_BACKUP_RECORD "hactl-backup."
#define HA_BACKUP_CHAIN_LENGTH 7U /* so a daily backup is a full one once a week */

typedef struct {
    char *vm, *chain;
    guint number;
    char *file;      /* its record; for a backup of backup-vm, the domain's XML */
    char *uuid;      /* NULL: backup-vm has made it, so it has no record */
    gint64 time_s;   /* when it began; without a record, when it ended */
    guint64 bytes;   /* of its disks' files */
    gboolean images; /* these are qcow2 images, not the streams of virtnbdbackup */
} HaBackup;

typedef struct {
    char *vm, *name;
    char *unfinished;  /* nullable: a UUID */
    gboolean complete; /* it has hactl-chain or a record */
} HaBackupChain;

typedef struct {
    GPtrArray *backups; /* HaBackup*, by VM, and then the oldest first */
    GPtrArray *chains;  /* HaBackupChain*, by VM and name */
} HaBackups;

/** ha_backups_parse - @listing: lines of "VM/CHAIN/FILE\tBYTES\tTIME", in any order. Other files are ignored. */
HaBackups *ha_backups_parse(const char *listing);
void ha_backups_free(HaBackups *catalog);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaBackups, ha_backups_free)

/** ha_backups_at - the newest backup of @vm that is not after @at_s, or any if that is 0. Returns: borrowed, or NULL.
 */
const HaBackup *ha_backups_at(const HaBackups *catalog, const char *vm, gint64 at_s);

/** ha_backups_may_continue - may the next backup be an incremental one in the newest chain? */
gboolean ha_backups_may_continue(const HaBackups *catalog, const char *vm, const char *uuid);

/**
 * ha_backups_outdated - the chains to delete once a new full backup, which @catalog does not have yet, is verified.
 * @keep: how many chains stay, including the new one; 0: all.
 *
 * Only a chain whose full backup has a record of @uuid counts, and only if it has no record of another VM.
 * Returns: (transfer container) their names.
 */
GPtrArray *ha_backups_outdated(const HaBackups *catalog, const char *vm, const char *uuid, guint keep);

/** ha_backups_abandoned - the chains that a failed full backup of @uuid has left. Returns: as above. */
GPtrArray *ha_backups_abandoned(const HaBackups *catalog, const char *vm, const char *uuid);
