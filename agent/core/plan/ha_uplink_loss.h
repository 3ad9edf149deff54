/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_uplink_loss - which VMs a hardware alert about a lost uplink concerns. Pure.
 *
 * Such an alert names a bridge, an interface under macvtap devices, or a bond. Only the alert decides, not the present
 * state of the link, so a link that flaps does not change which VMs leave.
 */
#pragma once

#include "agent/core/model/ha_view.h"

/** ha_uplink_loss_is - is @alert of @node about no more than the uplink of some of the VMs' networks? */
gboolean ha_uplink_loss_is(const HaView *view, const HaConfigNode *node, const HaAlert *alert);

/** ha_uplink_loss_spares - does @node fail only by such alerts (HaWish.uplinks), and is it certain that neither @vm nor
 * a VM that it has to stay with uses those networks? */
gboolean ha_uplink_loss_spares(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node);
