/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_block - the protobuf form of an HaBlock. hactl 1.0 rejects a whole result that has a value it does not know, so
 * a later value is sent as `newer_block`, and `block` has the nearest value of 1.0.
 */
#pragma once

#include "agent/core/util/ha_types.h"
#include "proto/hactl.pb-c.h"

#define WIRE_BLOCKS_RELEASED (HA_BLOCK_DISARMED + 1)

/** wire_block_split - for encoders. @message: has both fields, and any HaBlock in `block`. */
void wire_block_split(ProtobufCMessage *message);
/** wire_block_join_all - for the decoder: each `block` of @result gets its `newer_block`, if this version knows that.
 */
void wire_block_join_all(Hactl__Result *result);
