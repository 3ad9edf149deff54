/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_shutdown - `hactl shutdown`: its cluster properties, and what hd_shutdown.c and host-off do on each host. */
#ifndef SIM_SHUTDOWN_H
#define SIM_SHUTDOWN_H

#include "agent/sim/sim_world.h"

/** sim_shutdown_request - @word: seconds, "cancel" or "resume". Returns: (transfer full); NULL for another word. */
HaRequest *sim_shutdown_request(const char *word);

/** sim_shutdown_set - Returns: FALSE if @change is not of one of its properties. */
gboolean sim_shutdown_set(Sim *sim, const HaChange *change);
void sim_shutdown_picture(const Sim *sim, HaConfig *config);
void sim_shutdown_report(const Sim *sim, guint node, HaReport *report);

#endif
