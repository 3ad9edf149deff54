/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_disk - before a VM is started: check that no other VM, and no host itself, writes to its disks or needs them
 * unchanged (hk_rule.h, io_mount_use.h). */
#pragma once

#include "resource-agents/common/ra_env.h"

/**
 * ra_disk_check - by what hactld last wrote down of the cluster's VMs; while it does not run that is no longer certain,
 * and counts for nothing.
 * @xml: the VM's definition.
 * Returns: (transfer full) why it can't be started, for the admin; NULL: it can.
 */
char *ra_disk_check(const RaEnv *env, const char *xml);
