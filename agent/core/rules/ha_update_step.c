/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_update_step.h"

#include <string.h>

#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/fencing/ha_votes.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/history/ha_update_said.h"
#include "agent/core/rules/ha_all_off.h"
#include "agent/core/storage/ha_replicas.h"

#define SILENCE_S 1200        /* no word of the host while its update runs, which may restart everything there */
#define INSTALL_S (3 * 3600)  /* a command that asks something, and gets no answer */
#define BOOT_S 1200           /* from the order to reboot to the first word after it */
#define BACK_S 300            /* from then on, until it is as it was */
#define MOUNT_S 180           /* from the end of its standby, until Pacemaker's clones have mounted their pools */
#define PROBED_S 30           /* until then, its verdict on such a pool may be from before the standby */
#define BACK_TOLD_S 30        /* before that, what is missing is no news */
#define SOUND_MS 6000         /* nothing missing for so long: a host that does not say so has looked at its storage */
#define ANSWER_S 120          /* the host asks its storage; that takes less, even if every query times out */
#define REBOOT_AGAIN_MS 60000 /* an order that got lost */
#define FENCE_AGAIN_MS 180000
#define FENCED_MAX 2u /* then its fence device does not do it */
#define TAKEN_BACK "the host was put back into service during its update; run 'hactl update' to start its update again"
#define KEPT_NAMED 3u /* packages, in the event's one line */
#define SAME_BOOT_S 5 /* the time of a boot is reckoned back from now, and clocks are set */

static gint64 booted_s(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    const HaFact *booted = report ? ha_facts_find(report->facts, HA_BOOTED, "") : NULL;
    return booted ? booted->value : 0;
}

static void step_drain(HaUpdatePass *pass)
{
    const char *node = pass->update->node;
    const HaNote *stays = NULL;
    switch (ha_core_drain(pass->core, node)) {
    case HA_DRAIN_DONE:
        ha_update_pass_enter(pass, HA_UPDATE_INSTALL);
        ha_update_pass_save(
            pass, NULL, ha_update_run_note(HA_NOTE_UPDATE_STEP, node, "the host is drained; installing updates"), NULL);
        return;
    case HA_DRAIN_PARTIAL:
        stays = ha_memory_last_of_node(pass->core->memory, node, HA_NOTE_DRAIN_PARTIAL, HA_NOTE_DRAIN_PARTIAL);
        ha_update_pass_halt(
            pass, g_strdup_printf("some VMs cannot be migrated off the host: %s; resolve this, then run 'hactl update'",
                      stays && stays->text ? stays->text : "run 'hactl drain' to see which"));
        return;
    case HA_DRAIN_NONE:
    case HA_DRAIN_RETURNING:
        ha_update_pass_halt(pass, g_strdup(TAKEN_BACK));
        return;
    case HA_DRAIN_MOVING:
    case HA_DRAIN_SETTLING:
    case HA_DRAIN_STATES:
        return;
    }
}

/* Whether it is the cluster's or not. Returns: borrowed; NULL: none. */
static const char *vm_there(const HaUpdatePass *pass)
{
    const HaReport *report = ha_view_report(pass->core->view, pass->update->node);
    for (guint i = 0; report && i < report->vms->len; i++)
        if (((const HaReportVm *)report->vms->pdata[i])->state != HA_VM_ABSENT)
            return ((const HaReportVm *)report->vms->pdata[i])->name;
    return NULL;
}

static gboolean is_due(const HaUpdatePass *pass, gint64 again_ms)
{
    gint64 now_ms = pass->core->view->now_ms;
    if (pass->mark->ordered_ms && now_ms - pass->mark->ordered_ms < again_ms) {
        ha_wake_at(pass->core, pass->mark->ordered_ms + again_ms);
        return FALSE;
    }
    pass->mark->ordered_ms = now_ms;
    ha_wake_at(pass->core, now_ms + again_ms);
    return TRUE;
}

static void order(const HaUpdatePass *pass, gboolean reboot)
{
    const HaUpdate *update = pass->update;
    HaEffect *effect = ha_emit(pass->core, pass->effects, HA_EFFECT_UPDATE, 0);
    effect->node = g_strdup(update->node);
    effect->order = (HaUpdateOrder){.id = update->since_s,
        .reboot = reboot,
        .booted_s = update->booted_s,
        .command = reboot ? NULL : g_strdup(update->command)};
}

