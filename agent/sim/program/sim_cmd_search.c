/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/program/sim_cmd.h"

#include <gio/gio.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "agent/sim/seed/sim_seed.h"
#include "agent/sim/sim_plant.h"

typedef struct {
    gint64 from, seeds;
    int hosts;
    gboolean verbose, keep_going, plain, uncounted, sites, life, rules, no_movers;
    char *plant, *list, *cluster;
    /* what --plant means */
    SimPlant planted;
    SimClass wanted;
} Options;

static void print_failure(const Sim *sim)
{
    printf("seed %" G_GUINT64_FORMAT ", %u hosts: class %d: %s\n", sim->seed, sim->n_nodes, (int)sim->failed,
        sim->failure);
    fflush(stdout); /* a long search is read while it runs */
}

static void print_trace(const Sim *sim)
{
    for (guint i = 0; !sim->verbose && i < sim->trace->len; i++)
        printf("  %s\n", (char *)sim->trace->pdata[i]);
}

/* Returns: the class of the failure. */
static SimClass run_one(const Options *options, guint64 seed)
{
    SimSeedOptions how = {
        .hosts = (guint)options->hosts,
        .plant = options->planted,
        .plain = options->plain,
        .uncounted = options->uncounted,
        .no_movers = options->no_movers,
        .sites = options->sites,
        .life = options->life,
        .rules = options->rules,
        .reference = options->cluster ? sim_reference_find(options->cluster) : NULL,
        .verbose = options->verbose,
    };
    g_autoptr(Sim) sim = sim_seed_run(seed, &how);
    SimClass class = sim->failed;
    if (class == SIM_OK || options->planted)
        return class;
    print_failure(sim);
    if (!options->keep_going)
        print_trace(sim);
    return class;
}

/* With a planted bug the search succeeds when it finds it. */
static int search_planted(const Options *options)
{
    for (gint64 i = 0; i < options->seeds; i++) {
        guint64 seed = (guint64)(options->from + i);
        if (run_one(options, seed) != options->wanted)
            continue;
        printf("planted bug %s: class %d found at seed %" G_GUINT64_FORMAT ", after %" G_GINT64_FORMAT " seed%s\n",
            options->plant, (int)options->wanted, seed, i + 1, i ? "s" : "");
        return EXIT_SUCCESS;
    }
    printf("planted bug %s was not found in %" G_GINT64_FORMAT " seed%s\n", options->plant, options->seeds,
        options->seeds == 1 ? "" : "s");
    return EXIT_FAILURE;
}

static int search(const Options *options)
{
    SimClass worst = SIM_OK;
    guint failures = 0;
    for (gint64 i = 0; i < options->seeds && (options->keep_going || !failures); i++) {
        SimClass class = run_one(options, (guint64)(options->from + i));
        failures += class != SIM_OK;
        worst = MAX(worst, class);
    }
    if (!failures || options->keep_going)
        printf("%" G_GINT64_FORMAT " seed%s from %" G_GINT64_FORMAT ", %d hosts: %u failed\n", options->seeds,
            options->seeds == 1 ? "" : "s", options->from, options->hosts, failures);
    return (int)worst;
}

/* ---- a list of seeds: "SEED HOSTS [plain|uncounted] # what it found" ---- */

static gboolean run_line(const Options *options, const char *path, guint number, char *line, SimClass *ret_class)
{
    char *comment = strchr(line, '#');
    if (comment)
        *comment = '\0';
    g_auto(GStrv) words = g_strsplit_set(g_strstrip(line), " \t", 3);
    guint64 seed, hosts;
    *ret_class = SIM_OK;
    if (!words[0] || !*words[0])
        return TRUE;
    if (!words[1] || !g_ascii_string_to_unsigned(words[0], 10, 0, G_MAXUINT64, &seed, NULL) ||
        !g_ascii_string_to_unsigned(words[1], 10, SIM_HOSTS_MIN, SIM_HOSTS_MAX, &hosts, NULL) ||
        (words[2] && strcmp(words[2], "plain") != 0 && strcmp(words[2], "uncounted") != 0)) {
        fprintf(stderr, "hactl-sim: search: %s, line %u: expected \"SEED HOSTS [plain|uncounted]\", with %u to %u hosts\n",
            path, number, SIM_HOSTS_MIN, SIM_HOSTS_MAX);
        return FALSE;
    }
    Options own = *options;
    own.hosts = (int)hosts;
    own.plain = g_strcmp0(words[2], "plain") == 0;
    own.uncounted = g_strcmp0(words[2], "uncounted") == 0;
    *ret_class = run_one(&own, seed);
    return TRUE;
}

static int search_list(const Options *options)
{
    g_autofree char *text = NULL;
    g_autoptr(GError) error = NULL;
    if (!g_file_get_contents(options->list, &text, NULL, &error)) {
        fprintf(stderr, "hactl-sim: search: %s\n", error->message);
        return EX_NOINPUT;
    }
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    SimClass worst = SIM_OK;
    for (guint i = 0; lines[i]; i++) {
        SimClass class;
        if (!run_line(options, options->list, i + 1, lines[i], &class))
            return EX_DATAERR;
        worst = MAX(worst, class);
    }
    printf("%s: %s\n", options->list, worst == SIM_OK ? "all seeds passed" : "FAILED");
    return (int)worst;
}

