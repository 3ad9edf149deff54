/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_run_private - what the copy of a running VM's disk (dk_run.c) and that of one that is off (dk_off.c) share. */
#ifndef DK_RUN_PRIVATE_H
#define DK_RUN_PRIVATE_H

#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_host.h"
#include "agent/disk/dk_rule.h"
#include "agent/disk/dk_run.h"
#include "agent/disk/dk_state.h"

typedef struct {
    DkCopy *copy;
    const DkRunOutside *outside;
    DkHost host;
    DkState state;       /* as last told */
    char *why;           /* nullable: of a failure that ends it */
    gboolean copied;     /* dk_off.c: both images are alike */
    guint64 first_bytes; /* what was to be copied when this process first looked; 0: not known yet */
    gint64 begun_us;     /* this process's part of it */
    gboolean no_trail;   /* the note beside the source could not be written */
} DkRun;

/** dk_run_cancelled - by an admin, or with this process. */
gboolean dk_run_cancelled(const DkRun *run);
/** dk_run_must_end - the same; or it has failed, or is about to fill the target's file system: run->why says so. */
gboolean dk_run_must_end(DkRun *run);
/** dk_run_wait - tell why it does not go on. @error: (transfer full) nullable. */
void dk_run_wait(DkRun *run, GError *error);
/** dk_run_note - keep what the copy has come to. */
gboolean dk_run_note(DkRun *run, GError **error);

/** dk_run_next - where the next start looks. @ret_next: to be cleared; set unless DK_AT_UNKNOWN. */
DkAt dk_run_next(DkRun *run, DkNext *ret_next);
/** dk_run_publish - the definition of the next start with the copy in it, on every host. Returns: (transfer full)
 * its hash. */
char *dk_run_publish(DkRun *run, const DkNext *next, GError **error);

/** dk_run_end - the disk moved, or stayed: clear up, and tell. Returns: FALSE when something is in the way: again. */
gboolean dk_run_end(DkRun *run, gboolean moved);

/** dk_off_step - of a VM that does not run. Returns: TRUE when it is over. */
gboolean dk_off_step(DkRun *run);

#endif
