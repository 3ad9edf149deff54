/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_clone - reads the clones and their order constraints with VMs, and writes hactl's own (ha_clone.h). */
#ifndef IO_CIB_CLONE_H
#define IO_CIB_CLONE_H

#include "agent/io/cib/io_cib_build.h"

/** io_cib_clone_decode - fill config->clones and config->clone_orders, unsorted. @tagged: of io_cib_tag_read. */
void io_cib_clone_decode(const xmlNode *cib, GHashTable *tagged, HaConfig *config);

/** io_cib_clone_order - add `hactl-clone-HASH-VM`. @vm: the primitive's ID. */
void io_cib_clone_order(const IoCibBuild *build, const char *vm, const char *clone);

/** io_cib_clone_unorder - remove it. */
void io_cib_clone_unorder(const IoCibBuild *build, const char *vm, const char *clone);

#endif
