/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_request - the protobuf form of a request to the leader, both in a client's call to hactld and in the multicast
 * to all hosts.
 */
#ifndef WIRE_REQUEST_H
#define WIRE_REQUEST_H

#include "agent/core/ha_core.h"
#include "agent/wire/wire_record.h"

extern WireType wire_request, wire_fence_spec;

/** wire_request_take - also checks that it has what its kind needs. Returns: (transfer full), NULL with WIRE_ERROR. */
HaRequest *wire_request_take(const Hactl__Request *message, GError **error);

/** wire_request_check_manifest - is the manifest that comes with it, if any, small enough for one multicast message?
 * The reason says how large it may be, and what to do. */
gboolean wire_request_check_manifest(const Hactl__Request *message, GError **error);

#endif
