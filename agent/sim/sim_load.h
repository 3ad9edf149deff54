/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_load - the memory, cards and traffic of a reference cluster (sim_reference.h), and what its hosts report of them.
 */
#pragma once

#include "agent/sim/sim_world.h"

#define SIM_LOAD_QEMU_MIB 300U /* resident besides the guest's memory */

/** sim_load_cluster - idle, and before sim_start. Returns: (transfer full). */
Sim *sim_load_cluster(guint64 seed, const SimReference *reference);

/** sim_load_available_mib - MemAvailable of @node. sim_load_free_pages_mib - its unused huge pages; < 0: overbooked. */
gint64 sim_load_available_mib(const Sim *sim, guint node);
gint64 sim_load_free_pages_mib(const Sim *sim, guint node);
/** sim_load_asked_mibps - what would be sent through one member of @card if it had no limit. */
double sim_load_asked_mibps(const Sim *sim, guint node, const SimCard *card, guint member);
/** sim_load_migration_ms - how long it takes to send the memory of @vm. */
gint64 sim_load_migration_ms(const Sim *sim, guint vm);

/** sim_load_slots - the default limit on the migrations of one host, for any cluster. */
guint sim_load_slots(const Sim *sim);

/** sim_load_needs, sim_load_report - complete these, if @sim is a reference cluster. */
void sim_load_needs(const Sim *sim, const SimVm *vm, HaNeeds *needs);
void sim_load_report(const Sim *sim, guint node, HaReport *report);
