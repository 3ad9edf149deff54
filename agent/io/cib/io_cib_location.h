/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_location - location constraints: the pins, and the scores that an administrator's constraints give a VM on
 * each host. They may name a VM, a template, a tag, several, or a pattern, and a node or a rule.
 */
#ifndef IO_CIB_LOCATION_H
#define IO_CIB_LOCATION_H

#include <glib.h>
#include <libxml/tree.h>

/**
 * io_cib_location_decode - fill in each VM's pin, banned, tied and scored.
 * @cib: borrowed. @vms: resource's id -> HaConfigVm, both borrowed; only looked up.
 *
 * hactl's own constraints with a rule are passed over: the core derives them from the groups' policies.
 */
void io_cib_location_decode(const xmlNode *cib, GHashTable *vms);

#endif
