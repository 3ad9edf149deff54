/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/admin/admin.h"

#include <string.h>

#include "agent/cli/show/cli_problem.h"
#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_faults.h"
#include "agent/sim/sim_life.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_frame.h"

#define DEPTH_MAX 3     /* remedies that lead to further remedies */
#define PROBLEMS_MAX 4  /* that the admin takes on in one go */
#define NOTICED_MS 5000 /* a repair is in the hosts' reports by then */

/* How far the advice of a text has got. */
typedef enum {
    FOLLOWED_NOTHING, /* it has no changing command that can be typed here */
    FOLLOWED_PARTLY,  /* a command has ended at an obstacle, and has named it */
    FOLLOWED_ALL,
} Followed;

static void follow_result(Admin *admin, const char *command, const AdminResult *result, guint depth);

/* Whatever an admin mends with other tools, or with a screwdriver. */
static void repair(Admin *admin)
{
    Sim *sim = admin->sim;
    sim_trace(sim, "the admin repairs everything");
    sim_faults_end(sim);
    for (guint i = 0; i < sim->n_nodes; i++)
        sim_alert_set(sim, i, HA_GRADE_HEALTHY);
    for (guint i = 0; i < sim->n_vms; i++)
        sim_life_hook(sim, i, FALSE);
    sim_run_until(sim, sim->now_ms + NOTICED_MS);
}

/* @source: what has advised it. */
static AdminResult type_advised(Admin *admin, const char *source, const char *command)
{
    AdminResult result = admin_judge_type(admin, command);
    if (admin_judge_refused(&result))
        sim_fail(admin->sim, SIM_UNTRUE, "%s advises '%s', which is refused: %s", source, command,
            g_strchomp(result.output));
    return result;
}

static Followed follow_changes(Admin *admin, const char *source, const AdminAdvice *advice, guint depth)
{
    if (advice->repairs)
        repair(admin);
    for (guint i = 0; i < advice->changes->len && !admin->sim->failed; i++) {
        g_auto(AdminResult) result = type_advised(admin, source, advice->changes->pdata[i]);
        if (result.exit == CLI_EXIT_DONE)
            continue;
        follow_result(admin, advice->changes->pdata[i], &result, depth + 1);
        return FOLLOWED_PARTLY;
    }
    return advice->changes->len ? FOLLOWED_ALL : FOLLOWED_NOTHING;
}

static Followed follow_text(Admin *admin, const char *source, const char *text, guint depth)
{
    g_auto(AdminAdvice) advice = admin_advice_read(admin, text);
    for (guint i = 0; i < advice.looks->len && !admin->sim->failed; i++) {
        g_auto(AdminResult) result G_GNUC_UNUSED = type_advised(admin, source, advice.looks->pdata[i]);
    }
    return follow_changes(admin, source, &advice, depth);
}

/* ---- the output of a command ---- */

/* The reason for a refusal comes last, after the plan. */
static const char *remedy_of(const AdminResult *result)
{
    const char *error = admin_judge_refused(result) ? g_strrstr(result->output, "\nhactl: ") : NULL;
    return error ? error : result->output;
}

static void follow_option(Admin *admin, const char *source, const char *command, const char *option, guint depth)
{
    g_autofree char *longer = g_strjoin(" ", command, option, NULL);
    g_auto(AdminResult) result = type_advised(admin, source, longer);
    if (result.exit != CLI_EXIT_DONE)
        follow_result(admin, longer, &result, depth + 1);
}

/* After its remedy, a command that has failed must get further than before. */
static void follow_result(Admin *admin, const char *command, const AdminResult *result, guint depth)
{
    if (admin->sim->failed || depth >= DEPTH_MAX || result->exit == CLI_EXIT_INTERRUPTED)
        return;
    g_autofree char *source = g_strdup_printf("'%s'", command);
    g_autofree char *option =
        result->exit == CLI_EXIT_DONE ? NULL : admin_advice_option(admin, command, remedy_of(result));
    if (option) {
        follow_option(admin, source, command, option, depth);
        return;
    }
    if (follow_text(admin, source, remedy_of(result), depth) != FOLLOWED_ALL || !admin_judge_refused(result))
        return;
    admin_judge_rest(admin);
    g_auto(AdminResult) again = admin_judge_type(admin, command);
    if (g_str_equal(again.output, result->output))
        sim_fail(admin->sim, SIM_UNTRUE, "%s is refused as before, although its remedy was followed: %s", source,
            g_strchomp(again.output));
    if (again.exit != CLI_EXIT_DONE)
        follow_result(admin, command, &again, depth + 1);
}

