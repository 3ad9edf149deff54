/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/admin/admin.h"

#include <string.h>

#include "agent/sim/sim_claims.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_rest.h"
#include "agent/sim/sim_stay.h"
#include "agent/sim/sim_truth.h"

#define REST_MS 300000

/* A command, and how things stood before it. */
typedef struct {
    const char *command;
    char **argv;
    gint64 at_ms;
    gboolean calm;       /* nothing was under way, and nothing was set to go wrong */
    const char *planned; /* the output of its dry run; NULL if it has none */
} Typed;

gboolean admin_judge_refused(const AdminResult *result)
{
    return result->exit == CLI_EXIT_USAGE || result->exit == CLI_EXIT_UNKNOWN || result->exit == CLI_EXIT_REFUSED;
}

void admin_judge_rest(Admin *admin)
{
    SimClass class;
    g_free(sim_rest_await(admin->sim, REST_MS, &class));
}

static gboolean is_calm(Sim *sim)
{
    SimClass class;
    g_autofree char *unsettled = sim_rest_unsettled(sim, &class);
    gboolean calm = !unsettled && !sim->fail_permille;
    for (guint i = 0; i < sim->n_vms; i++)
        calm &= !sim->vms[i].life.vetoed && !sim->vms[i].life.disk_job;
    return calm;
}

static gboolean has(const Typed *typed, const char *word)
{
    return g_strv_contains((const char *const *)typed->argv, word);
}

static void refute(Sim *sim, const Typed *typed, guint vm, const char *fact)
{
    sim_fail(sim, SIM_UNTRUE, "'%s' exits with 0, but %s %s", typed->command, sim->vms[vm].name, fact);
}

/* ---- exit status 0 means that the goal is reached ---- */

static void check_drained(Sim *sim, const Typed *typed)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        guint at = sim_host_where(sim, i);
        if (at != SIM_NOBODY && has(typed, sim_node_name(sim, at)))
            refute(sim, typed, i, "still runs there");
    }
}

static void check_returned(Sim *sim, const Typed *typed, const char *output)
{
    guint node = sim_find_node(sim, typed->argv[2]);
    for (guint i = 0; typed->calm && i < sim->n_vms; i++) {
        guint at = sim_host_where(sim, i);
        gboolean due = sim->vms[i].home == node || sim_claims_was_drained_away(sim, i, node);
        if (due && at != node && at != SIM_NOBODY && !strstr(output, sim->vms[i].name))
            refute(sim, typed, i, "has not returned, and is not named");
    }
}

static void check_migrated(Sim *sim, const Typed *typed)
{
    guint vm = sim_find_vm(sim, typed->argv[2]);
    const SimStay *stay = sim_stay_now(sim, vm);
    if (has(typed, "--to") ? !stay || !has(typed, sim_node_name(sim, stay->node))
                           : !stay || stay->from_ms < typed->at_ms)
        refute(sim, typed, vm, "has not arrived");
    else if (stay->booted && stay->from_ms > typed->at_ms)
        refute(sim, typed, vm, "was restarted");
}

static void check_role(Sim *sim, const Typed *typed)
{
    guint vm = sim_find_vm(sim, typed->argv[3]);
    const SimStay *stay = sim_stay_now(sim, vm);
    if (has(typed, "stop") != !stay)
        refute(sim, typed, vm, stay ? "runs" : "does not run");
    else if (has(typed, "restart") && stay->from_ms < typed->at_ms)
        refute(sim, typed, vm, "was not restarted");
}

/* The dry run lists a VM only to migrate it. */
static void check_balanced(Admin *admin, const Typed *typed)
{
    Sim *sim = admin->sim;
    guint planned = SIM_NOBODY;
    admin_judge_rest(admin);
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimStay *stay = sim_stay_nth(sim, i, 0);
        if (stay && stay->from_ms > typed->at_ms)
            return;
        if (strstr(typed->planned, sim->vms[i].name))
            planned = i;
    }
    if (typed->calm && planned != SIM_NOBODY && !strstr(typed->planned, "nothing to migrate"))
        refute(sim, typed, planned, "has not moved, nor has any other VM of the plan");
}

static void check_done(Admin *admin, const Typed *typed, const char *output)
{
    const char *verb = typed->argv[1];
    if (g_str_equal(verb, "drain"))
        check_drained(admin->sim, typed);
    else if (g_str_equal(verb, "undrain") && has(typed, "--return"))
        check_returned(admin->sim, typed, output);
    else if (g_str_equal(verb, "migrate") && !has(typed, "cancel"))
        check_migrated(admin->sim, typed);
    else if (g_str_equal(verb, "vm"))
        check_role(admin->sim, typed);
    else if (g_str_equal(verb, "balance"))
        check_balanced(admin, typed);
}

