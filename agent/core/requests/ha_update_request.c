/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_update_request.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_update_run.h"

/* @change, @note, @text: (transfer full); @note, nullable. */
static void answer_written(
    HaCore *core, const HaRequest *request, GPtrArray *changes, HaNote *note, char *text, GPtrArray *effects)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    if (note)
        g_ptr_array_add(notes, note);
    ha_write(core, effects, changes, FALSE, notes, request->id, text);
}

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

/* ---- a new one ---- */

static GPtrArray *hosts_of(const HaConfig *config, const HaUpdate *wanted)
{
    GPtrArray *hosts = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (!wanted->left->len || g_ptr_array_find_with_equal_func(wanted->left, node, g_str_equal, NULL))
            g_ptr_array_add(hosts, g_strdup(node));
    }
    return hosts;
}

/* Returns: borrowed; NULL: they are all known. */
static const char *unknown_of(const HaConfig *config, const HaUpdate *wanted)
{
    for (guint i = 0; i < wanted->left->len; i++)
        if (!ha_config_find_node(config, wanted->left->pdata[i]))
            return wanted->left->pdata[i];
    return NULL;
}

/* What passes is waited for; where nothing can begin at all the admin should know at once. Returns: (transfer full),
 * nullable. */
static char *refusal(const HaCore *core, const HaUpdate *wanted)
{
    HaWindow window = ha_option_window(core->view->config);
    if (wanted->in_window && !window.n)
        return g_strdup_printf("no update window is configured; set one, for example with 'hactl config set %s "
                               "\"sat,sun 01:00-05:00\"'",
            ha_option_name(HA_OPTION_UPDATE_WINDOW));
    char *lacks = wanted->in_window ? ha_window_lacks_zone(&window) : NULL;
    if (lacks)
        return lacks;
    g_autoptr(GPtrArray) turns = ha_update_run_plan(core, wanted);
    for (guint i = 0; i < turns->len; i++) {
        const HaUpdateTurn *turn = turns->pdata[i];
        if (!turn->why || turn->waits)
            return NULL;
    }
    const HaUpdateTurn *first = turns->pdata[0];
    return g_strdup_printf(
        "the update was not started, because no host can be updated now; %s: %s", first->node, first->why);
}

static char *begun_text(const HaUpdate *update, const char *by)
{
    g_autofree char *names = ha_update_run_names(update->left);
    return g_strdup_printf("%s: %s; reboot %s%s%s%s%s%s", by, names, ha_update_reboot_word(update->reboot),
        update->fencing ? ", by fencing" : "", update->in_window ? ", within the update window" : "",
        update->suspends_rules ? ", with --suspend-rules" : "", update->command ? ", with command " : "",
        update->command ? update->command : "");
}

static void begin(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    const char *unknown = unknown_of(config, request->update);
    if (unknown) {
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no host named %s; run 'hactl node list' to see the hosts", unknown);
        return;
    }
    g_autoptr(HaUpdate) update = ha_update_copy(request->update);
    g_ptr_array_unref(update->left);
    update->left = hosts_of(config, request->update);
    g_autofree char *why = refusal(core, request->update);
    if (why) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
        return;
    }
    update->id = core->view->now_s;
    g_free(update->by);
    update->by = g_strdup(by_of(request));
    update->fencing |= ha_option_of(config, HA_OPTION_UPDATE_FENCING) != 0;
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_update_run_save(update));
    g_autofree char *text = begun_text(update, update->by);
    HaNote *note = ha_update_run_note(HA_NOTE_UPDATE_BEGUN, NULL, text);
    note->value = (guint64)update->id;
    answer_written(core, request, changes, note,
        g_strdup_printf("the update of %u host%s has started", update->left->len, update->left->len == 1 ? "" : "s"),
        effects);
}

/* ---- one that is there ---- */

/* A host that somebody took back into service begins anew. */
static void take_up(const HaConfig *config, HaUpdate *update, gint64 now_s)
{
    const HaConfigNode *node = update->node ? ha_config_find_node(config, update->node) : NULL;
    g_clear_pointer(&update->halted, g_free);
    update->stopping = FALSE;
    update->since_s = MAX(now_s, update->since_s + 1);
    if (!update->node || (node && (node->wish.kind == HA_WISH_DRAIN || update->step == HA_UPDATE_RETURN)))
        return;
    if (node)
        g_ptr_array_insert(update->left, 0, g_strdup(update->node));
    ha_update_clear_node(update);
}

