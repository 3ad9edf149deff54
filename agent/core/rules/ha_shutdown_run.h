/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_shutdown_run - the leader's part in `hactl shutdown` (docs/internals/states.md, rule R40): it moves the record
 * from phase to phase, and starts the VMs again. The hosts stop their guests by themselves (ha_power_off.h).
 */
#ifndef HA_SHUTDOWN_RUN_H
#define HA_SHUTDOWN_RUN_H

#include "agent/core/ha_core.h"
#include "agent/core/model/ha_shutdown.h"

/** ha_shutdown_run_save - @shutdown: NULL removes the record. Returns: (transfer full). */
HaChange *ha_shutdown_run_save(const HaShutdown *shutdown);
/** ha_shutdown_run_property - @value: NULL removes the cluster property. Returns: (transfer full). */
HaChange *ha_shutdown_run_property(const char *name, const char *value);
/** ha_shutdown_run_notes - @text: (transfer full). Returns: (transfer full) a list of one event, for ha_write. */
GPtrArray *ha_shutdown_run_notes(char *text);

/** ha_shutdown_run_enlist - put the hosts on record that are up and not on it yet. Returns: TRUE if there were any. */
gboolean ha_shutdown_run_enlist(HaShutdown *shutdown, const HaView *view);

/** ha_shutdown_run_sentence - how far it is, or what it waits for, as "WHAT; REMEDY" or just "WHAT". The same on every
 * host. Returns: (transfer full); NULL if no shutdown is under way. */
char *ha_shutdown_run_sentence(const HaView *view);

#endif
