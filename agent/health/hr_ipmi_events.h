/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_ipmi_events - classify the sensor states and events of a BMC, by the texts that ipmitool and FreeIPMI print.
 *
 * ipmitool prints the same text for a sensor's current state (sdr elist) and for a record in the event log (sel elist).
 * Texts that are not in the table, from OEM sensors and other tools, are classified by keywords.
 */
#ifndef HR_IPMI_EVENTS_H
#define HR_IPMI_EVENTS_H

#include "agent/core/model/ha_health.h"

/** The release of ipmitool whose event tables (include/ipmitool/ipmi_sel.h) the table was compared with last. */
#define HR_IPMI_EVENTS_RELEASE "1.8.19"

typedef enum {
    HR_IPMI_NOTE,  /* tells of no fault */
    HR_IPMI_BOOT,  /* likewise, and the host starts */
    HR_IPMI_WELL,  /* the sensor is well: what it said in the same set of states is over */
    HR_IPMI_NAMED, /* "State Asserted": the sensor's name says whether that is good */
    HR_IPMI_FAULT,
} HrIpmiMeaning;

/* States of a sensor that belong together. */
typedef enum {
    HR_IPMI_ALONE,
    HR_IPMI_DIGITAL,
    HR_IPMI_PREDICTION,
    HR_IPMI_LIMIT,
    HR_IPMI_PERFORMANCE,
    HR_IPMI_SEVERITY, /* the sensor is in one of these at a time */
    HR_IPMI_PRESENCE,
    HR_IPMI_ENABLED,
    HR_IPMI_AVAILABILITY, /* likewise */
    HR_IPMI_REDUNDANCY,
    HR_IPMI_LINK,
} HrIpmiSet;

typedef struct {
    const char *text;
    HrIpmiMeaning meaning;
    HrIpmiSet set;
    HaHealthKind kind; /* of a fault; HA_HEALTH_OTHER: the part says which */
} HrIpmiEvent;

/** hr_ipmi_event - what the table has for @text, whatever its case and what follows in brackets. Returns: NULL when it
 * has none. */
const HrIpmiEvent *hr_ipmi_event(const char *text);

/** hr_ipmi_logged - the fault that a record tells of. @who: type and name of the sensor. Returns: HA_HEALTH_FINE when
 * it tells of none. */
HaHealthKind hr_ipmi_logged(const char *who, const char *text);
/** hr_ipmi_state - the same for a state that a sensor is in. @part: what it watches, by type or name. */
HaHealthKind hr_ipmi_state(const char *part, const char *text);
/** hr_ipmi_states - several states as the tools print them: "95 Watts, Presence detected", or each in single quotes.
 * Returns: (transfer full) the states alone, NULL-terminated. */
char **hr_ipmi_states(const char *text);

/** hr_ipmi_events - the whole table. @ret_n: its length. Static. */
const HrIpmiEvent *hr_ipmi_events(guint *ret_n);

#endif
