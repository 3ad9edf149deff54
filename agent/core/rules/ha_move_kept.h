/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_move_kept - handle the pin (location constraint) of a completed migration, when Pacemaker would move the VM again
 * without it (docs/internals/states.md, rule R4).
 *
 * The pin is released if a rule or a constraint leads the VM to a host that can take it. Otherwise it is kept: the
 * leader reports the move as completed, and from that event every core knows that the VM is at rest. The view then has
 * HaConfigVm.kept_on instead of the pin, so the VM can be changed, drained and evacuated like any other, and its next
 * move replaces the pin.
 *
 * A *retry hold* is a kept pin that follows no arrival. It holds a VM on a host that is being emptied, from before the
 * cleanup of a failed migration until the drain's next attempt. Without it, Pacemaker would repeat a migration of its
 * own after every cleanup, and the drain would never get its turn.
 */
#pragma once

#include "agent/core/ha_core.h"

/** ha_move_kept_find - set HaConfigVm.kept_on. At each step, on every core that has a configuration. */
void ha_move_kept_find(HaCore *core);

/** ha_move_kept_is_reported - has the end of the move that @vm's pin belongs to been reported? */
gboolean ha_move_kept_is_reported(const HaCore *core, const HaConfigVm *vm);

/** ha_move_kept_is_retry_hold - is @vm's pin, or its kept pin, a retry hold? */
gboolean ha_move_kept_is_retry_hold(const HaConfigVm *vm);

/**
 * ha_move_kept_retry_hold - the change to write before @vm's failed migration is cleaned up.
 * @foreign: Pacemaker began that migration.
 * Returns: (transfer full); NULL if the VM needs no retry hold, or if one would not keep it on its host.
 */
HaChange *ha_move_kept_retry_hold(const HaCore *core, const HaConfigVm *vm, gboolean foreign);

/* What the leader does with the pin of a VM that has arrived. */
typedef enum {
    HA_KEPT_WAIT,    /* its removal would have moved the VM a moment ago */
    HA_KEPT_CHECK,   /* remove it if crm_simulate shows that the VM stays */
    HA_KEPT_RELEASE, /* remove it, and let Pacemaker migrate the VM */
    HA_KEPT_REPORT,  /* keep it, and report the move as completed */
} HaKeptStep;

/** ha_move_kept_step - @vm: its move has landed, or its pin is kept. */
HaKeptStep ha_move_kept_step(HaCore *core, const HaConfigVm *vm);
/** ha_move_kept_report - carry out HA_KEPT_REPORT. @end: (transfer full) the event of the move's end. */
void ha_move_kept_report(HaCore *core, HaNote *end, GPtrArray *effects);
/**
 * ha_move_kept_moves_on - add to @end, the event of @vm's arrival, that Pacemaker will move the VM again. Does nothing
 * if no location constraint causes that, or if the constraint leads to a host that is out of service.
 */
void ha_move_kept_moves_on(const HaView *view, const HaConfigVm *vm, HaNote *end);
/** ha_move_kept_forget - @vm has no such pin. */
void ha_move_kept_forget(HaCore *core, const HaConfigVm *vm);

/** ha_move_kept_obstacle - why Pacemaker must not migrate @vm to @node now. Returns: (transfer full), nullable. */
char *ha_move_kept_obstacle(const HaView *view, const HaConfigVm *vm, const char *node);
