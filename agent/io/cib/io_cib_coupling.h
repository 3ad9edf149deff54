/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_coupling - an administrator's mandatory colocation and order constraints, as far as they affect migrations. */
#ifndef IO_CIB_COUPLING_H
#define IO_CIB_COUPLING_H

#include <glib.h>
#include <libxml/tree.h>

/**
 * io_cib_coupling_decode - fill in each VM's couplings.
 * @cib: borrowed. @vms: resource's id -> HaConfigVm, both borrowed; only looked up.
 *
 * Chains of colocations, and of orders, are followed: a VM is coupled to every resource in them, by the constraint that
 * names the VM. Orders with clones are left to io_cib_clone.h.
 */
void io_cib_coupling_decode(const xmlNode *cib, GHashTable *vms);

#endif
