/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_restart - shut a VM down and start it again, so that a changed definition takes effect (docs/internals/states.md,
 * rule R29).
 *
 * The VM is shut down as during a drain (ha_guest_off.h, ha_park.h), and its marks in the CIB name HA_PARK_RESTART
 * instead of a host. Whichever host is then the leader starts the VM as soon as Pacemaker has stopped it.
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
