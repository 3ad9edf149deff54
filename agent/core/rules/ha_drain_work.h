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
} HaDrainWork;

/** ha_drain_work_read - @node: is being drained or refilled. Returns: to be cleared. */
HaDrainWork ha_drain_work_read(const HaCore *core, const HaConfigNode *node);
void ha_drain_work_clear(HaDrainWork *wish);

/** ha_drain_work_under_way - is one of its moves in progress? This needs no plan. */
gboolean ha_drain_work_under_way(const HaCore *core, const HaConfigNode *node);
