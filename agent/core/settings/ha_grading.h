/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_grading - an admin's policy for how the alerts about one kind of component affect a host's health grade, and the
 * grade that an alert currently results in.
 *
 * In the CIB a grading is the property `hactl-health-PART`. The alerts themselves keep the grade that their source gave
 * them. So a changed grading takes effect at once, and a release without gradings uses the sources' grades.
 */
#ifndef HA_GRADING_H
#define HA_GRADING_H

#include "agent/core/model/ha_config.h"
#include "agent/core/util/ha_field.h"

#define HA_GRADING_PROPERTY "hactl-health-" /* the name of its property begins so */
#define HA_GRADINGS_MAX 64u
#define HA_GRADING_AFTER_MAX_S 86400u
#define HA_GRADING_HOT_S 60u /* a critical temperature that has stood so long makes its host failing */

typedef struct {
    char *name;                            /* first: sorted by it; a part's name: "power_supply" */
    HaHealthGrade info, warning, critical; /* of alerts of that severity; HA_GRADE_UNKNOWN: what their source says */
    guint32 failing_after_s; /* a critical alert that makes the host degraded makes it failing after it; 0: never */
} HaGrading;

extern const HaRecord ha_grading_record;
extern const HaField *const ha_grading_fields; /* its settings: all rows but the name */

/** ha_grading_new - what counts for @name without an admin's word. */
HaGrading *ha_grading_new(const char *name);
void ha_grading_free(HaGrading *grading);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaGrading, ha_grading_free)
gboolean ha_grading_equal(const HaGrading *a, const HaGrading *b);

/** ha_grading_parts - the names there are, "cpu", "cpu_cooling", ... NULL-terminated. Returns: (transfer full). */
char **ha_grading_parts(void);

/** ha_grading_word - a grade as an admin writes it: "default" for HA_GRADE_UNKNOWN. */
const char *ha_grading_word(HaHealthGrade grade);
gboolean ha_grading_parse(const char *word, HaHealthGrade *ret_grade);

/** ha_grading_format - the CIB's text, every key. Returns: (transfer full). */
char *ha_grading_format(const HaGrading *grading);
/** ha_gradings_read - those of the cluster; of parts that this release does not know none. Returns: (transfer full)
 * HaGrading*, ascending name. */
GPtrArray *ha_gradings_read(const HaConfig *config);

/** ha_grading_unread - the first of hactl-health-@part's pairs that means nothing, or @part itself when there is none
 * of that name. Returns: (transfer full); NULL: all are understood. */
char *ha_grading_unread(const char *part, const char *text);

/**
 * ha_grading_failing_s - since when @alert makes its host failing, Unix; it may be to come.
 * @gradings: HaGrading*, ascending name; nullable.
 * Returns: G_MAXINT64 when it does not, nor will.
 */
gint64 ha_grading_failing_s(const GPtrArray *gradings, const HaAlert *alert);
/** ha_grading_of - what @alert makes of its host now, if it counts. */
HaHealthGrade ha_grading_of(const GPtrArray *gradings, const HaAlert *alert, gint64 now_s);
/** ha_grading_worst - of those that count; healthy without one. */
HaHealthGrade ha_grading_worst(const GPtrArray *gradings, const GPtrArray *alerts, gint64 now_s, gint64 decay_s);

#endif
