/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_finding - one occurrence of a problem of the catalogue (ha_problem.h), whichever check found it. Pure. */
#ifndef HA_FINDING_H
#define HA_FINDING_H

#include "agent/core/util/ha_remedy.h"

/* The numbers are sent over the wire. Each command has its own words for them, such as "critical" or "refused". */
typedef enum {
    HA_FINDING_ERROR,   /* VMs are down or in danger, or protection is off */
    HA_FINDING_WARNING, /* it works, but needs attention */
    HA_FINDING_NOTE,    /* good to know; `hactl status` leaves it out */
    HA_FINDING_SEVERITIES
} HaFindingSeverity;

typedef struct {
    const char *id, *title; /* the problem's; never freed */
    HaFindingSeverity severity;
    char *subject;       /* "cluster", or the name of a host, VM, device or file */
    char *text;          /* what is wrong: one sentence in lower case, without a period */
    char *remedy;        /* what to do; may be empty */
    GPtrArray *commands; /* char*: those in the remedy. NULL: the remedy was received as text (cli_remedy.h) */
    gboolean no_action;  /* it ends by itself; not sent */
} HaFinding;

/** ha_findings_new - Returns: (transfer full) an empty array that owns its findings. */
GPtrArray *ha_findings_new(void);
/** ha_findings_sort - errors first; findings of one severity keep their order. */
void ha_findings_sort(GPtrArray *findings);
guint ha_findings_count(const GPtrArray *findings, HaFindingSeverity severity);

/**
 * ha_finding_add - report a problem. @id: static. @format: the text.
 * Returns: the finding, which belongs to @findings, or to the caller if @findings is NULL.
 */
HaFinding *ha_finding_add(GPtrArray *findings, const char *id, HaFindingSeverity severity, const char *subject,
    HaRemedy remedy, const char *format, ...) G_GNUC_PRINTF(6, 7);
void ha_finding_free(HaFinding *finding);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaFinding, ha_finding_free)

#endif
