/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_mover - which migrations run outside Pacemaker, in a mover process, and so get a mark instead of a pin
 * (ha_mark.h); and what the hosts report about them. Pure.
 */
#ifndef HA_MOVER_H
#define HA_MOVER_H

#include "agent/core/model/ha_view.h"

/* Without a subject: the host supports marks. With a VM: ha_mark_phase_format(), and the mark's id as the value. */
#define HA_MOVER_FACT "mover"
/* Every host has reported that support. It speaks for the hosts that have been offline since this hactld started. */
#define HA_MOVER_PROPERTY "hactl-movers"

/** ha_mover_is_supported - by every configured host? An older start guard would ignore a mark. */
gboolean ha_mover_is_supported(const HaView *view);
/** ha_mover_is_used - the same, unless the admin has set hactl-moves=pacemaker. */
gboolean ha_mover_is_used(const HaView *view);

/** ha_mover_source - Returns: borrowed; the host whose mover would migrate @vm now; NULL if Pacemaker has to. */
const char *ha_mover_source(const HaView *view, const HaConfigVm *vm);

/** ha_mover_mark - turn the pins among @changes (HaChange*) into marks where possible, queued in that order. */
void ha_mover_mark(const HaView *view, GPtrArray *changes);

/** ha_mover_phase - of @vm's mark, by its source's report. @ret_reason: nullable; borrowed, or NULL. */
HaMarkPhase ha_mover_phase(const HaView *view, const HaConfigVm *vm, const char **ret_reason);

/** ha_mover_ends_soon - has the marked @vm left its source, or will it within seconds at the copy's present speed? */
gboolean ha_mover_ends_soon(const HaView *view, const HaConfigVm *vm);

/** ha_mover_slots - how many migrations a host takes part in at once. @link_mibps: 0 if it is not known. */
guint ha_mover_slots(guint cores, guint64 link_mibps);

#endif
