/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_discovery - the constraint and the meta attributes that limit where Pacemaker probes a VM (ha_discovery.h).
 * A part of io_cib_change.c. Plain libxml2.
 *
 * The constraint has resource-discovery="never", the score 0, and a rule that compares a host's name with the meta
 * attributes of each resource. It holds for no resource without the first of them.
 */
#ifndef IO_CIB_DISCOVERY_H
#define IO_CIB_DISCOVERY_H

#include "agent/io/cib/io_cib_build.h"

#define IO_CIB_DISCOVERY_ON "hactl-probe-on"
#define IO_CIB_DISCOVERY_ALSO "hactl-probe-also"

/** io_cib_discovery_is_limited - does @cib have the constraint? */
gboolean io_cib_discovery_is_limited(const xmlNode *cib);

/** io_cib_discovery_limit, io_cib_discovery_free - write the constraint, and remove it. */
void io_cib_discovery_limit(const IoCibBuild *build);
void io_cib_discovery_free(const IoCibBuild *build);

/**
 * io_cib_discovery_widen - have Pacemaker probe the VM @id on every host, before its history is erased.
 * @always: FALSE: only if its history has it active on a host where it would not be probed again.
 * @write: of io_cib_write_forget; its removal is extended.
 */
void io_cib_discovery_widen(const xmlNode *cib, const char *id, gboolean always, IoCibWrite *write);

#endif
