/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_report - a host's report and its parts (ha_report.h). */
#ifndef WIRE_REPORT_H
#define WIRE_REPORT_H

#include "agent/core/model/ha_report.h"
#include "agent/wire/wire_record.h"

extern WireType wire_report, wire_migration, wire_fact;
extern WireType wire_vm_in_view; /* the members of a HaReportVm that a ViewVm repeats */

/** wire_report_take - check and decode a multicast report. Returns: (transfer full); NULL with WIRE_ERROR. */
HaReport *wire_report_take(const Hactl__Report *message, GError **error);

#endif
