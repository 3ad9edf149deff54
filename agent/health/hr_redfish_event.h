/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_redfish_event - turn the events and log entries of a Redfish service into readings. A log records the end of a
 * fault as a separate entry; faults that have ended are not reported.
 */
#ifndef HR_REDFISH_EVENT_H
#define HR_REDFISH_EVENT_H

#include <json-glib/json-glib.h>

/** hr_redfish_events_new - an empty list. Returns: (transfer full). */
GPtrArray *hr_redfish_events_new(void);
/** hr_redfish_events_add - @event: one of a message's Events, or a log entry. */
void hr_redfish_events_add(GPtrArray *events, JsonObject *event);
/** hr_redfish_events_tell - add what the events mean to @readings, HaHealthReading*. */
void hr_redfish_events_tell(GPtrArray *events, GPtrArray *readings);

#endif
