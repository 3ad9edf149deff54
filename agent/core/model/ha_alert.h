/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_alert - hardware alerts, and their effect on a host's health grade (docs/health.md).
 *
 * An HaAlert is one source's report about one component. The leader stores a host's alerts in its node attribute
 * `hactl-alerts`, so that they survive reboots and changes of leader. Sources use different names for the same
 * component, so ha_alerts_groups groups the alerts that describe the same fault.
 */
#ifndef HA_ALERT_H
#define HA_ALERT_H

#include "agent/core/model/ha_health.h"
#include "agent/core/model/ha_report.h"
#include "agent/core/util/ha_field.h"

#define HA_ALERTS_MAX 16u      /* of one node; the heaviest stay */
#define HA_ALERT_WORD_MAX 80u  /* bytes of a component and of a source */
#define HA_ALERT_TEXT_MAX 200u /* bytes */
#define HA_ALERT_DECAY_S 600   /* a fault that is no longer told counts so long, then twice, ... each time it comes */
#define HA_ALERT_DECAY_MAX_S 86400
#define HA_ALERT_REPEAT_S 600 /* new errors of a muted fault are recorded at most this often */
#define HA_ALERT_MUTE_MAX_S (366 * 86400)
#define HA_ALERT_KEPT_S 86400 /* and is remembered so long after that, to know it again */

typedef struct HaAlert {
    char *component; /* "memory DIMM 8" */
    char *source;    /* "ipmi-sel", or who raised it */
    HaHealthSeverity severity;
    HaHealthGrade grade; /* as the source gives it; what counts is ha_grading.h's */
    char *text;
    gboolean lasting;     /* its end proves no repair: it counts until an admin clears it */
    char *clock;          /* nullable: the host by whose clock it came; releases before this one did not say */
    gint64 since_s;       /* Unix; 0 in a report */
    gint64 heavier_s;     /* Unix: since when it weighs more than at first; 0: it does not */
    gint64 gone_s;        /* Unix: its source no longer says it; 0: it does */
    guint times;          /* how often it has come */
    gboolean acked;       /* an admin knows of it */
    gboolean muted;       /* and it counts for nothing; ask ha_alert_is_muted */
    gint64 muted_until_s; /* Unix: the mute ends then; 0: it has no end */
    gint64 repeated_s;    /* Unix: when a new error of this muted fault was last recorded; 0: never */
} HaAlert;

extern const HaRecord ha_alert_record;

/** ha_alert_new - all copied; shortened to what is kept. @text: nullable. */
HaAlert *ha_alert_new(
    const char *component, const char *source, HaHealthSeverity severity, HaHealthGrade grade, const char *text);
HaAlert *ha_alert_copy(const HaAlert *alert);
void ha_alert_free(HaAlert *alert);
/** ha_alerts_new - an empty list that owns its elements. */
GPtrArray *ha_alerts_new(void);

/** ha_alerts_parse - read `hactl-alerts`. @text: nullable; what is malformed is passed over. Returns: (transfer full).
 */
GPtrArray *ha_alerts_parse(const char *text);
/** ha_alerts_format - the inverse. Returns: (transfer full); NULL without alerts. */
char *ha_alerts_format(const GPtrArray *alerts);

/** ha_alert_grade_of - the grade of a warning that has no reading: critical failing, warning degraded, info watch. */
HaHealthGrade ha_alert_grade_of(HaHealthSeverity severity);

/** ha_alert_heavy_s - since when it weighs what it does, by the clock that it names. */
gint64 ha_alert_heavy_s(const HaAlert *alert);

/** ha_alert_end_s - until when @alert counts: G_MAXINT64 while it is told. @decay_s: of the first time. */
gint64 ha_alert_end_s(const HaAlert *alert, gint64 decay_s);
/** ha_alert_is_muted - is it muted, and has the mute not ended by @now_s? */
gboolean ha_alert_is_muted(const HaAlert *alert, gint64 now_s);
/** ha_alert_mute_text - of a muted alert: "muted", or "muted for another 5 min". Returns: (transfer full). */
char *ha_alert_mute_text(const HaAlert *alert, gint64 now_s);
/** ha_alert_span_text - "90 s", "5 min", "3 h", "2 d", rounded. Returns: (transfer full). */
char *ha_alert_span_text(gint64 span_s);
/** ha_alert_label - how messages name an alert: "memory DIMM 8: 1 uncorrected error". @text: nullable, may be empty.
 * Returns: (transfer full). */
char *ha_alert_label(const char *component, const char *text);
/** ha_alert_counts - does it count for the grade of its host? */
gboolean ha_alert_counts(const HaAlert *alert, gint64 now_s, gint64 decay_s);

/**
 * ha_alerts_fold - what the host's sensors say now, taken into what is known.
 *
 * A sensor that is broken, or that the report does not have, changes nothing of what it has said.
 * @known: HaAlert*; borrowed.
 * @report: nullable.
 * Returns: (transfer full) HaAlert*, at most HA_ALERTS_MAX.
 */
GPtrArray *ha_alerts_fold(const GPtrArray *known, const HaReport *report, gint64 now_s, gint64 decay_s);

/** ha_alerts_sign - those that came, or grew heavier, since @before did so by the clock of the host @clock. */
void ha_alerts_sign(GPtrArray *alerts, const GPtrArray *before, const char *clock);

/** ha_alerts_news - of @now, those that were not told @before, weigh more, or are muted and have new errors.
 * Returns: (transfer container). */
GPtrArray *ha_alerts_news(const GPtrArray *before, const GPtrArray *now);

/** ha_alerts_unmuted - of @now, those that were muted @before and no longer are. Returns: (transfer container). */
GPtrArray *ha_alerts_unmuted(const GPtrArray *before, const GPtrArray *now);

/** ha_alerts_find - Returns: borrowed; NULL if @source has no alert about @component. */
HaAlert *ha_alerts_find(const GPtrArray *alerts, const char *source, const char *component);

/** ha_alerts_put - one more word by hand: the same source's word on the same part is replaced. @alert: (transfer full).
 * Returns: FALSE, and @alert is gone, when there are too many that weigh as much. */
gboolean ha_alerts_put(GPtrArray *alerts, HaAlert *alert, gint64 now_s);

/**
 * ha_alerts_groups - one entry a fault.
 *
 * Words belong together that name the same part, one more exactly than the other; and those of different sources on
 * the same kind of part, where neither source tells two: a memory module has another name in each of them.
 * Returns: (transfer full) GPtrArray of GPtrArray of HaAlert*, borrowed; in the order in which the faults came; of each
 * the heaviest word first.
 */
GPtrArray *ha_alerts_groups(const GPtrArray *alerts);

#endif
