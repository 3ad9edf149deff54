/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_missing - detect that a start failed because the host lacks a bridge, a network or a file. After a power failure
 * the network may come up later than Pacemaker, so hactl retries such a start (HA_ROOM_MISSING).
 */
#pragma once

#include <glib.h>

/** ra_missing_is - does libvirt's @message name something of that kind in the VM's definition, @xml? */
gboolean ra_missing_is(const char *message, const char *xml);
