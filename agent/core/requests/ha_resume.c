/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_resume.h"

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"

static void resume(HaCore *core, const HaRequest *request, const char *vm, const char *node, GPtrArray *effects)
{
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_RESUME, 0);
    effect->vm = g_strdup(vm);
    effect->node = g_strdup(node);
    effect->request_id = request->id;
}

/* Returns: (transfer full) why it must not go on by an admin's word; NULL: it may. */
static char *refusal(const HaView *view, const HaConfigVm *vm, const HaWhere *where)
{
    const HaReport *report = where->node ? ha_view_report(view, where->node) : NULL;
    const HaFact *busy = report ? ha_facts_find(report->facts, HA_GROUND_BUSY, vm->name) : NULL;
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    switch (where->state) {
    case HA_VM_PAUSED:
    case HA_VM_IO_ERROR:
        return busy ? g_strdup_printf("%s is busy with a libvirt job: %s; try again when the job has finished",
                          vm->name, busy->text)
                    : ha_vm_hold_refusal(view, vm->name, NULL); /* such as the pause of a snapshot's deletion */
    case HA_VM_MIGRATING:
    case HA_VM_INCOMING:
        return g_strdup_printf(
            "%s is being migrated and will resume automatically; run 'hactl migrate list' to see the progress",
            vm->name);
    case HA_VM_CRASHED:
        return g_strdup_printf(
            "%s has crashed and cannot be resumed; run 'hactl vm restart %s --force' to restart it", vm->name, typed);
    case HA_VM_POSTCOPY_BROKEN:
        return g_strdup_printf("the post-copy migration of %s was interrupted, and part of its memory is on another "
                               "host; restore the network between the two hosts",
            vm->name);
    case HA_VM_ABSENT:
        return g_strdup_printf("%s is not running; run 'hactl vm start %s' to start it", vm->name, typed);
    case HA_VM_UNKNOWN:
        return g_strdup_printf("the state of %s is unknown; run 'hactl status' to see what is wrong with %s", vm->name,
            where->node ? where->node : "its host");
    case HA_VM_RUNNING:
    case HA_VM_STATES:
        break;
    }
    g_assert_not_reached();
}

void ha_resume_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    if (where.state == HA_VM_RUNNING) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s is already running on %s", vm->name, where.node);
        return;
    }
    g_autofree char *why = refusal(core->view, vm, &where);
    if (why)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
    else
        resume(core, request, vm->name, where.node, effects);
}
