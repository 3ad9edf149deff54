/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_problem - the catalogue of every problem that hactl reports (ha_finding.h).
 *
 * `hactl help PROBLEM-ID` prints an entry, and the build target "reference" writes docs/troubleshooting.md from all of
 * them. unit.cli_problems checks that the catalogue and the checks have the same ids.
 */
#ifndef HA_PROBLEM_H
#define HA_PROBLEM_H

#include <glib.h>

typedef enum {
    HA_SHOWN_STATUS = 1 << 0, /* hactl status */
    HA_SHOWN_CHECK = 1 << 1,  /* hactl check */
    HA_SHOWN_VM_ADD = 1 << 2, /* hactl vm add --check */
} HaShown;

typedef struct {
    const char *id;          /* part of the interface: never renamed */
    guint shown;             /* a set of HaShown */
    guint every_s;           /* how often hactld checks for it (ha_ground.h); 0: the command finds it */
    const char *title;       /* one clause. It also begins the event about a host's error (ha_concern.c) */
    const char *explanation; /* what it means, what it endangers, and what to do */
} HaProblem;

typedef struct {
    const char *title;
    const char *page;          /* of the manual, for the background */
    const HaProblem *problems; /* ends with {0} */
} HaProblemChapter;

/** ha_problem_chapters - the whole catalogue. Ends with {0}. */
const HaProblemChapter *ha_problem_chapters(void);
/** ha_problem_find - @ret_chapter: nullable. Returns: static; NULL: there is no such id. */
const HaProblem *ha_problem_find(const char *id, const HaProblemChapter **ret_chapter);

#endif
