/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_progress - tell hactld how a migration goes.
 *
 * One datagram a line, to RUN_DIR/progress.sock, without waiting and without minding whether anybody listens:
 *   vm=NAME phase=PHASE total=B remaining=B processed=B dirty_bps=B bandwidth_bps=B downtime_ms=N iteration=N
 * elapsed_ms=N PHASE is precheck, running, done or failed; failed adds reason="…", escaped as C does it. The last line
 * of a migration that took place has what it took besides: to= pause_ms= took_ms= ... (ha_transfer.h), which an earlier
 * hactld passes over.
 */
#pragma once

#include "agent/core/model/ha_transfer.h"
#include "agent/migrate/mig_policy.h"

typedef struct {
    int fd; /* -1: nobody to tell */
    char *path;
    const char *vm; /* borrowed */
    gint64 begun_us;      /* monotonic; 0: no migration has */
    guint32 prepared_ms;  /* until its memory was seen to flow; 0: not yet */
    gint64 told_us; /* when a sample was last sent; 0: never */
    MigStep step;   /* of that one */
    char *failure;  /* nullable: the reason that was last sent */
} RaProgress;

void ra_progress_open(RaProgress *progress, const char *run_dir, const char *vm);
void ra_progress_close(RaProgress *progress);

/** ra_progress_send - send one line. @reason: NULL unless the phase is failed. */
void ra_progress_send(RaProgress *progress, const char *phase, const MigSample *sample, const char *reason);

/** ra_progress_end - the last line: of a migration that succeeded, and @reason is NULL, or failed. @transfer: nullable. */
void ra_progress_end(RaProgress *progress, const MigSample *sample, const HaTransfer *transfer, const char *reason);

/** ra_progress_took - what that line has of @transfer, with a blank in front; pure; owned by the caller. */
char *ra_progress_took(const HaTransfer *transfer);

/** ra_progress_line - the line itself, pure; owned by the caller. */
char *ra_progress_line(const char *vm, const char *phase, const MigSample *sample, const char *reason);

/** ra_progress_sample - of one that runs: sent when it is at another step, and else twice a second, since hactld tells
 * each to the whole cluster. @now_us: monotonic. */
void ra_progress_sample(RaProgress *progress, const MigSample *sample, gint64 now_us);
