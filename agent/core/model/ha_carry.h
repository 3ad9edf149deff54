/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_carry - the wish that a VM's move takes the disks along that one host alone has: a word beside its pin, in
 * hactl-move, which the resource agent reads there. And which disks can't go along: plans and the move itself say so in
 * the same words. */
#ifndef HA_CARRY_H
#define HA_CARRY_H

#include <glib.h>

#define HA_CARRY_WORD "disks=copy"

/** ha_carry_asked - @text: hactl-move's; nullable. */
gboolean ha_carry_asked(const char *text);

/** ha_carry_against_image - why a disk can't go along, as the VM runs with it. @disk: "vda". @format: "qcow2".
 * Returns: (transfer full) "WHAT; REMEDY"; NULL: it can. */
char *ha_carry_against_image(const char *disk, const char *format, gboolean encrypted);

/** ha_carry_against_base - the same of a disk that has a <backingStore> in the definition of the VM's next start.
 * Returns: (transfer full) "WHAT; REMEDY". */
char *ha_carry_against_base(const char *disk);

#endif
