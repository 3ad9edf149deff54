/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_firmware - start a VM with the newest UEFI variables and TPM state that the cluster knows (ha_firmware.h), and
 * make a stop wait until the guest's last changes to them have been replicated. */
#pragma once

#include "resource-agents/common/ra_env.h"

#define RA_FIRMWARE_SETTLE_MS 6000 /* hactld looks every 2 s; without it nobody waits longer than this */

/** ra_firmware_wait - a host that has just joined hears from the others what is newer than its copies: wait until
 * hactld has that, at most until @until_us (monotonic). Without hactld the VM starts all the same. */
void ra_firmware_wait(const RaEnv *env, const char *xml, gint64 until_us);

/**
 * ra_firmware_restore - put them in place, unless this host's own are as new.
 * @xml: the VM's definition, terminated.
 * Returns: FALSE and @error when there are newer ones that can't be put in place: the guest would find itself set back.
 */
gboolean ra_firmware_restore(const RaEnv *env, const char *xml, GError **error);

/** ra_firmware_settle - the VM has stopped here: wait until hactld has told the others, at most RA_FIRMWARE_SETTLE_MS
 * and at most until @until_us (monotonic). Where another host speaks for the VM there is nothing to wait for. */
void ra_firmware_settle(const RaEnv *env, gint64 until_us);

/** ra_firmware_is_settled - is there nothing to wait for now? */
gboolean ra_firmware_is_settled(const RaEnv *env);
