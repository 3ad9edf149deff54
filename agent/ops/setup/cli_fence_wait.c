/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_fence_wait.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/setup/cli_fence_remove.h"
#include "agent/core/model/ha_fence_device.h"
#include "agent/io/storage/io_fence_login.h"
#include "agent/base/io_run.h"

#include <stdio.h>
#include <string.h>

#define LOOK_MS 500
#define SILENT_MS 5000 /* Pacemaker begins on another node within that */
#define REFRESH_MS 30000u

static gboolean is_of(const Hactl__ViewFenceResult *result, const char *name)
{
    return g_str_has_prefix(result->device, HA_FENCE_PREFIX) &&
           strcmp(result->device + strlen(HA_FENCE_PREFIX), name) == 0;
}

GPtrArray *cli_fence_known(const Hactl__View *view, const char *name)
{
    GPtrArray *keys = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < view->n_fence_results; i++)
        if (is_of(view->fence_results[i], name))
            g_ptr_array_add(keys, g_strdup(view->fence_results[i]->key));
    return keys;
}

CliFenceAnswer cli_fence_answer(
    const Hactl__View *view, const char *name, const GPtrArray *known, const Hactl__ViewFenceResult **ret_result)
{
    CliFenceAnswer answer = CLI_FENCE_WAITS;
    gboolean asked = FALSE;
    for (gsize i = 0; i < view->n_fence_results; i++) {
        const Hactl__ViewFenceResult *result = view->fence_results[i];
        if (!is_of(result, name) ||
            g_ptr_array_find_with_equal_func((GPtrArray *)known, result->key, g_str_equal, NULL))
            continue;
        asked |= result->outcome == HA_FENCE_ASKED;
        if (result->outcome == HA_FENCE_ASKED || answer == CLI_FENCE_ANSWERS)
            continue;
        answer = result->outcome == HA_FENCE_ANSWERED ? CLI_FENCE_ANSWERS : CLI_FENCE_SILENT;
        *ret_result = result;
    }
    return answer == CLI_FENCE_SILENT && asked ? CLI_FENCE_WAITS : answer;
}

/* Pacemaker would go on with the older device's state where the parameters are the same. */
static void forget_older(const char *name, const char *title)
{
    g_autofree char *id = g_strconcat(HA_FENCE_PREFIX, name, NULL);
    const char *argv[] = {"crm_resource", "--refresh", "--resource", id, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, REFRESH_MS);
    if (run->error)
        cli_error_warn(title, run->error);
}

/* Pacemaker keeps no reason of most agents. Returns: (transfer full) what the agent says here; NULL: it answers here,
 * or can't be asked. */
static char *own_words(const char *id)
{
    const char *argv[] = {"cibadmin", "--query", "--xpath", io_fence_login_xpath(), NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, REFRESH_MS);
    g_autoptr(GPtrArray) devices = io_fence_login_read(run->error ? "" : run->out);
    gint64 took_ms = 0;
    gboolean refused = FALSE;
    for (guint i = 0; i < devices->len; i++)
        if (strcmp(((const IoFenceLogin *)devices->pdata[i])->id, id) == 0)
            return io_fence_login_try(devices->pdata[i], &took_ms, &refused);
    return NULL;
}

/* Pacemaker would fence with the device although its start has failed, and would keep logging in to it. */
static void give_up(const char *name, const Hactl__ViewFenceResult *result, const char *title, GError **error)
{
    gboolean given = result->reason && *result->reason;
    g_autofree char *said = given ? g_strdup(result->reason) : own_words(result->device);
    const char *why = said ? said : "the fence agent gave no reason (check its password file and network on that host)";
    g_autoptr(GError) kept = NULL;
    if (cli_fence_remove(name, TRUE, title, &kept)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: the device does not respond to %s, and was removed again: %s; correct the address, user or password "
            "and repeat the command, or add --wait=no to keep the device untested",
            title, result->node, why);
        return;
    }
    cli_error_print(kept);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "%s: the device was added, but does not respond to %s: %s; run 'hactl fence remove %s --force', then add it "
        "again with the correct address, user and password",
        title, result->node, why, name);
}

static char *answer_text(const char *name, const Hactl__ViewFenceResult *result)
{
    return g_strdup_printf("fence device %s added; it responds, and %s monitors it", name, result->node);
}

gboolean cli_fence_wait(
    const char *name, const GPtrArray *known, gint64 timeout_s, const char *title, char **ret_text, GError **error)
{
    gint64 end_ms = cli_interrupt_now_ms() + timeout_s * 1000, silent_ms = 0;
    g_autoptr(CliBusy) busy = cli_busy_new(title, timeout_s);
    cli_busy_with(busy, "a host to log in to the new device");
    if (known->len)
        forget_older(name, title);
    do {
        g_autoptr(WireResult) result = cli_client_view(title, error);
        const Hactl__ViewFenceResult *said = NULL;
        gint64 now_ms = cli_interrupt_now_ms();
        if (!result)
            return FALSE;
        CliFenceAnswer answer = cli_fence_answer(result->view, name, known, &said);
        if (answer == CLI_FENCE_ANSWERS) {
            *ret_text = answer_text(name, said);
            return TRUE;
        }
        silent_ms = answer != CLI_FENCE_SILENT ? 0 : silent_ms ? silent_ms : now_ms;
        if (silent_ms && now_ms - silent_ms >= SILENT_MS) {
            cli_busy_with(busy, "the fence agent to report the error on this host");
            give_up(name, said, title, error);
            return FALSE;
        }
    } while (cli_interrupt_now_ms() < end_ms && cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS));
    if (cli_interrupt_now_ms() < end_ms)
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
            "%s: interrupted: the device was added, but no host has logged in to it yet; run 'hactl fence list' to "
            "check its state",
            title);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s: the device was added, but no host has logged in to it yet; run 'hactl fence list' to check its state",
            title);
    return FALSE;
}
