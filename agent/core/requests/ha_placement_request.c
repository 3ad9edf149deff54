/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_placement_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/requests/ha_cancel.h"
#include "agent/core/requests/ha_placement_check.h"
#include "agent/core/requests/ha_spare_check.h"
#include "agent/core/util/ha_sorted.h"

#define MOVES_LISTED 20U

/* @what: "added: ...". @answer: (transfer full). */
static void write_rule(
    HaCore *core, const HaRequest *request, const HaPlacement *rule, const char *what, char *answer, GPtrArray *effects)
{
    const char *name = request->placement->name;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_autofree char *subject = g_strconcat("rules.", name, NULL);
    HaNote *note = ha_note_new(HA_NOTE_GROUP);

    note->text = g_strdup_printf("rule %s %s, by %s", name, what, request->by ? request->by : "an administrator");
    ha_note_changed(note, subject, g_strdup(what));
    g_ptr_array_add(notes, note);
    g_ptr_array_add(changes, ha_change_placement(name, rule));
    ha_write(core, effects, changes, FALSE, notes, request->id, answer);
}

static void answer_unknown(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN, "no rule named %s; run 'hactl rule list' to see the rules",
        request->placement->name);
}

void ha_placement_request_remove(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaPlacement *old = ha_placements_find(core->view->config->placements, request->placement->name);

    if (old)
        write_rule(core, request, NULL, "removed", g_strdup_printf("rule %s removed", old->name), effects);
    else
        answer_unknown(core, request, effects);
}

/* ---- adding and changing ---- */

static char *check_at_rest(const HaView *then, const HaPlacement *rule)
{
    g_autoptr(GPtrArray) subjects = ha_violation_subjects(then->config, rule);
    char *why = NULL;

    for (guint i = 0; !why && i < subjects->len; i++)
        why = ha_cancel_rule_refusal(then, subjects->pdata[i]);
    return why;
}

/* @moves: is added to, a line for each. Returns: (transfer full) the refusal, or NULL. */
static char *plan_moves(
    const HaCore *core, const HaRequest *request, const HaView *then, const HaPlacement *rule, GString *moves)
{
    g_autofree char *violation = ha_placement_check_running(core->view, then, request->migrates ? rule->name : NULL);
    g_autofree char *left = NULL;
    HaLimits limits = ha_core_limits(core);

    if (violation)
        return g_strdup_printf("%s; add --migrate to have the VMs migrated, or make the rule soft", violation);
    if (!request->migrates || rule->strength != HA_RULE_HARD || rule->kind == HA_PLACEMENT_PREFER)
        return NULL;
    limits.setback = NULL; /* the repair waits for a VM's next attempt by itself */
    g_autoptr(HaPlan) plan = ha_plan_repair_all(then, &limits, rule, &left);
    if (left)
        return g_strdup_printf("%s, and no live migration can change that now; run 'hactl migrate VM --dry-run' to see "
                               "why, or make the rule soft",
            left);
    for (guint i = 0; i < MIN(plan->moves->len, MOVES_LISTED); i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        g_string_append_printf(moves, "\n  migrate %s from %s to %s", move->vm, move->from, move->to);
    }
    if (plan->moves->len > MOVES_LISTED)
        g_string_append_printf(moves, "\n  and %u more migrations", plan->moves->len - MOVES_LISTED);
    return NULL;
}

static void set(HaCore *core, const HaRequest *request, gboolean is_new, GPtrArray *effects)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(core->view);
    g_autoptr(GString) moves = g_string_new(NULL);
    GPtrArray *rules = ha_placements_copy_rules(core->view->config->placements);
    HaPlacement *rule = ha_placement_copy(request->placement);

    ha_sorted_put(rules, rule);
    ha_suppose_placements(suppose, rules, NULL);
    const HaView *then = ha_suppose_view(suppose);
    g_autofree char *why = ha_placement_check(core->view, then);
    why = why || !rule->enabled ? why : check_at_rest(then, rule);
    why = why || !rule->enabled ? why : plan_moves(core, request, then, rule, moves);
    if (why) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
        return;
    }
    if (!ha_spare_check_permits(core, request, suppose, NULL, effects))
        return;
    rule->pending =
        rule->enabled && ha_placement_bans(rule) && (moves->len || ha_violation_is_near(then->config, rule));
    g_autofree char *text = ha_placement_text(rule);
    g_autofree char *what = g_strdup_printf("%s (%s)", is_new ? "added" : "changed", text);
    write_rule(core, request, rule, what, g_strdup_printf("rule %s %s%s", rule->name, what, moves->str), effects);
}

void ha_placement_request_set(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaPlacement *wanted = request->placement;
    const HaPlacement *old = ha_placements_find(core->view->config->placements, wanted->name);

    if (old && request->creating)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "rule %s already exists; use 'hactl rule set' to change it", wanted->name);
    else if (!old && !request->creating)
        answer_unknown(core, request, effects);
    else if (old && ha_placement_equal(old, wanted))
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "rule %s is unchanged", wanted->name);
    else
        set(core, request, old == NULL, effects);
}
