/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim-admin: search seeds, or play the scenarios that are named. */
#include "tests/sim/admin/admin.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "agent/cli/show/cli_remedy.h"
#include "agent/commands/cli_verbs.h"
#include "agent/sim/script/sim_verbs.h"
#include "agent/sim/seed/sim_seed.h"

#define SALT 0x61646d69U /* of the admin's generator */
#define HOSTS_MAX 5U

static const char *const plant_words[ADMIN_PLANTS + 1] = {"none", "idle", "deaf", "strict", "forgetful", NULL};

typedef struct {
    gint64 from, seeds;
    gboolean verbose, keep_going, unreached;
    char *plant;
} Options;

static void print_failure(const Sim *sim, const char *run, gboolean trace)
{
    printf("%s: class %d: %s\n", run, (int)sim->failed, sim->failure);
    for (guint i = 0; trace && i < sim->trace->len; i++)
        printf("  %s\n", (const char *)sim->trace->pdata[i]);
}

/* ---- scenarios ---- */

/* "hactl ... => STATUS [TEXT]" only types the command. Its output must have TEXT exactly once. */
static void expect_status(Admin *admin, const char *line, const char *arrow)
{
    g_autofree char *command = g_strndup(line, (gsize)(arrow - line));
    g_auto(AdminResult) result = admin_judge_type(admin, command);
    char *text;
    if (result.exit != g_ascii_strtoull(arrow + strlen(" => "), &text, 10))
        sim_fail(admin->sim, SIM_TRACE_DIFFERS, "%s: it exits with %d", line, (int)result.exit);
    const char *found = *text && result.output ? strstr(result.output, text + 1) : NULL;
    if (*text && (!found || strstr(found + 1, text + 1)))
        sim_fail(admin->sim, SIM_TRACE_DIFFERS, "%s: the text is %s", line, found ? "repeated" : "missing");
}

/* "after SECONDS LINE" carries out a line of a scenario while the next command waits. */
static void put_off(Admin *admin, const char *rest)
{
    char *line;
    admin->meanwhile_ms = admin->sim->now_ms + g_ascii_strtoll(rest, &line, 10) * 1000;
    g_free(admin->meanwhile);
    admin->meanwhile = g_strchug(g_strdup(line));
}

static gboolean do_line(Admin *admin, SimVerbs *verbs, const char *line, char **ret_why)
{
    gboolean is_command = g_str_has_prefix(line, "hactl ");
    const char *arrow = strstr(line, " => ");
    guint lost = verbs->started && g_str_has_prefix(line, "whatif ") ? sim_find_node(verbs->sim, strchr(line, ' ') + 1)
                                                                     : SIM_NOBODY;
    admin->sim = verbs->sim;
    if (verbs->started && is_command && arrow)
        expect_status(admin, line, arrow);
    else if (verbs->started && is_command)
        admin_obey_command(admin, line);
    else if (verbs->started && g_str_equal(line, "obey"))
        admin_obey_status(admin);
    else if (verbs->started && g_str_has_prefix(line, "after "))
        put_off(admin, line + strlen("after "));
    else if (lost != SIM_NOBODY)
        admin_whatif(admin, lost);
    else
        return sim_verbs_do(verbs, line, ret_why);
    return TRUE;
}

static int play(Admin *admin, const Options *options, const char *path)
{
    g_autofree char *text = NULL;
    g_autoptr(GError) error = NULL;
    if (!g_file_get_contents(path, &text, NULL, &error)) {
        fprintf(stderr, "sim-admin: %s\n", error->message);
        return EX_NOINPUT;
    }
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    SimVerbs verbs = {.verbose = options->verbose};
    int status = EXIT_SUCCESS;
    for (char **line = lines; *line && status == EXIT_SUCCESS; line++) {
        g_autofree char *why = NULL;
        if (**line && **line != '#' && !do_line(admin, &verbs, *line, &why)) {
            fprintf(stderr, "sim-admin: %s: %s\n", path, why);
            status = EX_DATAERR;
        } else if (verbs.sim && verbs.sim->failed) {
            print_failure(verbs.sim, path, !options->verbose && !options->keep_going);
            status = (int)verbs.sim->failed;
        }
    }
    g_clear_pointer(&admin->meanwhile, g_free);
    g_clear_pointer(&verbs.sim, sim_free);
    return status;
}

