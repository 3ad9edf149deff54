/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_move_idle.h"

#include "agent/core/model/ha_note.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/util/ha_sorted.h"

/* Returns: (transfer full) NULL unless a start on the target has failed. */
static char *start_error(const HaConfigVm *vm)
{
    const HaConfigPlace *target = ha_sorted_find(vm->places, vm->pin);
    return target && target->start_refusal ? ha_bar_shown(target->start_refusal) : NULL;
}

char *ha_move_idle_refusal(const HaConfigVm *vm)
{
    g_autofree char *error = start_error(vm);
    if (!error)
        return NULL;
    if (vm->pin_mode != HA_MOVE_LIVE)
        return g_strdup_printf(
            "the start on %s failed: %s; Pacemaker has started the VM on another host", vm->pin, error);
    return g_strdup_printf("the migration was interrupted, and %s refused to start the VM: %s", vm->pin, error);
}

static char *off_text(const HaConfigVm *vm)
{
    g_autofree char *error = start_error(vm);
    if (!error)
        return g_strdup(
            "Pacemaker did not start the VM on the target host (" HA_NOTE_NOWHERE "), and may now choose any "
            "host; run 'crm_mon -1' and 'pcs constraint' to see what blocked it");
    return g_strdup_printf(
        "the start on %s failed: %s (" HA_NOTE_NOWHERE "); Pacemaker may now choose another host", vm->pin, error);
}

/* For the causes that no plan foresees, such as a resource's failures. Returns: (transfer full), nullable. */
static char *colocation_text(const HaConfigVm *vm)
{
    const HaConfigCoupling *with = ha_coupling_find(vm, HA_COUPLING_WITH_RESOURCE);
    const HaConfigCoupling *coupling = with ? with : ha_coupling_find(vm, HA_COUPLING_APART_RESOURCE);
    if (!coupling)
        return NULL;
    return g_strdup_printf("Pacemaker did not start the migration within a minute, and %s keeps the VM %s %s; run "
                           "'crm_mon -1' and 'pcs constraint' to see whether that resource can move",
        coupling->constraint, with ? "with" : "away from", coupling->other);
}

char *ha_move_idle_text(const HaConfigVm *vm, gboolean off)
{
    if (vm->mark.id)
        return g_strdup(
            "the source host did not start the migration within a minute; run 'systemctl status hactld' there");
    if (off)
        return off_text(vm);
    char *colocated = colocation_text(vm);
    if (colocated)
        return colocated;
    return g_strdup("Pacemaker did not start the migration within a minute; run 'crm_mon -1' and 'pcs constraint' to "
                    "see what blocks it");
}
