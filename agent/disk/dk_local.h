/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_local - the local disks of a VM that is off: does this host have the current ones (ha_disk_host.h)? */
#ifndef DK_LOCAL_H
#define DK_LOCAL_H

#include <glib.h>

/** dk_local_against - @record: nullable. @self: this host. Returns: (transfer full) why the file @path here may not be
 * taken for the VM's disk; NULL: it may. */
char *dk_local_against(const char *vm, const char *record, const char *self, const char *path);

/** dk_local_record - that this host has the local disks of the definition @xml. @ret_missing: nullable; (transfer full)
 * one that is not here. Returns: (transfer full); NULL: it has none, or one is missing. */
char *dk_local_record(const char *self, const char *xml, char **ret_missing);

/** dk_local_has_moves - does this host have notes of an unfinished move with disks? */
gboolean dk_local_has_moves(const char *vm);

/** dk_local_forget_moves - remove this host's notes of an unfinished move with disks. */
gboolean dk_local_forget_moves(const char *vm, GError **error);

#endif
