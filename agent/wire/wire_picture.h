/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_picture - the part of a host's report that matters for drawing a picture of the cluster: everything except
 * constantly changing figures such as load, free memory and latencies. If two reports agree in this part, no redraw is
 * needed.
 */
#ifndef WIRE_PICTURE_H
#define WIRE_PICTURE_H

#include "agent/core/model/ha_report.h"

/** wire_picture_of - Returns: (transfer full), to be compared with g_bytes_equal. O(n) in the VMs. */
GBytes *wire_picture_of(const HaReport *report);

#endif
