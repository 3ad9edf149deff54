/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_firmware - the files in which libvirt keeps a VM's UEFI variables and TPM state, and this host's replicas of the
 * newest version that the cluster knows (ha_firmware.h).
 *
 * The files are packed into one compressed blob of names and contents, without timestamps or owners, so the same
 * content has the same hash on every host. Replicas are stored in DIR/UUID, written atomically, and accessible only to
 * root.
 */
#ifndef IO_FIRMWARE_H
#define IO_FIRMWARE_H

#include "agent/core/model/ha_needs.h"
#include "agent/core/storage/ha_firmware.h"

#define IO_FIRMWARE_FILE_MAX (16u * 1024u * 1024u) /* a file of it: OVMF's variables have half a MiB */

#define IO_FIRMWARE_ERROR io_firmware_error_quark()
GQuark io_firmware_error_quark(void);
typedef enum {
    IO_FIRMWARE_ERROR_IO,      /* the filesystem said no */
    IO_FIRMWARE_ERROR_SIZE,    /* too big to be carried */
    IO_FIRMWARE_ERROR_DAMAGED, /* a copy is not what it was when it was written */
} IoFirmwareError;

/** io_firmware_has - is there anything to carry for a VM with these needs? */
gboolean io_firmware_has(const HaNeeds *needs);

/**
 * io_firmware_stamp - names, sizes and times of the files: when it is the same, so is their content.
 * @ret_changed_ms: the last change, Unix time; 0 without files.
 * Returns: (transfer full); "" when there are no files.
 */
char *io_firmware_stamp(const HaNeeds *needs, gint64 *ret_changed_ms);

/**
 * io_firmware_pack - read them.
 * @ret_hash: (transfer full) set with the result.
 * Returns: (transfer full); NULL without @error when there are no files.
 */
GBytes *io_firmware_pack(const HaNeeds *needs, char **ret_hash, GError **error);

/** io_firmware_unpack - put them in place, each whole, owned as the one before it or as its directory; libvirt gives
 * them to QEMU and swtpm when it starts them. What lay there stays beside it as NAME.replaced. @firmware: with content.
 * Returns: FALSE and @error. */
gboolean io_firmware_unpack(const HaNeeds *needs, const HaFirmware *firmware, GError **error);

/** io_firmware_pack_files, io_firmware_files - other files that travel the same way (io_checkpoints.h). @files:
 * "a(say)", each name with its bytes. Returns: (transfer full); NULL with @error. */
GBytes *io_firmware_pack_files(GVariant *files, char **ret_hash, GError **error);
GVariant *io_firmware_files(const HaFirmware *firmware, GError **error);

/** io_firmware_read - a copy. Returns: (transfer full) with its content, verified; NULL without @error when there is
 * none. */
HaFirmware *io_firmware_read(const char *dir, const char *uuid, GError **error);
/** io_firmware_write - keep one, in place of an older. @firmware: with content. Makes @dir. */
gboolean io_firmware_write(const char *dir, const HaFirmware *firmware, GError **error);
/** io_firmware_list - Returns: (transfer full) char*: the uuids that @dir has copies for, ascending. */
GPtrArray *io_firmware_list(const char *dir);
/** io_firmware_referred_s - when the copy was written or touched, Unix time; 0: there is none. */
gint64 io_firmware_referred_s(const char *dir, const char *uuid);
/** io_firmware_touch, io_firmware_remove - one that isn't there is a success. */
gboolean io_firmware_touch(const char *dir, const char *uuid, GError **error);
gboolean io_firmware_remove(const char *dir, const char *uuid, GError **error);

/** io_firmware_vouch - hactld says every few seconds, in the file @path, whether this host has the newest copies that
 * the hosts in its partition have. */
void io_firmware_vouch(const char *path, gboolean is);
/** io_firmware_is_vouched - has it said yes lately? */
gboolean io_firmware_is_vouched(const char *path);

#endif
