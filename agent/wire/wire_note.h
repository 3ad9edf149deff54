/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_note - the protobuf form of an event (ha_note.h). */
#ifndef WIRE_NOTE_H
#define WIRE_NOTE_H

#include "agent/core/model/ha_note.h"
#include "agent/wire/wire_record.h"
#include "agent/wire/wire_note.h"

extern WireType wire_note;

#endif
