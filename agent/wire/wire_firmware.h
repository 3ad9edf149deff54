/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_firmware - the protobuf form of the UEFI variables and TPM state that hosts send each other (ha_firmware.h). */
#ifndef WIRE_FIRMWARE_H
#define WIRE_FIRMWARE_H

#include "agent/core/storage/ha_firmware.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

#define WIRE_FIRMWARES_MAX 2048u /* at once */

/** wire_firmwares_put - Returns: borrowed from the arena, as many; texts and bytes are those of @firmwares. */
Hactl__Firmware **wire_firmwares_put(WireArena *arena, const GPtrArray *firmwares);

/**
 * wire_firmwares_take - Returns: (transfer full) HaFirmware*, 1..WIRE_FIRMWARES_MAX; NULL with WIRE_ERROR.
 * One with content has version, node and hash; whether the hash is the content's is seen where it is unpacked.
 */
GPtrArray *wire_firmwares_take(Hactl__Firmware *const *messages, gsize n, GError **error);

#endif
