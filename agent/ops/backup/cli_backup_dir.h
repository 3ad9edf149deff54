/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_backup_dir - the backup directory. It may hang, so only child processes touch it: each access is a step of the
 * script backup-tool, which this process watches. Errors are CLI_ERRORs without the command's name.
 */
#pragma once

#include "agent/core/storage/ha_backup.h"
#include "agent/ops/backup/cli_backup_domain.h"
#include "proto/hactl.pb-c.h"

#define CLI_BACKUP_TOOL "/usr/lib/hactl/backup-tool"

typedef struct {
    char *path;
    gboolean gives_way; /* a step ends when this host is being evacuated */
} CliBackupDir;

void cli_backup_dir_clear(CliBackupDir *dir);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliBackupDir, cli_backup_dir_clear)

/** cli_backup_dir_find - for root. @typed: nullable: a directory instead of the cluster's. */
gboolean cli_backup_dir_find(const Hactl__View *view, const char *typed, CliBackupDir *ret_dir, GError **error);

/** cli_backup_dir_step - @words: of backup-tool, which gets the directory before them. @input: nullable.
 * Returns: (transfer full) its output; NULL also after Ctrl-C, and if the directory has stopped responding. */
char *cli_backup_dir_step(const CliBackupDir *dir, const char *const *words, const char *input, GError **error);
#define CLI_BACKUP_STEP(dir, input, error, ...)                                                                        \
    cli_backup_dir_step(dir, (const char *const[]){__VA_ARGS__, NULL}, input, error)

/** cli_backup_dir_read - the catalog of @vm, or of all VMs if that is NULL. */
HaBackups *cli_backup_dir_read(const CliBackupDir *dir, const char *vm, GError **error);

/** cli_backup_dir_choose - as ha_backups_at, but with an error that says which backups there are. */
const HaBackup *cli_backup_dir_choose(
    const CliBackupDir *dir, const HaBackups *catalog, const char *vm, gint64 at_s, GError **error);

/** cli_backup_dir_definition - read the record of @backup, as cli_backup_domain_read does. */
xmlDoc *cli_backup_dir_definition(
    const CliBackupDir *dir, const HaBackup *backup, HaFirmware **ret_firmware, GError **error);

/** cli_backup_dir_verify - read all files that @backup needs, and compare their checksums.
 * @ret_summed: FALSE if backup-vm has left some without one. */
gboolean cli_backup_dir_verify(const CliBackupDir *dir, const HaBackup *backup, gboolean *ret_summed, GError **error);

/** cli_backup_dir_standings - as this host knows them (ha_backup_due.h), brought up to date if @dir can be read.
 * @error is set if it cannot. Returns: (transfer full), never NULL. */
GPtrArray *cli_backup_dir_standings(const CliBackupDir *dir, GError **error);
/** cli_backup_dir_report - leave them for hactld. A failure is a warning. */
void cli_backup_dir_report(const GPtrArray *standings);
