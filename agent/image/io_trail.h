/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_trail - records on shared storage where a disk has gone, after a storage move or after a snapshot, commit or copy
 * that was made with virsh. An older definition then does not start from the old image, and a rescan finds the new one
 * (HA_LINEAGE_MOVED). The calls block on the storage.
 */
#ifndef IO_TRAIL_H
#define IO_TRAIL_H

#include <glib.h>

typedef struct {
    const char *path;   /* or the name of a device or a network disk */
    const char *format; /* NULL: it is no file */
    const char *xml;    /* nullable: its <disk>, if it is no file */
} IoTrailImage;

/** io_trail_leave - the definition of the VM @uuid has gone over from @from to @to, which has the newer data.
 * @from: on shared storage, where every host can end the trail again. */
gboolean io_trail_leave(const char *uuid, IoTrailImage from, IoTrailImage to, GError **error);
/** io_trail_link - the same, but the VM may have left @to as well. */
gboolean io_trail_link(const char *uuid, IoTrailImage from, IoTrailImage to, GError **error);
/** io_trail_end - the VM uses @path again. */
gboolean io_trail_end(const char *uuid, const char *path, GError **error);

/** io_trail_leave_all, io_trail_end_all - the same for each disk that differs between two definitions. */
gboolean io_trail_leave_all(const char *before, const char *after, GError **error);
gboolean io_trail_end_all(const char *before, const char *after, GError **error);

/** io_trail_entry - the entry of io_former.h which says that the VM has gone over from the disk @name to @to.
 * @file: that disk's path; NULL if it is no file. Returns: (transfer full); NULL if io_trail_leave records it all. */
char *io_trail_entry(const char *name, const char *file, IoTrailImage to);
/** io_trail_entry_instead - the same after io_trail_leave has failed, as in a full pool. Returns: never NULL. */
char *io_trail_entry_instead(const char *name, const char *file, IoTrailImage to);
/** io_trail_entries_left - those of all disks that differ between two definitions. Returns: (transfer full). */
GStrv io_trail_entries_left(const char *before, const char *after);
/** io_trail_entries_used - entries for the former disks that @after has, and @before has not. Does not block.
 * Returns: (transfer full). */
GStrv io_trail_entries_used(const char *before, const char *after);
/** io_trail_uuid - Returns: (transfer full) the UUID in a definition, or NULL. */
char *io_trail_uuid(const char *xml);

#endif
