/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_rule - the placement rules in a View, and whether each holds. */
#pragma once

#include "agent/core/model/ha_view.h"
#include "agent/wire/wire_record.h"

/** wire_rule_put_view - @message borrows from @arena and from @view, which has a configuration. */
void wire_rule_put_view(WireArena *arena, const HaView *view, Hactl__View *message);