static void add_kept(GString *text, const HaUpdateSaid *said)
{
    for (guint i = 0; i < MIN(said->kept->len, KEPT_NAMED); i++) {
        const char *package = said->kept->pdata[i], *colon = strstr(package, ": ");
        g_string_append(text, i ? ", " : "; not upgraded, although newer versions exist: ");
        g_string_append_len(text, package, colon ? colon - package : -1);
    }
    if (said->n_kept > KEPT_NAMED)
        g_string_append_printf(text, " and %u more", said->n_kept - KEPT_NAMED);
}

static char *installed_text(const HaUpdate *update, const HaUpdateSaid *said, gboolean reboots)
{
    GString *text = g_string_new(NULL);
    if (said->n_changes)
        g_string_append_printf(text, "%u package%s changed", said->n_changes, said->n_changes == 1 ? "" : "s");
    else
        g_string_append(text, "no packages changed");
    add_kept(text, said);
    if (reboots)
        g_string_append_printf(text, "; %s%s%s", update->fencing ? "rebooting by fencing" : "rebooting",
            said->reboot ? ": " : "", said->reboot ? said->reboot : "");
    else if (said->reboot)
        g_string_append_printf(text, "; a reboot is required but was skipped: %s", said->reboot);
    return g_string_free(text, FALSE);
}

static void installed(HaUpdatePass *pass, const HaUpdateSaid *said)
{
    HaUpdate *update = pass->update;
    gboolean reboots = update->reboot == HA_UPDATE_REBOOT_ALWAYS ||
                       (update->reboot == HA_UPDATE_REBOOT_IF_NEEDED && said->reboot != NULL);
    g_autofree char *text = installed_text(update, said, reboots);
    HaNote *note = ha_update_run_note(HA_NOTE_UPDATE_INSTALLED, update->node, text);
    note->value = (guint64)MAX(ha_update_pass_lasts_s(pass), 0) * 1000;
    note->changes = said->changes->len ? g_ptr_array_ref(said->changes) : NULL;
    note->kept = said->kept->len ? g_ptr_array_ref(said->kept) : NULL;
    update->booted_s = booted_s(pass->core->view, update->node);
    ha_update_pass_enter(pass, reboots ? HA_UPDATE_REBOOT : HA_UPDATE_BACK);
    ha_update_pass_save(pass, NULL, note, NULL);
}

/* An upgrade may restart everything there, hactld too. */
static gboolean is_silent(const HaUpdatePass *pass, gboolean heard)
{
    gint64 now_ms = pass->core->view->now_ms;
    if (heard)
        pass->mark->silent_since_ms = 0;
    else if (!pass->mark->silent_since_ms)
        pass->mark->silent_since_ms = now_ms;
    return !heard && now_ms - pass->mark->silent_since_ms >= SILENCE_S * 1000;
}

static void step_install(HaUpdatePass *pass)
{
    const HaReport *report = ha_view_report(pass->core->view, pass->update->node);
    g_autoptr(HaUpdateSaid) said = report ? ha_update_said_of(report) : NULL;
    gboolean heard = said && said->order == pass->update->since_s && said->state != HA_UPDATE_SAID_NOTHING;
    ha_wake_at(pass->core, pass->core->view->now_ms + HA_UPDATE_LOOK_MS);
    if (heard && said->state == HA_UPDATE_SAID_DONE)
        installed(pass, said);
    else if (heard && said->state == HA_UPDATE_SAID_FAILED)
        ha_update_pass_halt(
            pass, g_strdup_printf("the update failed on the host: %s; fix the cause, then run 'hactl update'",
                      said->why ? said->why : "no reason given"));
    else if (heard && ha_update_pass_lasts_s(pass) >= INSTALL_S)
        ha_update_pass_halt(
            pass, g_strdup("the update is still running after 3 hours; check /var/lib/hactl/update/output on the host "
                           "to see what it is waiting for, then run 'hactl update'"));
    else if (is_silent(pass, heard))
        ha_update_pass_halt(pass, g_strdup("the host has not reported on its update for 20 minutes; check hactld on "
                                           "the host, then run 'hactl update'"));
    else if (said && !heard && ha_core_drain(pass->core, pass->update->node) == HA_DRAIN_NONE)
        ha_update_pass_halt(pass, g_strdup(TAKEN_BACK));
    else if (said && !heard && is_due(pass, HA_REPEAT_MS))
        order(pass, FALSE);
}