/* ---- progress lines ---- */

static guint count_arrivals(const Sim *sim, guint vm, guint node, gint64 since_ms)
{
    const SimStay *stay;
    guint n = 0;
    for (guint i = 0; (stay = sim_stay_nth(sim, vm, i)) && stay->from_ms >= since_ms; i++)
        n += stay->node == node && !stay->booted;
    return n;
}

static guint count_lines(const char *output, const char *prefix)
{
    g_auto(GStrv) lines = g_strsplit(output, "\n", -1);
    guint n = 0;
    for (char **line = lines; *line; line++)
        n += g_str_has_prefix(*line, prefix);
    return n;
}

/* The command may learn of an arrival that was just before it. */
static void check_progress(Sim *sim, const Typed *typed, const char *output)
{
    for (guint vm = 0; vm < sim->n_vms; vm++)
        for (guint node = 0; node < sim->n_nodes; node++) {
            g_autofree char *line = g_strdup_printf("%s migrated to %s", sim->vms[vm].name, sim_node_name(sim, node));
            if (count_lines(output, line) > count_arrivals(sim, vm, node, typed->at_ms - SIM_TRUTH_LAG_MS))
                sim_fail(
                    sim, SIM_UNTRUE, "'%s' prints \"%s\" for a migration that did not happen", typed->command, line);
        }
}

/* Remedies follow an arrow, or end the line of a VM that cannot be migrated. */
static void check_options(Sim *sim, const Typed *typed, const char *output)
{
    for (char **word = typed->argv; *word; word++) {
        g_autofree char *advice = g_strconcat("(->|cannot be migrated:).* (with|add) ", *word, NULL);
        if (g_str_has_prefix(*word, "--") && g_regex_match_simple(advice, output, 0, 0))
            sim_fail(sim, SIM_UNTRUE, "'%s' advises %s, which it has been given", typed->command, *word);
    }
}

/* ---- a dry run gives the verdict of the real command ---- */

static AdminResult dry_run(Admin *admin, const char *command)
{
    g_autofree char *dry = g_strconcat(command, " --dry-run", NULL);
    return admin_terminal_run(admin, dry);
}

/* The cluster may have changed while the request was on its way. A refusal changes nothing, so ask again. */
static gboolean is_still_fine(Admin *admin, const Typed *typed)
{
    g_auto(AdminResult) again = dry_run(admin, typed->command);
    return again.exit == CLI_EXIT_DONE;
}

static void compare(Admin *admin, const Typed *typed, const AdminResult *dry, const AdminResult *real)
{
    gboolean waited = !has(typed, "--wait=no") && admin_terminal_has_option(typed->command, "--wait=no");
    gboolean differs = FALSE;
    if (dry->exit == CLI_EXIT_DONE && admin_judge_refused(real))
        differs = is_still_fine(admin, typed);
    else if (typed->calm && waited)
        differs = (dry->exit == CLI_EXIT_DONE) != (real->exit == CLI_EXIT_DONE);
    else if (typed->calm)
        differs = admin_judge_refused(dry) && !admin_judge_refused(real);
    if (differs)
        sim_fail(admin->sim, SIM_UNTRUE, "'%s' exits with %d, but its dry run with %d", typed->command, (int)real->exit,
            (int)dry->exit);
}

AdminResult admin_judge_type(Admin *admin, const char *command)
{
    Sim *sim = admin->sim;
    if (admin_terminal_classify(command) != ADMIN_COMMAND_CHANGES)
        return admin_terminal_run(admin, command);
    g_auto(GStrv) argv = NULL;
    g_shell_parse_argv(command, NULL, &argv, NULL);
    g_auto(AdminResult) dry =
        admin_terminal_has_option(command, "--dry-run") ? dry_run(admin, command) : (AdminResult){0};
    const Typed typed = {command, argv, sim->now_ms, is_calm(sim) && !admin->meanwhile, dry.output};

    AdminResult real = admin_terminal_run(admin, command);
    check_progress(sim, &typed, real.output);
    check_options(sim, &typed, real.output);
    if (!sim->failed && dry.output)
        compare(admin, &typed, &dry, &real);
    if (!sim->failed && real.exit == CLI_EXIT_DONE && !has(&typed, "--wait=no"))
        check_done(admin, &typed, real.output);
    return real;
}
