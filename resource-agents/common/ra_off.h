/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_off - a guest that hactld has asked to shut down, while Pacemaker has the VM as started
 * (agent/io/libvirt/io_off.h).
 *
 * The mark off/VM in env->run_dir holds the end of the guest's time. A guest that is off by then is no failure: the
 * leader tells Pacemaker. Where nobody does, the mark is void some minutes later, and the VM counts as stopped.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

#define RA_OFF_VOID_MS 180000 /* after the guest's time: the leader waits for a recovery for up to a minute */

/** ra_off_until_us - the end of the guest's time, monotonic; 0: it was not asked, or that is void. */
gint64 ra_off_until_us(const RaEnv *env);

/** ra_off_end - remove the mark. */
void ra_off_end(const RaEnv *env);
