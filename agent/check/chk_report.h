/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * chk_report - what the doctor finds: a table of checks, each a small pure function over the facts.
 *
 * A check reports one problem of the catalogue (ha_problem.h), always with the same severity.
 */
#ifndef CHK_REPORT_H
#define CHK_REPORT_H

#include "agent/check/chk_facts.h"

typedef enum {
    CHK_COROSYNC = 1 << 0,
    CHK_PACEMAKER = 1 << 1,
    CHK_FENCING = 1 << 2,
    CHK_LIBVIRT = 1 << 3,
    CHK_HACTL = 1 << 4,
    CHK_SITES = 1 << 5,
    CHK_ALL = (1 << 6) - 1
} ChkArea;

/* The findings so far, and the check that speaks. */
typedef struct {
    GPtrArray *findings; /* HaFinding* */
    const struct ChkCheck *check;
} ChkReport;

typedef struct ChkCheck {
    const char *id;
    HaFindingSeverity severity;
    void (*run)(const ChkFacts *facts, ChkReport *report);
} ChkCheck;

/* The checks of each area. The tables end with {0}. */
extern const ChkCheck chk_corosync_checks[], chk_pacemaker_checks[], chk_fence_checks[], chk_libvirt_checks[],
    chk_hactl_checks[], chk_site_checks[];

/** chk_find - for a check: ha_finding_add with its id and severity. */
#define chk_find(report, ...) ha_finding_add((report)->findings, (report)->check->id, (report)->check->severity, __VA_ARGS__)

/**
 * chk_examine - run the checks of these areas.
 * @areas: a set of ChkArea.
 *
 * Returns: (transfer full) HaFinding*, errors first, then in the table's order.
 */
GPtrArray *chk_examine(const ChkFacts *facts, guint areas);

#endif