static void suspend_rules(HaCore *core, const HaRequest *request, const HaUpdate *update, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    g_autofree char *text = g_strdup_printf("continuing with --suspend-rules, requested by %s", by_of(request));
    g_ptr_array_add(changes, ha_update_run_save(update));
    answer_written(core, request, changes, ha_update_run_note(HA_NOTE_UPDATE_STEP, update->node, text),
        g_strdup("the update continues with --suspend-rules"), effects);
}

static void go_on(HaCore *core, const HaRequest *request, HaUpdate *update, GPtrArray *effects)
{
    g_autofree char *sentence = ha_update_run_sentence(update);
    g_autofree char *busy = ha_update_request_busy(core->view->config, request->update);
    if (busy) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", busy);
        return;
    }
    gboolean suspends = request->update->suspends_rules && !update->suspends_rules;
    update->suspends_rules |= suspends;
    if (!update->halted && !update->stopping && suspends) {
        suspend_rules(core, request, update, effects);
        return;
    }
    if (!update->halted && !update->stopping) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "an update is in progress: %s", sentence);
        return;
    }
    take_up(core->view->config, update, core->view->now_s);
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_update_run_save(update));
    g_autofree char *text =
        g_strdup_printf("resumed by %s%s", by_of(request), suspends ? ", with --suspend-rules" : "");
    if (update->node && update->step == HA_UPDATE_DRAIN) /* VMs that failed to move are tried afresh */
        ha_speak(core, effects, ha_update_run_note(HA_NOTE_DRAIN_BEGUN, update->node, HA_UPDATE_WHY));
    answer_written(core, request, changes, ha_update_run_note(HA_NOTE_UPDATE_STEP, update->node, text),
        g_strdup(update->node ? "the update is resuming where it halted" : "the update is resuming"), effects);
}

static void stop(HaCore *core, const HaRequest *request, HaUpdate *update, GPtrArray *effects)
{
    gboolean now = !update->node || update->halted;
    g_autofree char *left = ha_update_run_names(update->left);
    if (update->stopping && !now) {
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "the update is already set to end after %s", update->node);
        return;
    }
    char *answer =
        !now ? g_strdup_printf("the update will end after %s%s%s", update->node, *left ? "; skipped: " : "", left)
        : update->node && !update->drained
            ? g_strdup_printf("the update has ended; %s stays out of service until you run 'hactl undrain %s --return'",
                  update->node, update->node)
            : g_strdup("the update has ended");
    HaNote *note = ha_update_run_note(now ? HA_NOTE_UPDATE_DONE : HA_NOTE_UPDATE_STEP, now ? NULL : update->node, NULL);
    note->text = now ? g_strdup_printf("%u host%s updated, stopped by %s%s%s", update->done,
                           update->done == 1 ? "" : "s", by_of(request), *left ? "; skipped: " : "", left)
                     : g_strdup_printf("stop requested by %s: the update will end after this host", by_of(request));
    note->value = now ? update->done : 0;
    if (now)
        ha_update_run_left_out(update, update->node, note);
    update->stopping = TRUE;
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_update_run_save(now ? NULL : update));
    answer_written(core, request, changes, note, answer, effects);
}

char *ha_update_request_busy(const HaConfig *config, const HaUpdate *wanted)
{
    g_autoptr(HaUpdate) update = ha_update_run_of(config);
    if (!update || !ha_update_has_options(wanted))
        return NULL;
    g_autofree char *sentence = ha_update_run_sentence(update);
    return g_strdup_printf("an update requested by %s is already in progress: %s; run 'hactl update' without options "
                           "to follow or resume it, or 'hactl update stop' to end it",
        update->by ? update->by : "an admin", sentence);
}

void ha_update_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autoptr(HaUpdate) update = ha_update_run_of(core->view->config);
    if (request->kind == HA_REQUEST_UPDATE && update)
        go_on(core, request, update, effects);
    else if (request->kind == HA_REQUEST_UPDATE)
        begin(core, request, effects);
    else if (update)
        stop(core, request, update, effects);
    else
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "no update is in progress");
}
