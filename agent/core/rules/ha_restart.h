/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_restart - a VM is shut down and started again, so that a changed definition holds (docs/internals/states.md, rule
 * R29).
 *
 * It goes off as with a drain (ha_guest_off.h, ha_park.h), and its marks name HA_PARK_RESTART in place of a node:
 * whoever leads by then starts it as soon as Pacemaker has stopped it.
 */
#ifndef HA_RESTART_H
#define HA_RESTART_H

#include "agent/core/ha_core.h"

/** ha_restart_do - HA_REQUEST_VM_RESTART. Refused where the VM would not start again. @vm: of the view's config. */
void ha_restart_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

/** ha_restart_refusal - why @vm can't be restarted now. @force: its guest is not asked. Returns: (transfer full), NULL:
 * it can. */
char *ha_restart_refusal(const HaView *view, const HaConfigVm *vm, gboolean force);

/**
 * ha_restart_write - restart @vm: nothing of ha_restart_refusal() holds.
 * @by: who wants it. @why: nullable: goes with the event.
 * @changes: (transfer full): what is written beside it.
 * @request_id: who waits for the answer; 0: nobody.
 */
void ha_restart_write(HaCore *core, const HaConfigVm *vm, const char *by, gboolean force, const char *why,
    GPtrArray *changes, guint64 request_id, GPtrArray *effects);

/** ha_restart_is_off - has Pacemaker stopped @vm, so that it can be started again? */
gboolean ha_restart_is_off(const HaView *view, const HaConfigVm *vm);

#endif
