/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_hang - detect and stop a VM whose storage hangs, using the marker file that hactld keeps for it
 * (agent/core/storage/ha_hang.h).
 *
 * Its guest cannot shut down, and libvirt's calls for it may never return. Without hactld there is no marker.
 */
#pragma once

#include "agent/core/storage/ha_hang.h"
#include "resource-agents/common/ra_env.h"

#define RA_HANG_KILL_MS 3000 /* for a killed QEMU to exit */

/** ra_hang_read - Returns: FALSE when the VM does not hang, as far as hactld has said. */
gboolean ra_hang_read(const RaEnv *env, HaHangMark *ret_mark);

/** ra_hang_is_due - does it hang, and is its group's storage_loss_delay_s over? */
gboolean ra_hang_is_due(const RaEnv *env);

/**
 * ra_hang_stop - kill QEMU at once, without libvirt.
 * @uuid: nullable.
 * Returns: RA_OK when QEMU is gone and none of its writes can arrive later; else a failure, which has the host fenced.
 */
RaExit ra_hang_stop(const RaEnv *env, const char *uuid);

/**
 * ra_hang_outlast - QEMU is gone. If the kernel may still hold writes of it, wait for the storage until the mark is
 * due, or @until_us (monotonic).
 * Returns: RA_OK when none is left; else a failure.
 */
RaExit ra_hang_outlast(const RaEnv *env, gint64 until_us);
