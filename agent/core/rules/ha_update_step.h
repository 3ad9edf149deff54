/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_update_step - advance one host through the steps of its update (HaUpdateStep). */
#ifndef HA_UPDATE_STEP_H
#define HA_UPDATE_STEP_H

#include "agent/core/rules/ha_update_pass.h"

/** ha_update_step - see whether its present step is over, and begin the next. */
void ha_update_step(HaUpdatePass *pass);

#endif
