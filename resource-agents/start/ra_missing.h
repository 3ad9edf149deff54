/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_missing - did a start fail for something that the host itself should have: a bridge, a network, a file? After a
 * power cut the network may be up later than Pacemaker. hactl has such a start tried again (HA_ROOM_MISSING).
 */
#pragma once

#include <glib.h>

/** ra_missing_is - does libvirt's @message name something of that kind in the VM's definition, @xml? */
gboolean ra_missing_is(const char *message, const char *xml);