static char *description(void)
{
    g_autofree char *words = g_strjoinv(", ", (char **)sim_plant_words());
    return g_strdup_printf(
        "Bugs for --plant: %s\n\n"
        "Exit status (from 10 up, the class of the failed check):\n"
        "   0  all checks passed, or the planted bug was found\n"
        "   1  the planted bug was not found\n"
        "  10  a VM ran on two hosts at once\n"
        "  11  a VM was stopped or restarted without cause\n"
        "  12  a limit on migrations or evacuations was exceeded\n"
        "  13  hactl acted without quorum\n"
        "  14  temporary state was not cleaned up\n"
        "  15  an event or a reply was missing or duplicated\n"
        "  16  hactld's state grew beyond its bounds\n"
        "  17  the cluster did not reach the expected stable state\n"
        "  18  a drain did not follow its plan\n"
        "  19  a host was put in standby or updated while it ran VMs\n"
        "  21  an action or a verdict had no valid reason\n"
        "  22  a VM was not recovered while hactld was down, or after a site failed\n"
        "  23  a migration or a plan broke a hard rule\n"
        "  24  VMs started in the wrong order\n"
        "  25  hactl acted at the wrong time, or balanced against a group's policy\n"
        "  26  two partitions had quorum at once\n"
        "  27  a migration that was due and possible did not happen in time\n"
        "  28  an event, a state, a dry run or a prediction was not true\n"
        "  30  no problem named the obstacle of a migration that was due\n"
        "  31  a migration was retried too often within a minute",
        words);
}

static void options_clear(Options *options)
{
    g_free(options->plant);
    g_free(options->list);
    g_free(options->cluster);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Options, options_clear)

int sim_cmd_search(int argc, char **argv)
{
    g_auto(Options) options = {.from = 1, .seeds = 1000, .hosts = G_MININT};
    const GOptionEntry entries[] = {
        {"seeds", 'n', 0, G_OPTION_ARG_INT64, &options.seeds, "Number of seeds to run (default 1000)", "N"},
        {"from", 'f', 0, G_OPTION_ARG_INT64, &options.from, "First seed (default 1)", "SEED"},
        {"hosts", 0, 0, G_OPTION_ARG_INT, &options.hosts, "Hosts in each cluster, 3 to 8 (default 5, or 4 with --sites)", "N"},
        {"plant", 0, 0, G_OPTION_ARG_STRING, &options.plant, "Inject a known bug, and succeed if the search finds it", "BUG"},
        {"plain", 0, 0, G_OPTION_ARG_NONE, &options.plain, "Simulate clusters without groups", NULL},
        {"pacemaker-moves", 0, 0, G_OPTION_ARG_NONE, &options.no_movers,
            "Have Pacemaker carry out all migrations, as with older hosts", NULL},
        {"uncounted", 0, 0, G_OPTION_ARG_NONE, &options.uncounted,
            "Let Pacemaker ignore memory when it places VMs (placement-strategy=default)", NULL},
        {"sites", 0, 0, G_OPTION_ARG_NONE, &options.sites,
            "Simulate two sites and a quorum server, and let a site lose its power or its link", NULL},
        {"life", 0, 0, G_OPTION_ARG_NONE, &options.life,
            "Simulate ordinary events during drains, evacuations and balancing, and check that the work gets done", NULL},
        {"rules", 0, 0, G_OPTION_ARG_NONE, &options.rules,
            "Add named placement rules that overlap, and let admins change them", NULL},
        {"cluster", 0, 0, G_OPTION_ARG_STRING, &options.cluster,
            "Simulate memory, disk and network load on a reference cluster: small, large or unequal", "NAME"},
        {"list", 0, 0, G_OPTION_ARG_FILENAME, &options.list,
            "Run the seeds in FILE, one \"SEED HOSTS [plain|uncounted]\" per line", "FILE"},
        {"keep-going", 'k', 0, G_OPTION_ARG_NONE, &options.keep_going,
            "Continue after a failure, and list every seed that fails", NULL},
        {"verbose", 'v', 0, G_OPTION_ARG_NONE, &options.verbose, "Print the whole trace", NULL},
        {NULL},
    };
    g_autofree char *text = description();
    if (!sim_cmd_parse(&argc, &argv, entries, "- simulate random clusters until a check fails", text))
        return EX_USAGE;
    if (options.hosts == G_MININT)
        options.hosts = options.sites ? 4 : 5;
    if (options.sites && options.life) {
        fprintf(stderr, "hactl-sim: search: --sites and --life are different searches; run them one after the other\n");
        return EX_USAGE;
    }
    if (options.sites && options.hosts % 2) {
        fprintf(stderr, "hactl-sim: search: --sites simulates two sites of equal size; use --hosts 4, 6 or 8\n");
        return EX_USAGE;
    }
    if (options.hosts < (int)SIM_HOSTS_MIN || options.hosts > (int)SIM_HOSTS_MAX || options.seeds < 1 || argc > 1) {
        fprintf(stderr, "hactl-sim: search: --seeds must be at least 1, --hosts must be %u to %u, and only options are accepted\n",
            SIM_HOSTS_MIN, SIM_HOSTS_MAX);
        return EX_USAGE;
    }
    if (options.cluster && (!sim_reference_find(options.cluster) || options.sites || options.life || options.rules || options.plant)) {
        fprintf(stderr, "hactl-sim: search: --cluster takes small, large or unequal, and cannot be combined with "
                        "--sites, --life, --rules or --plant\n");
        return EX_USAGE;
    }
    if (options.cluster)
        options.hosts = (int)sim_reference_hosts(sim_reference_find(options.cluster));
    options.planted = sim_plant_find(options.plant, &options.wanted);
    if (options.plant && !options.planted) {
        fprintf(stderr, "hactl-sim: search: unknown bug %s; 'hactl-sim search --help' lists the bugs\n", options.plant);
        return EX_USAGE;
    }
    return options.list ? search_list(&options) : options.planted ? search_planted(&options) : search(&options);
}