/* ---- seeds ---- */

static SimClass run_seed(Admin *admin, const Options *options, guint64 seed)
{
    const guint32 words[] = {(guint32)seed, (guint32)(seed >> 32), SALT};
    const SimSeedOptions how = {.hosts = SIM_HOSTS_MIN + (guint)(seed % (HOSTS_MAX - SIM_HOSTS_MIN + 1)),
        .uncounted = TRUE,
        .verbose = options->verbose};
    g_autoptr(Sim) sim = admin->sim = sim_seed_cluster(seed, &how);
    g_autoptr(GRand) rand = admin->rand = g_rand_new_with_seed_array(words, G_N_ELEMENTS(words));
    g_autofree char *run = g_strdup_printf("seed %" G_GUINT64_FORMAT, seed);
    admin_seed_play(admin);
    if (sim->failed)
        print_failure(sim, run, !options->verbose && !options->keep_going && !admin->plant);
    return sim->failed;
}

static int search(Admin *admin, const Options *options)
{
    SimClass worst = SIM_OK;
    guint failures = 0;
    gint64 done = 0;
    for (; done < options->seeds && (options->keep_going || !failures); done++) {
        SimClass class = run_seed(admin, options, (guint64)(options->from + done));
        failures += class != SIM_OK;
        worst = MAX(worst, class);
    }
    printf("%" G_GINT64_FORMAT " seeds from %" G_GINT64_FORMAT ": %u failed\n", done, options->from, failures);
    if (admin->plant)
        return worst == SIM_UNTRUE ? EXIT_SUCCESS : EXIT_FAILURE;
    return (int)worst;
}

static void print_unreached(GHashTable *unreached)
{
    g_autoptr(GList) commands = g_list_sort(g_hash_table_get_keys(unreached), (GCompareFunc)strcmp);
    for (const GList *at = commands; at; at = at->next)
        printf("not typed: %s\n", (const char *)at->data);
}

static gboolean find_plant(const char *word, AdminPlant *ret_plant)
{
    for (AdminPlant plant = ADMIN_PLANT_NONE; plant < ADMIN_PLANTS; plant++) {
        if (g_strcmp0(word ? word : "none", plant_words[plant]) != 0)
            continue;
        *ret_plant = plant;
        return TRUE;
    }
    return FALSE;
}

int main(int argc, char **argv)
{
    Options options = {.from = 1, .seeds = 100};
    const GOptionEntry entries[] = {
        {"seeds", 'n', 0, G_OPTION_ARG_INT64, &options.seeds, "Number of seeds to run (default 100)", "N"},
        {"from", 'f', 0, G_OPTION_ARG_INT64, &options.from, "First seed (default 1)", "SEED"},
        {"plant", 0, 0, G_OPTION_ARG_STRING, &options.plant,
            "Inject a known bug, and succeed if the search finds it: idle, deaf, strict or forgetful", "BUG"},
        {"keep-going", 'k', 0, G_OPTION_ARG_NONE, &options.keep_going, "List every run that fails", NULL},
        {"unreached", 0, 0, G_OPTION_ARG_NONE, &options.unreached, "List the advised commands that were not typed",
            NULL},
        {"verbose", 'v', 0, G_OPTION_ARG_NONE, &options.verbose, "Print the whole trace", NULL},
        {NULL},
    };
    g_autoptr(GOptionContext) context =
        g_option_context_new("[SCENARIO...] - type hactl commands into a simulated cluster");
    g_autoptr(GHashTable) unreached = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GError) error = NULL;
    Admin admin = {.unreached = unreached};
    g_option_context_add_main_entries(context, entries, NULL);
    gboolean parsed = g_option_context_parse(context, &argc, &argv, &error);
    g_autofree char *plant = options.plant;
    if (!parsed || !find_plant(plant, &admin.plant)) {
        fprintf(stderr, "sim-admin: %s; see 'sim-admin --help'\n", error ? error->message : "unknown bug");
        return EX_USAGE;
    }

    cli_remedy_init(cli_verbs());
    int status = argc > 1 ? EXIT_SUCCESS : search(&admin, &options);
    for (int i = 1; i < argc; i++) {
        int own = play(&admin, &options, argv[i]);
        status = MAX(status, own);
    }
    if (options.unreached)
        print_unreached(unreached);
    return status;
}
