/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_pool - before a VM is started: check that this host can reach the storage that its definition names, and that it
 * is the right storage.
 *
 * There is deliberately no Pacemaker rule for this, since a rule would stop running VMs whenever storage is unreachable
 * for a moment. A refused start bans the VM from this host, and Pacemaker tries the next. hactld records the identity
 * of the right storage (ha_pool_known.h); without that record only reachability is checked.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

/**
 * ra_pool_check - look, at all at once; a storage that hangs is out of reach after 10 s.
 * @storage: char*, as in HaNeeds.storage; what a host has of its own is libvirt's to miss.
 * Returns: (transfer full) why the VM can't be started here, for the admin; NULL: it can.
 */
char *ra_pool_check(const RaEnv *env, const GPtrArray *storage);
