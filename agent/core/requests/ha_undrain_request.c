/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_undrain_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_foreign_move.h"
#include "agent/core/settings/ha_hardware.h"

/* ---- refusals ---- */

/* The drain of a failing host can end, but its VMs would have to leave again at once. */
static char *hardware_refusal(const HaView *view, const HaRequest *request, const HaConfigNode *node)
{
    gboolean drained = node->standby || node->wish.kind != HA_WISH_NONE;
    if (node->grade != HA_GRADE_FAILING || (drained && !request->returning))
        return NULL;
    g_autofree char *cause = ha_hardware_cause(view, node->node);
    if (request->returning)
        return g_strdup_printf("the hardware of %s is failing (%s), so its VMs cannot return; repair the host, run "
                               "'hactl alert clear %s', then run this command again",
            node->node, cause, node->node);
    return g_strdup_printf("%s is out of service because its hardware is failing (%s), not because of a drain; repair "
                           "the host, then run 'hactl alert clear %s'",
        node->node, cause, node->node);
}

static char *standby_refusal(const HaView *view, const HaConfigNode *node)
{
    const HaConfigVm *moving = node->standby ? ha_foreign_move_unpinned(view) : NULL;
    if (!moving)
        return NULL;
    return g_strdup_printf("Pacemaker is migrating %s, and could restart it if the standby of %s ended now; try again "
                           "when 'crm_resource --wait' returns",
        moving->name, node->node);
}

char *ha_undrain_refusal(const HaCore *core, const HaRequest *request)
{
    g_autoptr(GPtrArray) nodes = ha_request_drained(request);
    char *why = NULL;
    for (guint i = 0; !why && i < nodes->len; i++) {
        const HaConfigNode *node = ha_config_find_node(core->view->config, nodes->pdata[i]);
        why = node ? hardware_refusal(core->view, request, node) : NULL;
        why = node && !why ? standby_refusal(core->view, node) : why;
    }
    return why;
}

/* ---- the change ---- */

static gboolean has_homes(const HaConfig *config, const char *node)
{
    for (guint i = 0; i < config->vms->len; i++)
        if (g_strcmp0(((const HaConfigVm *)config->vms->pdata[i])->home, node) == 0)
            return TRUE;
    return FALSE;
}

/* "; vm4, vm5 will be started again". Returns: (transfer full), empty when none was stopped with the drain. */
static char *parked_text(const HaConfig *config, const char *node)
{
    guint n = 0;
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (g_strcmp0(vm->parked, node) == 0 && !vm->wanted_running)
            g_string_append_printf(text, "%s%s", n++ ? ", " : "; ", vm->name);
    }
    if (n)
        g_string_append(text, " will be started again");
    return g_string_free(text, FALSE);
}

/* Returns: (transfer full) the new value of the host's attribute; NULL to remove it. On a failing host --return is
 * refused, so its absence does not mean that the VMs are to stay away. */
static char *wish_text(const HaView *view, const HaRequest *request, const HaConfigNode *node, const char *by)
{
    if (!has_homes(view->config, node->node) || node->grade == HA_GRADE_FAILING)
        return NULL;
    HaWish wish = {.kind = HA_WISH_RETURN, .since_s = view->now_s, .by = (char *)by};
    return request->returning ? ha_wish_format(&wish) : ha_wish_stay(view->now_s, by);
}

/* Returns: (transfer full) what becomes of @node. */
static char *undrain(
    const HaView *view, const HaRequest *request, const HaConfigNode *node, GPtrArray *changes, GPtrArray *notes)
{
    const char *by = request->by ? request->by : "admin";
    gboolean homes = has_homes(view->config, node->node), returning = request->returning && homes;
    gboolean settled = !homes || (ha_node_wish(node)->stays && !request->returning);
    if (ha_node_wish(node)->kind == HA_WISH_NONE && !node->standby && settled)
        return g_strdup_printf("%s is already in service", node->node);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_CLEAR, NULL, node->node, NULL));
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_CLEAR, NULL, node->node, NULL));
    g_autofree char *wish = wish_text(view, request, node, by);
    if (wish)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, node->node, wish));
    HaNote *note = ha_note_new(returning ? HA_NOTE_RETURN_BEGUN : HA_NOTE_DRAIN_CANCELLED);
    note->node = g_strdup(node->node);
    note->text = g_strdup(by);
    note->alert = node->grade == HA_GRADE_FAILING ? ha_hardware_cause(view, node->node) : NULL;
    g_ptr_array_add(notes, note);
    g_autofree char *parked = parked_text(view->config, node->node);
    if (note->alert)
        return g_strdup_printf(
            "%s is no longer drained, but stays out of service because its hardware is failing (%s)%s", node->node,
            note->alert, parked);
    return g_strdup_printf("%s is in service%s%s", node->node, returning ? ", and its VMs are returning" : "", parked);
}

/* All in one write: a host that is still being drained would send its VMs to one that is back in service. */
void ha_undrain_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autofree char *refusal = ha_undrain_refusal(core, request);
    if (refusal) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", refusal);
        return;
    }
    g_autoptr(GPtrArray) nodes = ha_request_drained(request), changes = ha_change_list_new();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_autoptr(GString) answer = g_string_new(NULL);
    for (guint i = 0; i < nodes->len; i++) {
        const HaConfigNode *node = ha_config_find_node(core->view->config, nodes->pdata[i]);
        if (!node) {
            ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
                "no host named %s; run 'hactl node list' to see the hosts", (const char *)nodes->pdata[i]);
            return;
        }
        g_autofree char *text = undrain(core->view, request, node, changes, notes);
        g_string_append_printf(answer, "%s%s", i ? ", " : "", text);
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, g_steal_pointer(&notes), request->id,
            g_strdup(answer->str));
    else
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s", answer->str);
}
