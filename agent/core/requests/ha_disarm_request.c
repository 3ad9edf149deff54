/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_disarm_request.h"

#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/requests/ha_apply_step.h"
#include "agent/core/rules/ha_disarmed.h"
#include "agent/core/storage/ha_beat.h"

/* ---- disarm ---- */

/* What Pacemaker has begun, or is to begin, would stand still half-way. Returns: (transfer full), nullable. */
static char *under_way(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_move_state(view, vm) != HA_MOVE_NONE || vm->off.since_s || ha_park_restarts(vm) || ha_config_vm_acts(vm))
            return g_strdup_printf("%s is being migrated, started or stopped", vm->name);
    }
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (node->state == HA_NODE_UNCLEAN)
            return g_strdup_printf("%s is lost and its VMs are still being recovered", node->node);
        if (node->imposed.leaving)
            return g_strdup_printf("%s is being shut down", node->node);
    }
    return NULL;
}

/* Returns: static, NULL when nobody resets itself. */
static const char *self_fencing(const HaConfig *config)
{
    const char *policy = ha_config_find_setting(config->properties, ha_option_name(HA_OPTION_NO_QUORUM_POLICY));
    if (config->fence_watchdog)
        return "sbd resets a host that is cut off (stonith-watchdog-timeout), even while the cluster is disarmed; "
               "replace one network link at a time, or run 'hactl fence watchdog disable' first";
    if (policy && (g_ascii_strcasecmp(policy, "suicide") == 0 || g_ascii_strcasecmp(policy, "fence") == 0))
        return "hosts that lose quorum reset themselves (no-quorum-policy); run 'hactl config set no-quorum-policy "
               "freeze' first";
    return NULL;
}

/* sbd does not read maintenance-mode. Returns: static; NULL: no host runs sbd. */
static const char *sbd_resets(const HaConfig *config)
{
    if (!config->has_watchdog)
        return NULL;
    for (guint i = 0; i < config->fences->len; i++) {
        const char *agent = ((const HaFenceDevice *)config->fences->pdata[i])->agent;
        if (g_strcmp0(agent, "fence_sbd") == 0 || g_strcmp0(agent, "external/sbd") == 0)
            return "even while the cluster is disarmed, sbd resets a host that is cut off from both the other hosts "
                   "and "
                   "its SBD disk, or that hangs";
    }
    return "even while the cluster is disarmed, sbd resets a host that hangs, or that loses quorum and has no SBD disk "
           "that it can read";
}

/* dlm_controld asks Pacemaker's fencer directly, which does not know maintenance mode. Returns: (transfer full),
 * nullable. */
static char *dlm_refusal(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaViewReport *last =
            ha_view_last_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = last ? ha_facts_of(last->report->facts, HA_DLM, &first) : 0;
        if (n > 1) /* the first has no subject */
            return g_strdup_printf(
                "%s has the DLM lockspace %s (GFS2 or lvmlockd), and DLM fences a host that is cut off even while the "
                "cluster is disarmed; replace one network link at a time, or stop everything that uses DLM first",
                last->report->node, ((const HaFact *)last->report->facts->pdata[first + 1])->subject);
    }
    return NULL;
}

/* Pacemaker ends it by the DC's clock, and any host can become the DC. Returns: (transfer full), nullable. */
static char *clock_refusal(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        gint64 ahead_s = ha_clock_ahead_s(view, node);
        if (ahead_s)
            return g_strdup_printf("the clock of %s is %" G_GINT64_FORMAT " s ahead, so Pacemaker could resume fencing "
                                   "that much too early; synchronize the hosts' clocks first",
                node, ahead_s);
    }
    return NULL;
}

/* What may still fence a host. Returns: (transfer full), nullable. */
static char *disarm_warning(const HaView *view)
{
    g_autoptr(GPtrArray) silent = g_ptr_array_new();
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = ha_view_report(view, node->node);
        if (node->state == HA_NODE_ONLINE && !(report && ha_facts_find(report->facts, HA_DLM, "")))
            g_ptr_array_add(silent, node->node);
    }
    const char *sbd = sbd_resets(view->config);
    if (!silent->len)
        return g_strdup(sbd);
    g_autofree char *names = ha_note_join(silent);
    return g_strdup_printf(
        "%s%shactld on %s is too old or not running, so it is unknown whether GFS2 or lvmlockd is in "
        "use there, whose DLM would still fence hosts",
        sbd ? sbd : "", sbd ? ", and " : "", names);
}

static void write_one(
    HaCore *core, const HaRequest *request, HaChange *change, HaNote *note, char *answer, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_ptr_array_add(changes, change);
    ha_disarmed_resume(core->view->config, changes);
    g_ptr_array_add(notes, note);
    ha_write(core, effects, changes, FALSE, notes, request->id, answer);
}

