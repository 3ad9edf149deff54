/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_alert - the protobuf form of a host's hardware alerts, in its reports, in requests and in views. */
#ifndef WIRE_ALERT_H
#define WIRE_ALERT_H

#include "agent/core/ha_core.h"
#include "agent/wire/wire_record.h"

extern WireType wire_alert;

/** wire_alert_put_node - what a view says of @node's hardware. */
void wire_alert_put_node(WireArena *arena, const HaCore *core, const HaConfigNode *node, Hactl__ViewNode *message);

#endif
