/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_even - plan migrations that only even out CPU load or memory between hosts, and therefore must not cause
 * contention. Pure.
 *
 * Memory is evened out by the VMs' configured sizes, which is what a host's failure has to restart elsewhere.
 */
#pragma once

#include "agent/core/plan/ha_contention.h"

/** ha_even_memory_load - like ha_problem_load, per mille of the memory for VMs. @solution: nullable; after it. */
HaSolveLoad ha_even_memory_load(const HaProblem *problem, const HaSolution *solution);

/**
 * ha_even_memory - take VMs off the nodes above @target_permille of the mean. A target always stays emptier than the
 * source was, so no VM comes back. Returns: (transfer full) at most @moves_max moves, maybe none.
 */
HaSolution *ha_even_memory(const HaProblem *problem, guint32 target_permille, guint moves_max);

/** ha_even_cpu - ha_solve_quickest, without the moves that would make a node short of another resource. */
HaSolution *ha_even_cpu(const HaProblem *problem, guint32 target_permille);
