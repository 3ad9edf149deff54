/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Properties of the cluster that can't be read (ha_option.h). */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/model/ha_option.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) problems = ha_option_problems(view->config);
    for (guint i = 0; i < problems->len; i++) {
        const HaOptionProblem *problem = problems->pdata[i];
        ha_ground_say(concerns, self, HA_GROUND_WARNING, "cluster", problem->fix, "%s=\"%s\": %s", problem->name,
            problem->value, problem->text);
    }
}

const HaGround ha_ground_option = {
    .id = "property-unread",
    .title = "a cluster property has an invalid value",
    .who = "every hactld",
    .every_s = 2,
    .judge = judge,
};
