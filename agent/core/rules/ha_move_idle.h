/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_move_idle - the reason that is reported when a VM is pinned to a target host, but its move makes no progress. */
#ifndef HA_MOVE_IDLE_H
#define HA_MOVE_IDLE_H

#include "agent/core/ha_core.h"

/**
 * ha_move_idle_refusal - when the source is lost during a live migration, Pacemaker tries a start on the target.
 * So does a restart; if that VM runs elsewhere by now, its pin would restart it again whenever the failure expires.
 * @vm: has a pin.
 *
 * Returns: (transfer full) NULL unless that start has failed.
 */
char *ha_move_idle_refusal(const HaConfigVm *vm);

/**
 * ha_move_idle_text - why a move did not begin.
 * @vm: has a pin.
 * @off: the VM was stopped for the move. Its source may have been fenced since.
 *
 * Returns: (transfer full)
 */
char *ha_move_idle_text(const HaConfigVm *vm, gboolean off);

#endif