/* Whether the device did it only the host's boot shows. */
static void fence(const HaUpdatePass *pass)
{
    HaCore *core = pass->core;
    const char *node = pass->update->node;
    if (core->tool_effect || !is_due(pass, FENCE_AGAIN_MS))
        return;
    if (pass->mark->fenced++ == FENCED_MAX) {
        ha_update_pass_halt(
            pass, g_strdup_printf("the fence device did not reboot the host, so fencing would also fail in a failover; "
                                  "run 'hactl fence check' to see why, repair the device, then run 'hactl update'"));
        return;
    }
    ha_speak(core, pass->effects, ha_update_run_note(HA_NOTE_FENCING, node, "power-cycling the host for its update"));
    ha_tool_run(core, pass->effects, HA_EFFECT_FENCE, NULL, node);
}

/* @why: (transfer full); NULL: the host's answer is under way. */
static void await_storage(const HaUpdatePass *pass, char *why)
{
    g_autofree char *text = why;
    if (text)
        ha_update_pass_await_storage(pass, g_strconcat("the reboot is waiting, because ", text, NULL));
    else if (pass->core->view->now_s - MAX(pass->update->since_s, pass->mark->unspared_s) >= ANSWER_S)
        ha_update_pass_blocked(pass, g_strdup("the reboot is waiting, because the host has not reported whether the "
                                              "storage can spare it; check hactld on the host"));
}

static void order_reboot(HaUpdatePass *pass)
{
    HaCore *core = pass->core;
    const char *node = pass->update->node;
    HaDrainState drain = ha_core_drain(core, node);
    const char *vm = vm_there(pass);
    char *why = NULL;
    if (drain == HA_DRAIN_NONE || drain == HA_DRAIN_RETURNING) {
        ha_update_pass_halt(pass, g_strdup(TAKEN_BACK));
    } else if (vm || drain != HA_DRAIN_DONE) {
        ha_update_pass_blocked(pass, g_strdup_printf("the reboot is waiting until the host is empty: %s",
                                         vm ? vm : "Pacemaker is still busy there"));
    } else if (!ha_votes_spare(core->view, node)) {
        pass->mark->unspared_s = core->view->now_s;
        ha_update_pass_wait(
            pass, g_strdup("the reboot is waiting, because the cluster would lose quorum without this host"));
    } else if (!ha_replicas_permit_reboot(core->view, pass->update, &why)) {
        await_storage(pass, why);
    } else if (pass->update->fencing) {
        fence(pass);
    } else if (is_due(pass, REBOOT_AGAIN_MS)) {
        order(pass, TRUE);
    }
}

/* Since it was told, or since this leader looks. */
static gboolean boots_too_long(const HaUpdatePass *pass, gboolean there)
{
    HaUpdateProgress *mark = pass->mark;
    gint64 now_ms = pass->core->view->now_ms;
    if (there && !mark->ordered_ms) {
        mark->silent_since_ms = 0; /* a gap in its reports during a long wait was no boot */
        return FALSE;
    }
    if (!mark->silent_since_ms)
        mark->silent_since_ms = now_ms;
    return now_ms - mark->silent_since_ms >= BOOT_S * 1000;
}

static void booted(HaUpdatePass *pass)
{
    const char *node = pass->update->node;
    g_autofree char *failed =
        pass->update->fencing ? ha_fence_used_failed(pass->core->view, node, ha_update_pass_lasts_s(pass)) : NULL;
    ha_update_pass_enter(pass, HA_UPDATE_BACK);
    if (failed)
        ha_update_pass_halt(
            pass, g_strdup_printf(
                      "fence device %s failed to reboot the host; repair the device, try it with 'hactl fence test "
                      "%s', then run 'hactl update'",
                      failed, node));
    else
        ha_update_pass_save(pass, NULL,
            ha_update_run_note(HA_NOTE_UPDATE_STEP, node, "the host has booted and is being checked"), NULL);
}

static void step_reboot(HaUpdatePass *pass)
{
    HaUpdate *update = pass->update;
    gint64 now_booted_s = booted_s(pass->core->view, update->node);
    ha_wake_at(pass->core, pass->core->view->now_ms + HA_UPDATE_LOOK_MS);
    if (now_booted_s && update->booted_s && ABS(now_booted_s - update->booted_s) > SAME_BOOT_S) {
        booted(pass);
    } else if (boots_too_long(pass, now_booted_s != 0)) {
        ha_update_pass_halt(pass,
            g_strdup_printf("the host is not back %d minutes after %s; check its console, then run 'hactl update'",
                BOOT_S / 60, update->fencing ? "fencing was requested" : "the reboot was requested"));
    } else if (now_booted_s) {
        order_reboot(pass);
    }
}

/* ---- back in service ---- */

