/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_stale - health check for a running VM that writes to images other than those in its definition, when the
 * definition could not be updated. Its next start would use the old images.
 */
#ifndef HA_GROUND_STALE_H
#define HA_GROUND_STALE_H

#include "agent/core/model/ha_view.h"

/* The fact's id. Subject: the VM. Text: "vda=/srv/web.snap1 (cause: the VM is being moved)". Earlier versions
 * never send it. */
#define HA_GROUND_STALE "definition-stale"

/** ha_ground_stale_fact - what the host that runs @vm reports about it. Returns: borrowed; NULL when all is well. */
const HaFact *ha_ground_stale_fact(const HaView *view, const char *vm);

#endif
