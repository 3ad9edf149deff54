/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_units - check this host's systemd units, libvirt hook and resource agent for problems that would affect its VMs
 * (agent/core/ground). */
#ifndef IO_UNITS_H
#define IO_UNITS_H

#include "agent/core/model/ha_fact.h"

/**
 * io_units_look - looks of hactld, and of `hactl check` where none runs; they block for the time of a tool.
 *
 * "handover", subject a unit: it is not active, and without it a shutdown kills VMs. "libvirt-guests": that unit would
 * stop the cluster's VMs when it is stopped. Nothing where no systemd runs.
 */
void io_units_look(GPtrArray *facts);

/** io_units_look_hook - "hook": why hactl's hook can't run. */
void io_units_look_hook(GPtrArray *facts);

/** io_units_look_agent - "agent": why the agent proper can't run (resource-agents/vm/ra_front.h). */
void io_units_look_agent(GPtrArray *facts);

/** io_units_read - the units' part of it. @text: of `systemctl show`, properties in any order, an empty line between
 * units. */
/* @starting: hactld has just started. hactl-handover.service starts after it, so a queued job is then no finding. */
void io_units_read(const char *text, gboolean starting, GPtrArray *facts);

#endif