static gboolean has_homes(const HaConfig *config, const char *node)
{
    for (guint i = 0; i < config->vms->len; i++)
        if (g_strcmp0(((const HaConfigVm *)config->vms->pdata[i])->home, node) == 0)
            return TRUE;
    return FALSE;
}

static void end_host(HaUpdatePass *pass)
{
    HaUpdate *update = pass->update;
    gint64 took_s = MAX(pass->core->view->now_s - update->host_s, 1);
    HaNote *note = ha_update_run_note(HA_NOTE_UPDATE_HOST_DONE, update->node, NULL);
    note->value = (guint64)took_s * 1000;
    update->took_s = MAX(update->took_s, took_s);
    update->done++;
    ha_update_clear_node(update);
    pass->mark->looked_ms = 0;
    ha_update_pass_go_on(pass, note);
}

static void give_back(HaUpdatePass *pass)
{
    const HaUpdate *update = pass->update;
    const HaConfigNode *node = ha_config_find_node(pass->core->view->config, update->node);
    gboolean homes = has_homes(pass->core->view->config, update->node);
    GPtrArray *changes = ha_change_list_new();
    if (!update->drained)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_CLEAR, NULL, update->node, NULL));
    if (g_strcmp0(node->wish.why, HA_UPDATE_WHY) == 0)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_CLEAR, NULL, update->node, NULL));
    if (!update->drained && homes) {
        HaWish wish = {.kind = HA_WISH_RETURN,
            .since_s = pass->core->view->now_s,
            .by = update->by ? update->by : (char *)"hactl"};
        g_autofree char *text = ha_wish_format(&wish);
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, update->node, text));
    }
    ha_update_pass_enter(pass, HA_UPDATE_RETURN);
    ha_update_pass_save(pass, changes,
        update->drained
            ? NULL
            : ha_update_run_note(homes ? HA_NOTE_RETURN_BEGUN : HA_NOTE_DRAIN_CANCELLED, update->node, HA_UPDATE_WHY),
        NULL);
}

static gboolean has_looked(const HaUpdatePass *pass)
{
    const HaReport *report = ha_view_report(pass->core->view, pass->update->node);
    gint64 now_ms = pass->core->view->now_ms;
    if (!pass->mark->sound_since_ms)
        pass->mark->sound_since_ms = now_ms;
    return (report && ha_update_said_looked(report)) || now_ms - pass->mark->sound_since_ms >= SOUND_MS;
}

static void halt_for(const HaUpdatePass *pass, const char *missing)
{
    ha_update_pass_halt(pass,
        g_strdup_printf("the host has new problems after its update: %s; fix them, then run 'hactl update'", missing));
}

static void step_back(HaUpdatePass *pass)
{
    HaCore *core = pass->core;
    g_autoptr(GPtrArray) faults = ha_update_faults(core->view, pass->update->node);
    g_autofree char *missing = ha_update_missing(faults, pass->update->before);
    if (missing && ha_update_pass_lasts_s(pass) >= BACK_S) {
        halt_for(pass, missing);
        return;
    }
    if (missing) {
        pass->mark->sound_since_ms = 0;
        if (ha_update_pass_lasts_s(pass) >= BACK_TOLD_S &&
            !pass->mark->said) /* its words change as more is looked at */
            ha_update_pass_wait(pass, g_steal_pointer(&missing));
    } else if (has_looked(pass)) {
        give_back(pass);
        return;
    }
    ha_wake_at(core, core->view->now_ms + HA_UPDATE_LOOK_MS);
}

static void step_return(HaUpdatePass *pass)
{
    HaCore *core = pass->core;
    if (ha_core_drain(core, pass->update->node) == HA_DRAIN_RETURNING)
        return;
    g_autoptr(GPtrArray) faults = ha_update_mount_faults(core->view, pass->update->node);
    g_autofree char *missing = faults ? ha_update_missing(faults, pass->update->before) : NULL;
    if (!faults || (!missing && ha_update_pass_lasts_s(pass) >= PROBED_S))
        end_host(pass);
    else if (ha_update_pass_lasts_s(pass) >= MOUNT_S)
        halt_for(pass, missing);
    else
        ha_wake_at(core, core->view->now_ms + HA_UPDATE_LOOK_MS);
}

void ha_update_step(HaUpdatePass *pass)
{
    static void (*const steps[HA_UPDATE_STEPS])(HaUpdatePass *) = {
        step_drain, step_install, step_reboot, step_back, step_return};
    if (ha_config_find_node(pass->core->view->config, pass->update->node))
        steps[pass->update->step](pass);
    else
        end_host(pass); /* it was removed from the cluster */
}
