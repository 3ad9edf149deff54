/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_off - handle a guest that hactld has asked to shut down while Pacemaker still considers the VM started
 * (agent/io/libvirt/io_off.h).
 *
 * The marker file off/VM in env->run_dir holds the deadline for the shutdown. A guest that is off by then has not
 * failed: the leader informs Pacemaker. If no leader does, the marker expires some minutes later, and the VM counts as
 * stopped.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

#define RA_OFF_VOID_MS 180000 /* after the guest's time: the leader waits for a recovery for up to a minute */

/** ra_off_until_us - the end of the guest's time, monotonic; 0: it was not asked, or that is void. */
gint64 ra_off_until_us(const RaEnv *env);

/** ra_off_end - remove the mark. */
void ra_off_end(const RaEnv *env);