/* Returns: FALSE if so few monitors are left that maintenance mode may cancel them at once. */
static gboolean pause_monitors(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    guint left = 0, step = ha_apply_step_actions(config->vms->len);
    for (guint i = 0; request->paced && !config->disarmed && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->monitor != HA_MONITOR_ON || !vm->wanted_running || !vm->managed)
            continue;
        if (changes->len < step)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_MONITOR_SET, vm->name, NULL, NULL));
        else
            left++;
    }
    if (left)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, request->id, ha_apply_step_answer(step, left));
    return left > 0;
}

static void do_disarm(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    g_autofree char *busy = config->disarmed ? NULL : under_way(core->view);
    const char *resets = self_fencing(config);
    /* To refuse more time would only add Pacemaker's fencing to theirs. */
    g_autofree char *dlm = config->disarmed ? NULL : dlm_refusal(core->view);
    g_autofree char *clock = config->disarmed ? NULL : clock_refusal(core->view);
    const char *sbd = config->disarmed || request->force ? NULL : sbd_resets(config);
    if (request->deadline_s < HA_DISARM_MIN_S || request->deadline_s > HA_DISARM_MAX_S) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "the duration must be between 1 minute and 24 hours; give another one with --for");
    } else if (resets || dlm) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", resets ? resets : dlm);
    } else if (clock) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", clock);
    } else if (sbd) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s; add --force if your work cannot cause that, or run 'hactl fence watchdog disable' first", sbd);
    } else if (busy) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s, and disarming would interrupt that; try again when 'hactl status' shows that it has finished", busy);
    } else if (!pause_monitors(core, request, effects)) {
        HaDisarm disarm = {.since_s = core->view->now_s,
            .until_s = core->view->now_s + request->deadline_s,
            .by = request->by,
            .why = request->why};
        g_autofree char *text = ha_disarm_format(&disarm);
        HaNote *note = ha_note_new(HA_NOTE_DISARMED);
        note->text = ha_disarmed_said(&disarm);
        ha_write_warn(core, disarm_warning(core->view));
        write_one(core, request, ha_change_new(HA_CHANGE_DISARM_SET, NULL, NULL, text), note,
            g_strdup("the cluster is disarmed"), effects);
    }
}

/* ---- arm ---- */

/* Who is silent may be dead, or run its VMs behind a cable that is not plugged in yet. Returns: (transfer full) why not
 * to arm; NULL: nobody who may live would be fenced. */
static char *would_fence(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (node->state != HA_NODE_UNCLEAN)
            continue;
        HaBeatVerdict beat = ha_beat_judge(view, node->node);
        if (beat.sign == HA_BEAT_DEAD)
            continue;
        g_autofree char *sign = ha_beat_sentence(&beat);
        return g_strdup_printf(
            "%s is not responding%s%s%s, and arming would fence it immediately, with any VMs that are running on it",
            node->node, sign ? " (" : "", sign ? sign : "", sign ? ")" : " (it may be down or only cut off)");
    }
    return NULL;
}

static void do_arm(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    const HaConfigNode *lost = ha_disarmed_lost(config);
    g_autofree char *objection = config->disarmed && !request->force ? would_fence(core->view) : NULL;
    if (!config->disarm.until_s && !ha_disarmed_resume(config, NULL)) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "the cluster is already armed");
        return;
    }
    if (objection) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s; repair the host's network first, or run 'hactl arm --force' to restart its VMs on other hosts",
            objection);
        return;
    }
    HaNote *note = ha_note_new(HA_NOTE_ARMED);
    note->text = g_strdup_printf("by %s", request->by ? request->by : "an admin");
    if (lost)
        ha_write_warn(core, g_strdup_printf("%s is lost: it will now be fenced and its VMs restarted on other hosts; "
                                            "run 'hactl failover show %s' to see the progress",
                                lost->node, lost->node));
    write_one(core, request, ha_change_new(HA_CHANGE_DISARM_CLEAR, NULL, NULL, NULL), note,
        g_strdup("the cluster is armed again"), effects);
}

void ha_disarm_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    if (request->kind == HA_REQUEST_DISARM)
        do_disarm(core, request, effects);
    else
        do_arm(core, request, effects);
}

/* ---- between them ---- */

char *ha_disarm_request_refusal(const HaConfig *config)
{
    g_autofree char *said = ha_disarmed_said(&config->disarm);
    return g_strdup_printf("the cluster is disarmed (%s), so Pacemaker takes no action; run 'hactl arm' first", said);
}
