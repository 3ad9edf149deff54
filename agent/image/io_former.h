/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_former - the list of a VM's former disks, for moves that a marker file on shared storage cannot record: from local
 * files, and from or to block devices and network disks. Every host has each VM's list (hd_former.h). It is not part of
 * the configuration, so it survives the restore of an older configuration.
 *
 * A list has one entry on each line, oldest first. Disks are named as in ha_disk.h.
 */
#ifndef IO_FORMER_H
#define IO_FORMER_H

#include "agent/image/io_note.h"

#define IO_FORMER_ENTRIES_MAX 128U

/** io_former_entry - @note: where the disk @name has gone, without a UUID; NULL: the VM uses it again.
 * Returns: (transfer full). */
char *io_former_entry(const char *name, const IoNoteLeft *note);
/** io_former_apply - Returns: (transfer full) @list after @entries. Pure. */
char *io_former_apply(const char *list, const char *const *entries);
/** io_former_find - Returns: (transfer full) what @ret_note borrows; NULL unless @list has the disk @name. Pure. */
GStrv io_former_find(const char *list, const char *name, IoNoteLeft *ret_note);
/** io_former_has - has the VM @uuid, which is nullable, left the disk @name? */
gboolean io_former_has(const char *uuid, const char *name);

/** io_former_key - Returns: (transfer full) the UUID under which the list of the VM @uuid is stored and replicated. */
char *io_former_key(const char *uuid);
/** io_former_read - @uuid: the VM's, nullable. Returns: (transfer full) this host's copy; "" if it has none. */
char *io_former_read(const char *uuid);
/** io_former_write - replace this host's copy. An empty @list removes it. */
gboolean io_former_write(const char *key, const char *list, GError **error);

#endif
