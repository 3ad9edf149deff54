/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Properties of the cluster that can't be read (ha_option.h). */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/model/ha_option.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) problems = ha_option_problems(view->config);
    for (guint i = 0; i < problems->len; i++) {
        const HaOptionProblem *problem = problems->pdata[i];
        /* Without hactld, which leaves the view without reports, the released JSON has the property as the subject. */
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, view->reports ? "cluster" : problem->name,
            ha_remedy_received(problem->fix), "%s=\"%s\": %s", problem->name, problem->value, problem->text);
    }
}

const HaGround ha_ground_option = {.id = "property-unread", .judge = judge, .alone = TRUE};
