/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_vm_name - VM names, and the ids that replace them where a name is not allowed: for Pacemaker resources and for
 * files.
 *
 * hactl, libvirt and the admin know a VM by its libvirt name, which may contain blanks or umlauts, or begin with a
 * digit. An id consists of letters, digits, "_", "." and "-", and begins with a letter or "_". A name that is a valid
 * id is used as it is. In any other name, each invalid character is escaped as ISO 9075-14 does for XML: "Windows 10"
 * becomes Windows_x0020_10. Since that could also be a VM's real name, the resource stores the name beside its id
 * (io_cib_name.h), and the name is never derived from the id.
 */
#ifndef HA_VM_NAME_H
#define HA_VM_NAME_H

#include <glib.h>

#define HA_VM_NAME_MAX 240u /* bytes; libvirt makes files of the name, with up to 12 bytes more */
#define HA_VM_ID_MAX 200u   /* bytes */

/**
 * ha_vm_name_check - may this be a VM's name? As libvirt has it: UTF-8 without "/" and control characters.
 * @name: nullable, any bytes. Returns: TRUE when 1..HA_VM_NAME_MAX bytes and well formed; not "." and "..".
 */
gboolean ha_vm_name_check(const char *name);

/**
 * ha_vm_name_id - the id of the VM @name.
 * @name: as ha_vm_name_check accepts it.
 * Returns: (transfer full) at most HA_VM_ID_MAX bytes; what would be longer ends in a checksum.
 */
char *ha_vm_name_id(const char *name);

/** ha_vm_name_of - whose id is @id? @kept: nullable: the name kept beside it; it counts if @id is its. Returns: either.
 */
const char *ha_vm_name_of(const char *id, const char *kept);

/** ha_vm_name_typed - @name as one types it in a shell: in quotes where it needs them. Returns: (transfer full). */
char *ha_vm_name_typed(const char *name);

/** ha_vm_name_list_add - append @name, as typed, to the names in @list, which blanks divide. */
void ha_vm_name_list_add(GString *list, const char *name);
/** ha_vm_name_list_read - the inverse. @list: nullable. Returns: (transfer full) GStrv; empty when it is no such list.
 */
char **ha_vm_name_list_read(const char *list);

#endif
