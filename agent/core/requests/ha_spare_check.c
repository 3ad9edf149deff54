/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_spare_check.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/plan/ha_spare.h"

gboolean ha_spare_check_permits(
    HaCore *core, const HaRequest *request, const HaSuppose *would_be, const char *place_lacking, GPtrArray *effects)
{
    g_autofree char *breach = ha_spare_breach(core->view, ha_suppose_view(would_be), place_lacking);
    if (breach && request->strict) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s, or run the command without --strict", breach);
        return FALSE;
    }
    g_free(core->write_warning);
    core->write_warning = g_steal_pointer(&breach);
    return TRUE;
}

gboolean ha_spare_check_start(
    HaCore *core, const HaRequest *request, const char *vm, const char *group, GPtrArray *effects)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(core->view);
    if (group)
        ha_suppose_add(suppose, request->needs, group);
    const char *lacking = ha_suppose_start(suppose, vm) ? NULL : vm;
    return ha_spare_check_permits(core, request, suppose, lacking, effects);
}
