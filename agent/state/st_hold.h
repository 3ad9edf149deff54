/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * st_hold - a locked file for each VM that a command on this host is changing (agent/core/storage/ha_vm_hold.h).
 *
 * Only the lock counts, and the kernel drops it when the command ends, however it ends. The files are never removed, so
 * that two commands always lock the same one.
 */
#ifndef ST_HOLD_H
#define ST_HOLD_H

#include <glib.h>

/**
 * st_hold_take - lock the file of @vm in @directory, which is created if needed.
 * @text: one line that tells others who holds it.
 * Returns: a descriptor, whose closing ends the hold; -1 and @error. If another command holds the VM, that is
 * G_FILE_ERROR_AGAIN with that command's text as its message.
 */
int st_hold_take(const char *directory, const char *vm, const char *text, GError **error);

/** st_hold_add_facts - append a HA_VM_HOLD_FACT to @facts for each file that is locked. Takes no lock itself. */
void st_hold_add_facts(const char *directory, GPtrArray *facts);

/** st_hold_is_locked - does a process have such a lock on @path? */
gboolean st_hold_is_locked(const char *path);

#endif
