/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_steps.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/core/requests/ha_apply_step.h"
#include "agent/io/cib/io_controller.h"
#include "agent/state/st_backlog.h"
#include "agent/state/st_file.h"

#define WAIT_MAX_MS 60000    /* an action that takes longer, such as a start that waits for its guest, is no load */
#define BEHIND_MAX_MS 240000 /* less than the time after which the leader undoes a partial disarm */
#define REST_MS 7000         /* pacemakerd checks the fencer this often, and counts the misses in a row */
#define POLL_MS 500
#define MIGRATION_POLL_MS 3000
#define FENCER_MS 2000u
#define IDLE_ANSWERS 2u /* in a row: the first may be older than the step */

/* ---- Pacemaker ---- */

/* The fencer falls behind the other daemons, and answers only when it has caught up. pacemakerd kills it if it is
 * behind for half a minute. */
static gboolean fencer_keeps_up(void)
{
    const char *argv[] = {"stonith_admin", "--list-registered", NULL};
    g_autofree char *devices = io_run_output(argv, NULL, FENCER_MS, NULL);
    return devices != NULL;
}

/* A DC that does not answer is busy, or being elected. */
static CliLoad read_load(void)
{
    gint64 since_us = g_get_monotonic_time();
    g_autofree char *state = io_controller_dc_state();
    if (!state || !fencer_keeps_up() || st_backlog_until_us(ST_RUN) > since_us)
        return CLI_LOAD_BEHIND;
    return g_str_equal(state, "S_IDLE") ? CLI_LOAD_IDLE : CLI_LOAD_ACTIVE;
}

gboolean cli_steps_may_continue(CliStepWait *wait, CliLoad load, gint64 waited_ms)
{
    wait->idle = load == CLI_LOAD_IDLE ? wait->idle + 1 : 0;
    if (load == CLI_LOAD_BEHIND)
        wait->behind_ms = waited_ms;
    gboolean rested = !wait->behind_ms || waited_ms >= wait->behind_ms + REST_MS;
    return (wait->idle >= IDLE_ANSWERS && rested) || waited_ms >= MIN(wait->behind_ms + WAIT_MAX_MS, BEHIND_MAX_MS);
}

/* Returns: FALSE if Ctrl-C came first. */
static gboolean wait_for_pacemaker(void)
{
    gint64 begun_ms = cli_interrupt_now_ms();
    CliStepWait wait = {0};
    while (cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS)) {
        CliLoad load = read_load();
        if (cli_steps_may_continue(&wait, load, cli_interrupt_now_ms() - begun_ms))
            return TRUE;
    }
    return FALSE;
}

/* ---- the next step ---- */

static gboolean changes_vm(const Hactl__ApplyLine *line)
{
    return line->kind != HA_APPLY_LEAVE && line->kind != HA_APPLY_REFUSE && g_str_has_prefix(line->subject, "vms.");
}

/* Returns: borrowed from @now: a change that @shown does not have; NULL if there is none. */
static const Hactl__ApplyLine *unseen_change(const Hactl__Apply *shown, const Hactl__Apply *now)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (gsize i = 0; i < shown->n_lines; i++)
        if (changes_vm(shown->lines[i]))
            g_hash_table_add(seen, shown->lines[i]->subject);
    for (gsize i = 0; i < now->n_lines; i++)
        if (changes_vm(now->lines[i]) && !g_hash_table_contains(seen, now->lines[i]->subject))
            return now->lines[i];
    return NULL;
}

static const Hactl__ApplyLine *migration_in(const Hactl__Apply *now)
{
    for (gsize i = 0; i < now->n_lines; i++)
        if (now->lines[i]->migrating)
            return now->lines[i];
    return NULL;
}

static gboolean interrupted(const CliRun *run, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: interrupted", run->verb->name);
    return FALSE;
}

static void say_waiting(const CliRun *run, guint left, const char *what)
{
    if (run->options.json)
        return;
    printf("%u VM%s left; waiting for %s\n", left, left == 1 ? "" : "s", what);
    fflush(stdout);
}

static gboolean wait_after_step(const CliRun *run, guint left, GError **error)
{
    say_waiting(run, left, "Pacemaker");
    return wait_for_pacemaker() || interrupted(run, error);
}

gboolean cli_steps_disarm(const CliRun *run, const Hactl__Request *request, GError **error)
{
    guint left = 0;
    do {
        Hactl__Request step = *request;
        g_autofree char *answer = cli_client_ask(&step, NULL, "disarm", error);
        if (!answer)
            break;
        left = ha_wording_vms_left(answer);
        if (!left)
            return TRUE;
        cli_interrupt_catch();
    } while (wait_after_step(run, left, error));
    if (left)
        cli_error_warn("disarm", "Pacemaker has stopped monitoring some VMs; run the command again to go on, or "
                                 "'hactl arm' to undo that, which otherwise happens in 5 minutes");
    return FALSE;
}

/* Load balancing may begin a migration for the VMs that the last step has started. */
static gboolean wait_for_turn(
    const CliRun *run, const MfFile *file, const Hactl__Apply *shown, guint left, GError **error)
{
    if (!wait_after_step(run, left, error))
        return FALSE;
    for (guint round = 0;; round++) {
        g_autoptr(WireResult) now = cli_manifest_plan(run, file, TRUE, error);
        if (!now)
            return FALSE;
        const Hactl__ApplyLine *unseen = unseen_change(shown, now->apply);
        if (unseen)
            g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL, "%s: %s has changed in the meantime", run->verb->name,
                unseen->subject);
        if (unseen || !migration_in(now->apply))
            return !unseen;
        if (round == 0)
            say_waiting(run, left, "a migration to end");
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + MIGRATION_POLL_MS))
            return interrupted(run, error);
    }
}

/* @cause: (transfer full). */
static gboolean unfinished(GError *cause, guint left, GError **error)
{
    gboolean by_admin = g_error_matches(cause, CLI_ERROR, CLI_EXIT_INTERRUPTED);
    g_set_error(error, CLI_ERROR, by_admin ? CLI_EXIT_INTERRUPTED : CLI_EXIT_PARTIAL,
        "%s; the manifest is applied in part, with %u VM%s left; run the same command again to apply the rest",
        cause->message, left, left == 1 ? "" : "s");
    g_error_free(cause);
    return FALSE;
}

gboolean cli_steps_apply(const CliRun *run, const MfFile *file, const Hactl__Apply *shown, GError **error)
{
    g_autofree char *first = cli_manifest_apply(run, file, error);
    if (!first)
        return FALSE;
    for (guint left = ha_wording_vms_left(first); left;) {
        GError *cause = NULL;
        g_autofree char *answer =
            wait_for_turn(run, file, shown, left, &cause) ? cli_manifest_apply(run, file, &cause) : NULL;
        if (!answer)
            return unfinished(cause, left, error);
        guint before = left;
        left = ha_wording_vms_left(answer);
        if (left >= before)
            return unfinished(
                g_error_new(CLI_ERROR, CLI_EXIT_PARTIAL, "%s: somebody else is undoing the changes", run->verb->name),
                left, error);
    }
    return TRUE;
}
