/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_life - ordinary events that are not faults: a migration hook that refuses, an admin's location constraint, a
 * disk job, a guest that shuts down or crashes, and an edit of a VM's definition. sim_life_seed.h draws them, and
 * sim_verbs_life.c offers them to scenarios.
 */
#ifndef SIM_LIFE_H
#define SIM_LIFE_H

#include "agent/sim/sim_world.h"

/* Parts of the reasons that the simulated hosts give. */
#define SIM_LIFE_HOOK "hook 10-backup failed: a backup is running"
#define SIM_LIFE_DISK_JOB "one of its disks is being copied or merged"

/* How far a VM's move is, by the simulated world's facts. */
typedef enum {
    SIM_PHASE_NONE,
    SIM_PHASE_QUEUED,  /* the move is in the CIB, and its copy has not begun */
    SIM_PHASE_COPYING, /* libvirt migrates the VM */
    SIM_PHASE_ARRIVED, /* the VM runs on the target, and the move is still in the CIB */
    SIM_PHASES
} SimPhase;

SimPhase sim_life_phase(const Sim *sim, guint vm);
/** sim_life_phase_word - Returns: static. */
const char *sim_life_phase_word(SimPhase phase);

/** sim_life_hook - from now on a hook refuses the migrations of @vm that are not urgent, or no longer does. */
void sim_life_hook(Sim *sim, guint vm, gboolean refuses);
/** sim_life_hook_to - the same for its migrations to @node only. */
void sim_life_hook_to(Sim *sim, guint vm, guint node, gboolean refuses);
/** sim_life_locate - an admin gives @vm a location constraint on @node. @score: 0 removes it; SIM_INFINITY at most. */
void sim_life_locate(Sim *sim, guint vm, guint node, gint score);
/** sim_life_location - Returns: the score of that constraint, 0 if there is none. */
gint sim_life_location(const SimVm *vm, guint node);
/** sim_life_disk_job - a block job begins, or ends. Returns: FALSE if @vm does not run, or is being migrated. */
gboolean sim_life_disk_job(Sim *sim, guint vm, gboolean runs);
/** sim_life_end - the guest shuts down or its QEMU dies, also during a migration. Returns: FALSE if it does not run. */
gboolean sim_life_end(Sim *sim, guint vm, HaVmEnd how);
/** sim_life_edit - store another definition of @vm on all hosts. Returns: (transfer full) the request to use it. */
HaRequest *sim_life_edit(Sim *sim, guint vm);

/* ---- for the fakes ---- */

/** sim_life_refusal - why the resource agent does not begin a migration of @vm. Returns: static, nullable. */
const char *sim_life_refusal(const Sim *sim, guint vm, guint to);
/** sim_life_report - add the disk jobs and the ended guests of @node. */
void sim_life_report(const Sim *sim, guint node, HaReport *report);
/** sim_life_picture - add the location constraints of @vm, as io_cib_location.c decodes them. */
void sim_life_picture(const Sim *sim, const SimVm *vm, HaConfigVm *picture);
/** sim_life_define - the CIB names the definition @hash for @vm from now on. */
void sim_life_define(SimVm *vm, const char *hash);

#endif
