/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_rule_wait.h"

#include <stdio.h>

#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_watch.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/cli/show/cli_show.h"

#define TIMEOUT_DEFAULT_S 3600
#define GOES_ON "the rule stays, and hactl goes on migrating; see 'hactl rule list'"

typedef struct {
    const CliRun *run;
    const HaPlacement *wanted;
    gboolean seen;
    GHashTable *told; /* the events that were printed, or are older than the wait; NULL before the first view */
} Wait;

static void tell_moves(Wait *wait, const Hactl__View *view)
{
    gboolean first = wait->told == NULL;
    g_autoptr(GString) out = g_string_new(NULL);

    if (first)
        wait->told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (gsize i = 0; i < view->n_notes; i++) {
        const Hactl__Note *note = view->notes[i];
        gboolean is_new = g_hash_table_add(wait->told, g_strdup_printf("%" G_GUINT64_FORMAT, note->id));
        if (is_new && !first && note->vm && !wait->run->options.json)
            cli_show_note(&wait->run->style, note, view->time_s, out);
    }
    fputs(out->str, stdout);
    fflush(stdout);
}

/* A VM that has arrived keeps its pin for a moment, and the next change of a rule would be refused for that. */
static gboolean is_moving(const Hactl__View *view, const HaPlacement *rule)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (vm->move != HA_MOVE_NONE && vm->move_reason == HA_REASON_BALANCE &&
            (ha_placement_binds(rule) || ha_placement_side(rule, vm->name, vm->group) >= 0))
            return TRUE;
    }
    return FALSE;
}

/* Returns: FALSE while it has to wait. */
static gboolean has_ended(Wait *wait, const Hactl__View *view, GError **error)
{
    const Hactl__ViewRule *message = cli_rule_find(view, wait->wanted->name);
    g_autoptr(HaPlacement) rule = message ? cli_rule_read(message) : NULL;

    tell_moves(wait, view);
    if (rule && ha_placement_equal(rule, wait->wanted)) {
        wait->seen = TRUE;
        return !message->violation && !message->pending && !is_moving(view, rule);
    }
    if (!wait->seen || !view->lists_rules)
        return FALSE;
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED,
        "the rule was changed or removed before it held; see 'hactl events' and 'hactl rule list'");
    return TRUE;
}

static void follow(Wait *wait, gint64 until_ms, GError **error)
{
    g_autoptr(CliWatch) watch = cli_watch_new(HACTL__CALL_KIND__CALL_VIEW, CLI_WATCH_RECONNECT_MS);

    for (;;) {
        g_autoptr(WireResult) result = NULL;
        CliWatchOutcome outcome = cli_watch_next(watch, until_ms, &result, error);
        if (outcome == CLI_WATCH_TIMEOUT)
            g_set_error_literal(error, CLI_ERROR, CLI_EXIT_TIMEOUT, "the rule does not hold yet; " GOES_ON);
        if (outcome == CLI_WATCH_INTERRUPTED)
            g_set_error_literal(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "interrupted; " GOES_ON);
        if (*error || (result && result->view && has_ended(wait, result->view, error)))
            return;
    }
}

CliExit cli_rule_wait(const CliRun *run, const HaPlacement *wanted, const char *title, GError **error)
{
    Wait wait = {.run = run, .wanted = wanted};
    gint64 timeout_s = run->options.timeout_s ? run->options.timeout_s : TIMEOUT_DEFAULT_S;
    GError *failure = NULL;

    cli_interrupt_catch();
    follow(&wait, cli_interrupt_now_ms() + timeout_s * 1000, &failure);
    g_clear_pointer(&wait.told, g_hash_table_unref);
    if (!failure)
        return CLI_EXIT_DONE;
    CliExit status = cli_error_exit(failure);
    g_propagate_prefixed_error(error, failure, "%s: ", title);
    return status;
}
