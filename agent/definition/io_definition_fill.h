/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_fill - complete a definition, so that it preserves what libvirt would otherwise generate anew at each
 * start or discard at each stop: MAC addresses, the generation ID, the machine type and the TPM state.
 */
#ifndef IO_DEFINITION_FILL_H
#define IO_DEFINITION_FILL_H

#include "agent/definition/io_definition.h"

/**
 * io_definition_fill - the text without the blanks that libvirt would take for a part of a name or number
 * (io_definition_trim); a <mac> for each interface without, made from the VM's uuid and the interface's place, so that
 * the same text always gives the same one; likewise the value of an empty <genid/>; persistent_state='yes' for an
 * emulated TPM that does not say.
 * @machine: nullable; the machine type's full name, put in place of an alias ("q35") or of none.
 *
 * Returns: (transfer full) the text, byte for byte the old one when nothing was missing; NULL with
 * IO_DEFINITION_ERROR_XML.
 */
GBytes *io_definition_fill(GBytes *xml, const char *machine, GError **error);

/** io_definition_is_alias - does QEMU's machine type @machine mean another one on each release? NULL (none) does. */
gboolean io_definition_is_alias(const char *machine);

/** io_definition_has_alias - is the machine type of @xml one? FALSE when it is no XML. */
gboolean io_definition_has_alias(GBytes *xml);

/** io_definition_machine_kept - the full name to put in place of an alias in @new, where @old has one that the alias
 * covers: pc-q35-7.2 for q35. So the VM stays the machine that it is. Both: a definition. Returns: (transfer full)
 * nullable. */
char *io_definition_machine_kept(GBytes *old, GBytes *new);

/** io_definition_machine - what to ask libvirt for, to learn an alias's full name. @xml: a definition, terminated.
 * @ret_*: (transfer full) nullable. Returns: FALSE with IO_DEFINITION_ERROR_XML. */
gboolean io_definition_machine(const char *xml, char **ret_arch, char **ret_virt, char **ret_machine, GError **error);
/** io_definition_machine_read - @capabilities: libvirt's <domainCapabilities>. Returns: (transfer full) the full name,
 * NULL when it has none. */
char *io_definition_machine_read(const char *capabilities);

#endif
