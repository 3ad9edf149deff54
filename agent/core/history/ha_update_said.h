/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update_said - the state of a host's own software update, as facts in its report. They are sent only while the
 * cluster's update is working on that host, because the package lists would make every report long.
 */
#ifndef HA_UPDATE_SAID_H
#define HA_UPDATE_SAID_H

#include "agent/core/model/ha_report.h"

#define HA_UPDATE_FACT "update"
#define HA_UPDATE_CHANGE "update-change" /* subject: a package; text: "1.0 -> 1.1" */
#define HA_UPDATE_KEPT "update-kept"     /* likewise, of what was not updated though there is a newer one */
#define HA_UPDATE_CHANGES_TOLD 300u      /* of more, the number is told; of each kind */

typedef enum {
    HA_UPDATE_SAID_NOTHING, /* it has not begun what it was ordered */
    HA_UPDATE_SAID_RUNS,
    HA_UPDATE_SAID_DONE,
    HA_UPDATE_SAID_FAILED,
} HaUpdateSaidState;

typedef struct {
    HaUpdateSaidState state;
    gint64 order;       /* HaUpdate.since_s of what this is about; 0 none */
    char *why;          /* nullable: of the failure */
    char *reboot;       /* nullable: why the host needs a reboot */
    GPtrArray *changes; /* char*: "libc6: 1.0 -> 1.1", ascending */
    GPtrArray *kept;    /* char*: likewise, what the package manager left as it was */
    guint n_changes;    /* all of them, also those that were not told; set by ha_update_said_of */
    guint n_kept;       /* likewise */
} HaUpdateSaid;

HaUpdateSaid *ha_update_said_new(void);
void ha_update_said_free(HaUpdateSaid *said);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaUpdateSaid, ha_update_said_free)

/** ha_update_said_fill - @said: nullable: the host takes orders, and has nothing to tell. */
void ha_update_said_fill(const HaUpdateSaid *said, HaReport *report);
/** ha_update_said_looked_fill - the host has looked at all that it looks at, since its hactld began. */
void ha_update_said_looked_fill(HaReport *report);
/** ha_update_said_looked - does it say so? */
gboolean ha_update_said_looked(const HaReport *report);
/** ha_update_said_of - Returns: (transfer full); NULL: that hactld takes no such orders. */
HaUpdateSaid *ha_update_said_of(const HaReport *report);

#endif
