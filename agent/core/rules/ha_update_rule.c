/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rule `update`: it goes on where the configuration says that the run is. */
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_update_next.h"
#include "agent/core/rules/ha_update_step.h"

static void clear(void *data)
{
    g_free(((HaUpdateProgress *)data)->said);
}

static const HaRecallKind PROGRESS = {HA_RECALL_CLUSTER, sizeof(HaUpdateProgress), clear};

static HaUpdateProgress *progress_of(HaCore *core, const HaUpdate *update)
{
    HaUpdateProgress *mark = ha_recall_own(core->recall, &PROGRESS);
    if (mark->step_s != update->since_s) {
        mark->ordered_ms = mark->sound_since_ms = mark->silent_since_ms = mark->blocked_since_ms = 0;
        mark->storage_since_ms = 0;
        mark->fenced = 0;
        g_clear_pointer(&mark->said, g_free);
    }
    mark->step_s = update->since_s;
    return mark;
}

static void act(HaCore *core, GPtrArray *effects)
{
    g_autoptr(HaUpdate) update = ha_update_run_of(core->view->config);
    if (!update || update->halted)
        return;
    HaUpdatePass pass = {core, effects, update, progress_of(core, update)};
    if (update->node)
        ha_update_step(&pass);
    else
        ha_update_next(&pass);
}

const HaRule ha_rule_update = {.act = act};
