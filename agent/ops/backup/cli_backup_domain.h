/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_backup_domain - what a backup takes from a VM's definition, and the definition of the restored VM. Pure. */
#pragma once

#include "agent/base/io_xml.h"
#include "agent/core/storage/ha_firmware.h"

/**
 * cli_backup_domain_disks - the disks to save: all that the VM writes to.
 * @ret_streams: nullable: they are qcow2 files, and the VM has no other disk, so virtnbdbackup can save them.
 * Returns: (transfer full) their targets, sorted; NULL with CLI_EXIT_REFUSED if one cannot be saved, or there is none.
 */
GStrv cli_backup_domain_disks(const char *xml, gboolean *ret_streams, GError **error);

/** cli_backup_domain_record - the content of a backup's record. @firmware: nullable. Returns: (transfer full). */
char *cli_backup_domain_record(const char *xml, const HaFirmware *firmware);
/** cli_backup_domain_read - the inverse; it also takes a bare definition. @ret_firmware: (transfer full) or NULL; only
 * its hash and content count. Returns: (transfer full) the definition; NULL if the record is damaged. */
xmlDoc *cli_backup_domain_read(const char *record, HaFirmware **ret_firmware, GError **error);

/** cli_backup_domain_renew - drop the records of the old volumes and snapshots.
 * @uuid: NULL keeps the VM's identity; otherwise it becomes another VM, with new MAC addresses. */
void cli_backup_domain_renew(xmlDoc *doc, const char *name, const char *uuid);

/** cli_backup_domain_put_disk - give the disk @target the storage of @disk_xml. Its other settings stay. */
void cli_backup_domain_put_disk(xmlDoc *doc, const char *target, const char *disk_xml);

/** cli_backup_domain_eject - empty the drives whose file does not exist. Returns: (transfer full) those files. */
GPtrArray *cli_backup_domain_eject(xmlDoc *doc, gboolean (*exists)(const char *path));
