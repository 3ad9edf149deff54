/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_pool - before a VM is started: does this host reach the storage that its definition names, and is it the right
 * one?
 *
 * Pacemaker has no rule for it, on purpose: one would stop running VMs whenever a storage is out of reach for a moment.
 * A start that is refused bars this host for this VM, and Pacemaker tries the next. What the right storage is hactld
 * has written down (ha_pool_known.h); without it only the reach counts.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

/**
 * ra_pool_check - look, at all at once; a storage that hangs is out of reach after 10 s.
 * @storage: char*, as in HaNeeds.storage; what a host has of its own is libvirt's to miss.
 * Returns: (transfer full) why the VM can't be started here, for the admin; NULL: it can.
 */
char *ra_pool_check(const RaEnv *env, const GPtrArray *storage);
