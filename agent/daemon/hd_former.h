/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_former - changes the VMs' lists of former disks (io_former.h) on all hosts. */
#ifndef HD_FORMER_H
#define HD_FORMER_H

#include "agent/daemon/hd_daemon.h"

/** hd_former_record - @entries: of io_former_entry, for the VM @uuid. */
void hd_former_record(HdDaemon *daemon, const char *uuid, const char *const *entries);

#endif
