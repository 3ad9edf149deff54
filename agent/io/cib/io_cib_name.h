/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_name - convert between VM names and their resource ids in the CIB (ha_vm_name.h).
 *
 * If a VM's name is not a valid id, it is stored in the parameter `name` of the primitive, where the resource agent
 * also reads it.
 */
#ifndef IO_CIB_NAME_H
#define IO_CIB_NAME_H

#include <libxml/tree.h>

#include "agent/core/model/ha_config.h"

/** io_cib_name_of - whose primitive is it? @primitive: with an id. Returns: borrowed from it. */
const char *io_cib_name_of(const xmlNode *primitive);

/** io_cib_name_id - the id of the VM @name, there or to come. Returns: (transfer full). */
char *io_cib_name_id(const xmlNode *cib, const char *name);

/**
 * io_cib_name_changes - @changes as they are written: `vm` is the id; `name` of a VM_ADD is the name if that is
 * another.
 * @changes: HaChange*, borrowed, for as long as the result is used. Returns: (transfer full).
 */
GPtrArray *io_cib_name_changes(const xmlNode *cib, const GPtrArray *changes);

/** io_cib_name_list - @ids, which blanks divide, as ha_vm_name_list_read() reads names. Returns: (transfer full). */
char *io_cib_name_list(const xmlNode *cib, const char *ids);

#endif
