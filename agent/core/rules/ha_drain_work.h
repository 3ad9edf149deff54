/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_drain_work - what a host's drain, or the return of its VMs, still has to do, and what of that can begin now. */
#pragma once

#include "agent/core/ha_core.h"

typedef struct {
    HaPlan *plan;       /* owned */
    GPtrArray *ready;   /* HaPlanMove*, borrowed from the plan, of one wave */
    GPtrArray *due;     /* char*, borrowed from the plan's stops: to be shut down when nothing moves any more */
    gboolean stopping;  /* some VM is being shut down */
    gboolean waiting;   /* some VM is tried again later */
    gboolean under_way; /* some VM of this wish has a pin or a failure that is being dealt with */
    GString *stays;     /* "vm1: reason; vm2: reason" */
    GPtrArray *staying; /* char*: the names of those VMs */
} HaDrainWork;

/** ha_drain_work_read - @node: is being drained or refilled, or its return resumes. Returns: to be cleared. */
HaDrainWork ha_drain_work_read(const HaCore *core, const HaConfigNode *node);
void ha_drain_work_clear(HaDrainWork *wish);

/** ha_drain_work_under_way - is one of its moves in progress? This needs no plan. */
gboolean ha_drain_work_under_way(const HaCore *core, const HaConfigNode *node);

/** ha_drain_work_awaits - is @vm migrating to @node, which is being emptied? The drain waits for the end of that. */
gboolean ha_drain_work_awaits(const HaView *view, const HaConfigNode *node, const HaConfigVm *vm);

/** ha_drain_work_retries_late - does the wish of @node go on trying @vm after its quick attempts have failed? */
gboolean ha_drain_work_retries_late(const HaCore *core, const HaConfigNode *node, const char *vm);
