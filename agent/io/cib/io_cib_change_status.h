/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_change_status - removals from the status section. Its owner is Pacemaker's attribute manager, so they become
 * calls of attrd_updater. A part of io_cib_change.c. */
#ifndef IO_CIB_CHANGE_STATUS_H
#define IO_CIB_CHANGE_STATUS_H

#include "agent/io/cib/io_cib_build.h"

/** io_cib_change_status_drop_standby - the node's transient standby, if it has one. */
void io_cib_change_status_drop_standby(const IoCibBuild *build, const char *node);

/** io_cib_change_status_drop_failures - a resource's fail counts on all nodes. */
void io_cib_change_status_drop_failures(const IoCibBuild *build, const char *vm);

#endif
