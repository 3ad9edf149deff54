/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/program/sim_cmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>

#include "agent/sim/script/sim_import.h"
#include "agent/sim/script/sim_verbs.h"
#include "agent/sim/sim_outcome.h"
#include "agent/sim/sim_rest.h"

#define STARTED_MS 20000 /* a leader is elected, and everything it finds left over is done */
#define BEGUN_MS 2000    /* what was asked for has begun */
#define PATIENCE_S 600

typedef struct {
    char *from;
    gint64 seed;
    int patience_s;
    gboolean verbose, json;
} Options;

/* ---- running it ---- */

static void start(Sim *sim, guint leader)
{
    sim_start_led_by(sim, leader);
    sim_run_until(sim, STARTED_MS);
}

static gboolean do_commands(SimVerbs *verbs, int argc, char **argv)
{
    for (int i = 1; i < argc; i++) {
        g_autofree char *why = NULL;
        if (sim_verbs_do(verbs, argv[i], &why))
            continue;
        fprintf(stderr, "hactl-sim: whatif: %s\n", why);
        return FALSE;
    }
    return TRUE;
}

static int whatif(const Options *options, int argc, char **argv)
{
    g_autoptr(GError) error = NULL;
    guint leader;
    g_autoptr(Sim) sim = sim_import(options->from, (guint64)options->seed, &leader, &error);
    if (!sim) {
        fprintf(stderr, "hactl-sim: whatif: %s\n", error->message);
        return EX_DATAERR;
    }
    sim->verbose = options->verbose;
    sim->fenced_stay_off = TRUE;
    start(sim, leader);
    SimOutcome outcome;
    sim_outcome_begin(sim, &outcome);
    sim_import_resume(sim);
    SimVerbs verbs = {.sim = sim};
    if (!do_commands(&verbs, argc, argv))
        return EX_USAGE;
    SimClass unused;
    sim_run_until(sim, sim->now_ms + BEGUN_MS);
    g_autofree char *unsettled = sim_rest_await(sim, (gint64)options->patience_s * 1000, &unused);
    outcome.unsettled = unsettled;
    outcome.patience_s = options->patience_s;
    if (options->json)
        sim_outcome_print_json(sim, &outcome);
    else
        sim_outcome_print(sim, &outcome);
    if (sim->failed)
        return (int)sim->failed;
    return sim_outcome_down(sim) ? 1 : EXIT_SUCCESS;
}

int sim_cmd_whatif(int argc, char **argv)
{
    Options options = {.seed = 1, .patience_s = PATIENCE_S};
    const GOptionEntry entries[] = {
        {"from", 'f', 0, G_OPTION_ARG_FILENAME, &options.from,
            "Output of 'hactl status --json', or - for standard input", "FILE"},
        {"seed", 0, 0, G_OPTION_ARG_INT64, &options.seed, "Seed for the random delays (default 1)", "SEED"},
        {"patience", 0, 0, G_OPTION_ARG_INT, &options.patience_s, "Simulated time to wait for a stable cluster (default 600)", "SECONDS"},
        {"verbose", 'v', 0, G_OPTION_ARG_NONE, &options.verbose, "Print the whole trace", NULL},
        {"json", 0, 0, G_OPTION_ARG_NONE, &options.json, "Print the timeline and the result as JSON", NULL},
        {NULL},
    };
    g_autofree char *verbs = sim_verbs_help();
    g_autofree char *help = g_strconcat("Commands (quote each as one argument):\n", verbs,
        "\nExamples:\n  hactl status --json | hactl-sim whatif --from - 'power off node3'\n"
        "  hactl-sim whatif --from status.json 'drain node3'\n"
        "  hactl-sim whatif --from status.json --json 'site-power off east'\n\n"
        "Exit status: 0 if every VM that should run is running, 1 if not, 10 to 26 if a check failed",
        NULL);
    if (!sim_cmd_parse(&argc, &argv, entries, "COMMAND... - predict the effect of a failure or a command on a real cluster", help))
        return EX_USAGE;
    g_autofree char *from = options.from;
    if (!from || argc < 2 || options.patience_s < 1) {
        fprintf(stderr, "hactl-sim: whatif: --from FILE and a command are required, and --patience must be at least 1; "
                        "'hactl-sim whatif --help' shows examples\n");
        return EX_USAGE;
    }
    if (options.json && options.verbose) {
        fprintf(stderr, "hactl-sim: whatif: the trace of --verbose is not JSON; omit either --verbose or --json\n");
        return EX_USAGE;
    }
    return whatif(&options, argc, argv);
}
