/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_cancel.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/util/ha_vm_name.h"

static void refuse(HaCore *core, const HaRequest *request, GPtrArray *effects, char *text)
{
    ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", text);
    g_free(text);
}

/* What the source says of the migration. Returns: borrowed, nullable. */
static const HaMigration *migration_of(const HaView *view, const char *vm)
{
    const char *source = ha_view_where(view, vm).leaving;
    const HaReport *report = source ? ha_view_report(view, source) : NULL;
    const HaReportVm *told = report ? ha_report_find_vm(report, vm) : NULL;
    return told ? &told->migration : NULL;
}

static gboolean wishes(const HaView *view, const char *name, HaWishKind kind)
{
    const HaConfigNode *node = name ? ha_config_find_node(view->config, name) : NULL;
    return !node || ha_node_wish(node)->kind == kind;
}

/* It would begin anew at once. Returns: (transfer full); NULL: nothing begins it anew. */
static char *who_repeats(const HaView *view, const HaConfigVm *vm)
{
    const char *source = ha_move_source(view, vm);
    if (!vm->pin)
        return g_strdup_printf(
            "%s is being migrated by Pacemaker because of a standby host or a constraint, and the migration would "
            "restart immediately; run 'pcs constraint' and 'crm_mon -1' to find the cause",
            vm->name);
    if (vm->pin_reason == HA_REASON_DRAIN && wishes(view, source, HA_WISH_DRAIN))
        return g_strdup_printf("%s is being migrated by the drain of %s, which would restart the migration "
                               "immediately; run 'hactl undrain %s' to end the drain and cancel its migrations",
            vm->name, source ? source : "its host", source ? source : "NODE");
    if (vm->pin_reason == HA_REASON_RETURN && wishes(view, vm->pin, HA_WISH_RETURN))
        return g_strdup_printf("%s is one of the VMs returning to %s, and its migration would restart immediately; run "
                               "'hactl undrain %s' (without --return) to end the return and cancel its migrations",
            vm->name, vm->pin, vm->pin);
    if (vm->pin_mode == HA_MOVE_RESTART)
        return g_strdup_printf(
            "%s is being stopped and restarted on %s instead of migrated live; this cannot be canceled", vm->name,
            vm->pin);
    return NULL;
}

char *ha_cancel_queued_advice(const HaView *view, const HaConfigVm *vm)
{
    if (!ha_queue_has(view, vm))
        return NULL;
    g_autofree char *typed = ha_vm_name_typed(vm->name), *end = NULL;
    const HaConfigNode *source = ha_config_find_node(view->config, vm->mark.from);
    if (ha_cancel_is_possible(view, vm))
        end = g_strdup_printf(", or cancel it with 'hactl migrate cancel %s'", typed);
    else if (vm->pin_reason == HA_REASON_DRAIN && source && ha_node_wish(source) == &source->wish &&
             source->grade != HA_GRADE_FAILING)
        end = g_strdup_printf(", or end the drain with 'hactl undrain %s'", source->node);
    else if (vm->pin_reason == HA_REASON_RETURN)
        end = g_strdup_printf(", or end the return with 'hactl undrain %s'", vm->pin);
    return g_strdup_printf("wait until 'hactl vm show %s' shows no migration%s", typed, end ? end : "");
}

gboolean ha_cancel_is_possible(const HaView *view, const HaConfigVm *vm)
{
    g_autofree char *repeats = who_repeats(view, vm);
    const HaMigration *migration = migration_of(view, vm->name);
    return !repeats && !(migration && migration->postcopy);
}

/* An abort is heard late while libvirt still starts the target's QEMU. */
static const char *how_soon(HaMoveState state, const HaMigration *migration)
{
    if (state == HA_MOVE_PINNED)
        return "it had not started yet";
    return migration && migration->processed_bytes
               ? "this takes about a second"
               : "it has only just started, so this takes 2 to 4 seconds (longer on a busy host)";
}

void ha_cancel_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects)
{
    HaMoveState state = ha_move_state(core->view, vm);
    const HaMigration *migration = migration_of(core->view, vm->name);
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    const char *from = ha_move_source(core->view, vm);

    if (state == HA_MOVE_BLOCKED || state == HA_MOVE_REVOKED) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK,
            "the migration of %s has already failed and is being cleaned up", vm->name);
        return;
    }
    if (state == HA_MOVE_LANDING || state == HA_MOVE_LANDED) {
        refuse(core, request, effects,
            g_strdup_printf("%s is already running on %s; to migrate it back, wait until 'hactl migrate list' no "
                            "longer shows it, then run 'hactl migrate %s --to NODE'",
                vm->name, vm->pin, typed));
        return;
    }
    if (!ha_move_in_flight(state)) {
        refuse(core, request, effects,
            g_strdup_printf(
                "%s is not being migrated; run 'hactl migrate list' to see the migrations in progress", vm->name));
        return;
    }
    char *repeats = who_repeats(core->view, vm);
    if (repeats) {
        refuse(core, request, effects, repeats);
        return;
    }
    if (migration && migration->postcopy) {
        refuse(core, request, effects,
            g_strdup_printf("%s is already running on %s in post-copy mode, so its migration cannot be canceled; to "
                            "migrate it back afterward, run 'hactl migrate %s --to %s'",
                vm->name, vm->pin, typed, from ? from : "NODE"));
        return;
    }
    ha_moves_cancel(core, vm->name, request->by ? request->by : "an administrator");
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "the migration of %s to %s is being canceled; %s", vm->name,
        vm->pin, how_soon(state, migration));
}

char *ha_cancel_rule_refusal(const HaView *view, const HaConfigVm *vm)
{
    if (!vm->pin && ha_move_state(view, vm) == HA_MOVE_NONE)
        return NULL;
    g_autofree char *typed = ha_vm_name_typed(vm->name), *advice = ha_cancel_queued_advice(view, vm);
    if (advice)
        return g_strdup_printf(
            "%s is queued for a migration to %s, which a new rule could forbid; %s", vm->name, vm->pin, advice);
    return g_strdup_printf("%s is being migrated; wait until 'hactl vm show %s' shows no migration", vm->name, typed);
}
