/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_problem_private - declarations shared by the files of the problem catalogue. */
#pragma once

#include "agent/core/problem/ha_problem.h"

#define STATUS HA_SHOWN_STATUS
#define CHECK HA_SHOWN_CHECK
#define VM_ADD HA_SHOWN_VM_ADD

extern const HaProblem ha_problem_fencing[], ha_problem_corosync[], ha_problem_pacemaker[], ha_problem_sites[];
