/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_carry - storage migration: the request that a live migration also copies a VM's local disks. It is a keyword in
 * hactl-move, next to the VM's pin, where the resource agent reads it. The reasons why a disk cannot be copied are here
 * too, so that plans and the migration itself use the same messages.
 */
#ifndef HA_CARRY_H
#define HA_CARRY_H

#include <glib.h>

#define HA_CARRY_WORD "disks=copy"

/** ha_carry_room - how much a copy of any kind may write to a file system. A twentieth is kept for the VMs there. */
guint64 ha_carry_room(guint64 free_bytes, guint64 total_bytes);

/** ha_carry_must_stop - has a copy used up half of that reserve? */
gboolean ha_carry_must_stop(guint64 free_bytes, guint64 total_bytes);

/** ha_carry_against_room - Returns: (transfer full) "WHAT; REMEDY". */
char *ha_carry_against_room(const char *dir, guint64 free_bytes, guint64 needed_bytes);

/** ha_carry_against_pending - a local disk that only the definition of the next start has would stay behind.
 * Returns: (transfer full) "WHAT; REMEDY". */
char *ha_carry_against_pending(const char *path);

/** ha_carry_asked - @text: hactl-move's; nullable. */
gboolean ha_carry_asked(const char *text);

/** ha_carry_against_image - why a disk can't go along, as the VM runs with it. @disk: "vda". @format: "qcow2".
 * Returns: (transfer full) "WHAT; REMEDY"; NULL: it can. */
char *ha_carry_against_image(const char *disk, const char *format, gboolean encrypted);

/** ha_carry_against_base - the same of a disk that has a <backingStore> in the definition of the VM's next start.
 * Returns: (transfer full) "WHAT; REMEDY". */
char *ha_carry_against_base(const char *disk);

#endif
