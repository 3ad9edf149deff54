/* SPDX-License-Identifier: GPL-2.0-or-later */
/* st_mover - this host's progress with a live migration that runs outside Pacemaker (ha_mark.h): a record for each VM
 * in ST_MOVERS, and a lock beside it. */
#ifndef ST_MOVER_H
#define ST_MOVER_H

#include "agent/core/model/ha_mark.h"

#include <sys/types.h>

typedef struct {
    char *vm;
    gint64 id; /* of the mark; 0: there is no record */
    char *to;
    HaMarkPhase phase;
    char *reason;      /* nullable */
    gint64 written_ms; /* monotonic; set by st_mover_write */
} StMover;

void st_mover_clear(StMover *mover);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(StMover, st_mover_clear)

/** st_mover_read - Returns: all 0 if @vm has no record in @directory. */
StMover st_mover_read(const char *directory, const char *vm);
/** st_mover_list - Returns: (transfer full) all records, as StMover. */
GArray *st_mover_list(const char *directory);
gboolean st_mover_write(const char *directory, const StMover *mover, GError **error);
void st_mover_remove(const char *directory, const char *vm);

/** st_mover_lock - be the only mover of @vm. Returns: a descriptor whose closing ends that; -1 if there is another. */
int st_mover_lock(const char *directory, const char *vm);
/** st_mover_pid - Returns: the process that has the lock, or 0. In that process itself, the call releases the lock. */
pid_t st_mover_pid(const char *directory, const char *vm);

#endif
