/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_access - the role that each call on the control sockets needs. Requests have theirs in ha_request.h. Pure.
 *
 * Reading a definition needs root, because it may hold passwords; so does an export, which contains definitions.
 */
#ifndef WIRE_ACCESS_H
#define WIRE_ACCESS_H

#include "agent/core/requests/ha_request.h"
#include "agent/wire/wire_control.h"

/** wire_access_word - "viewer", "operator", "admin". Static. */
const char *wire_access_word(HaAccess access);

/** wire_access_needed - @call: as wire_call_decode made it. */
HaAccess wire_access_needed(const WireCall *call);

/** wire_access_is_logged - does the journal get a line with the caller and the outcome? */
gboolean wire_access_is_logged(const WireCall *call);
/** wire_access_what - what is asked, in the command's words and with its names, no definitions: "drain node3".
 * Returns: (transfer full) printable. */
char *wire_access_what(const WireCall *call);

#endif