void admin_obey_command(Admin *admin, const char *command)
{
    g_auto(AdminResult) result = admin_judge_type(admin, command);
    if (result.exit != CLI_EXIT_DONE || admin_terminal_classify(command) == ADMIN_COMMAND_LOOKS)
        follow_result(admin, command, &result, 0);
}

/* ---- the problems of 'hactl status' ---- */

/* Returns: (transfer full) HaFinding*. */
static GPtrArray *problems_now(const Sim *sim)
{
    guint host = admin_hactld_host(sim);
    if (host == SIM_NOBODY)
        return ha_findings_new();
    const HaCore *core = sim_daemon_core(sim, host);
    g_autoptr(GBytes) frame =
        wire_view_build(core, NULL, ha_core_view(core)->now_s, sim_clock_mono_ms(sim, host), TRUE);
    g_autoptr(GError) error = NULL;
    gsize len;
    const guint8 *data = g_bytes_get_data(frame, &len);
    g_autoptr(WireResult) result =
        wire_result_decode(data + WIRE_FRAME_HEADER_BYTES, len - WIRE_FRAME_HEADER_BYTES, &error);
    g_assert_no_error(error);
    return cli_problem_list(result->view);
}

static char *key_of(const HaFinding *problem)
{
    return g_strjoin("\n", problem->id, problem->subject, problem->remedy, NULL);
}

static gboolean is_unchanged(Admin *admin, const HaFinding *problem)
{
    admin_judge_rest(admin);
    g_autoptr(GPtrArray) problems = problems_now(admin->sim);
    g_autofree char *key = key_of(problem);
    for (guint i = 0; i < problems->len; i++) {
        g_autofree char *other = key_of(problems->pdata[i]);
        if (g_str_equal(key, other))
            return TRUE;
    }
    return FALSE;
}

/* A dry run is advised to find the obstacle, so it has to show one. */
static void follow_look(Admin *admin, const char *source, const HaFinding *problem, const char *command)
{
    g_auto(AdminResult) result = type_advised(admin, source, command);
    if (!strstr(command, "--dry-run"))
        return;
    if (result.exit != CLI_EXIT_DONE)
        follow_text(admin, source, result.output, 1);
    else if (is_unchanged(admin, problem))
        sim_fail(admin->sim, SIM_UNTRUE, "%s advises '%s', which shows no obstacle", source, command);
}

static void follow_problem(Admin *admin, const HaFinding *problem)
{
    g_autofree char *source = g_strdup_printf("the problem %s of %s", problem->id, problem->subject);
    sim_trace(admin->sim, "%s: %s -> %s", source, problem->text, problem->remedy);
    g_auto(AdminAdvice) advice = admin_advice_read(admin, problem->remedy);
    for (guint i = 0; i < advice.looks->len && !admin->sim->failed; i++)
        follow_look(admin, source, problem, advice.looks->pdata[i]);
    if (follow_changes(admin, source, &advice, 0) == FOLLOWED_ALL && is_unchanged(admin, problem))
        sim_fail(admin->sim, SIM_UNTRUE, "%s advises '%s', and does so again after that has succeeded", source,
            (const char *)advice.changes->pdata[0]);
}

/* Returns: borrowed; the first one that is not in @seen, which gets it. NULL if there is none. */
static const HaFinding *next_problem(const GPtrArray *problems, GHashTable *seen)
{
    for (guint i = 0; i < problems->len; i++)
        if (g_hash_table_add(seen, key_of(problems->pdata[i])))
            return problems->pdata[i];
    return NULL;
}

void admin_obey_status(Admin *admin)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < PROBLEMS_MAX && !admin->sim->failed; i++) {
        admin_judge_rest(admin);
        g_autoptr(GPtrArray) problems = problems_now(admin->sim);
        const HaFinding *problem = next_problem(problems, seen);
        if (!problem)
            return;
        follow_problem(admin, problem);
    }
}
