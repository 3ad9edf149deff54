/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sn_isolated - which network cards without a link leave running VMs without any network. Reads sysfs. */
#pragma once

#include <glib.h>

/**
 * sn_isolated_read - follow each card that has no carrier up through VLANs to the bridges and macvtap devices of VMs.
 * @net: /sys/class/net.
 * @out: gets a line "CARD/isolates:INTERFACE" for each card whose VMs have no other uplink. INTERFACE is their bridge,
 *   or the interface under their macvtap devices. Several are separated by blanks.
 */
void sn_isolated_read(const char *net, GString *out);
