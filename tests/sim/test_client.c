/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl follows every drain, undrain, migrate and balance that the admins of simulated runs type, with the views that
 * their hactld would send. A second hactl on another host joins each drain and return, as `job follow` does. Their
 * progress lines, results and exit statuses are compared with the simulated world.
 *
 *   test_client [FIRST_SEED [SEEDS]]     with a seed, only seeds are run; a single one is traced
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/call/cli_follow.h"
#include "agent/cli/cli_view.h"
#include "agent/core/entry/ha_dry_run.h"
#include "agent/core/model/ha_rules.h"
#include "agent/sim/script/sim_verbs.h"
#include "agent/sim/seed/sim_seed.h"
#include "agent/sim/sim_client.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_frame.h"

#include <stdio.h>
#include <stdlib.h>

#define VIEW_MS 250
#define LAG_MS 15000 /* a view can be so much behind the world: a host is lost after its reports have become stale */
#define JOIN_MS 2000
#define START_MS 1000  /* a VM that runs before this has not arrived from anywhere */
#define AFTER_MS 60000 /* the cluster is at rest, so every command has to end */

static guint64 first_seed = 1, n_seeds = 150;

/* A VM has run on a host, since it was booted or migrated there. */
typedef struct {
    guint vm, node;
    gboolean booted;
    gint64 from_ms, until_ms;
} Stay;

typedef struct {
    CliTrack *track;
    guint host; /* on which it was typed */
    guint64 request, epoch;
    gboolean accepted, joins;
    gint64 typed_ms, start_ms;
} Command;

typedef struct {
    SimClient client;
    char *name;
    GPtrArray *commands;                         /* Command*: those that have not ended */
    GArray *stays;                               /* Stay */
    guint open[SIM_VMS_MAX], boots[SIM_VMS_MAX]; /* open: 1 + the index of its present stay; 0 none */
    gint64 viewed_ms;
    GString *said; /* all that was printed */
} Admins;

static struct {
    guint lies, migrated, restarted, unknown, exits[CLI_EXIT_PARTIAL + 1];
} totals;

static void G_GNUC_PRINTF(4, 5)
    lie(const Admins *admins, const Sim *sim, const Command *command, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    g_autofree char *title = cli_track_title(command->track);
    va_end(arguments);
    print_error("%s at %.1f s, '%s'%s on %s: %s\n", admins->name, (double)sim->now_ms / 1000, title,
        command->joins ? " (joined)" : "", sim_node_name(sim, command->host), text);
    totals.lies++;
}

/* ---- the world ---- */

static void record_stays(Admins *admins, const Sim *sim)
{
    for (guint vm = 0; vm < sim->n_vms; vm++) {
        Stay *stay = admins->open[vm] ? &g_array_index(admins->stays, Stay, admins->open[vm] - 1) : NULL;
        guint node = sim_host_where(sim, vm);
        gboolean booted = sim->vms[vm].boots != admins->boots[vm];
        if (stay ? stay->node == node && !booted : node == SIM_NOBODY)
            continue;
        if (stay)
            stay->until_ms = sim->now_ms;
        if (node != SIM_NOBODY)
            g_array_append_vals(admins->stays, &(Stay){vm, node, booted, sim->now_ms, G_MAXINT64}, 1);
        admins->open[vm] = node == SIM_NOBODY ? 0 : admins->stays->len;
        admins->boots[vm] = sim->vms[vm].boots;
    }
}

/* Has @vm reached @node in this way, and been there after @since_ms? */
static gboolean has_arrived(const Admins *admins, guint vm, guint node, gboolean booted, gint64 since_ms)
{
    for (guint i = 0; i < admins->stays->len; i++) {
        const Stay *stay = &g_array_index(admins->stays, Stay, i);
        if (stay->vm == vm && stay->node == node && stay->booted == booted && stay->from_ms > START_MS &&
            stay->until_ms > since_ms)
            return TRUE;
    }
    return FALSE;
}

/* @vm: SIM_NOBODY for any. Returns: a stay on @node that has lasted beyond @since_ms; NULL if there is none. */
static const Stay *stay_on(const Admins *admins, guint vm, guint node, gint64 since_ms)
{
    for (guint i = 0; i < admins->stays->len; i++) {
        const Stay *stay = &g_array_index(admins->stays, Stay, i);
        if ((vm == SIM_NOBODY || stay->vm == vm) && stay->node == node && stay->until_ms > since_ms)
            return stay;
    }
    return NULL;
}

/* ---- what hactl says ---- */

static void check_news(Admins *admins, const Sim *sim, const Command *command, const char *text)
{
    g_string_append_printf(admins->said, "%s\n", text);
    if (sim->verbose)
        printf("%.1f hactl on %s: %s\n", (double)sim->now_ms / 1000, sim_node_name(sim, command->host), text);
    for (guint i = 0; i < command->track->moves->len; i++) {
        const CliTrackMove *move = command->track->moves->pdata[i];
        if (!g_str_has_prefix(text, move->vm))
            continue;
        const char *rest = text + strlen(move->vm);
        gboolean migrated = g_str_has_prefix(rest, " migrated to "),
                 restarted = g_str_has_prefix(rest, " restarted on ");
        totals.migrated += migrated;
        totals.restarted += restarted;
        totals.unknown += g_str_has_prefix(rest, " now runs on ");
        if ((migrated || restarted) && !has_arrived(admins, sim_find_vm(sim, move->vm), sim_find_node(sim, move->to),
                                           restarted, command->typed_ms - LAG_MS))
            lie(admins, sim, command, "\"%s\" has not happened", text);
    }
}

static void check_drain(const Admins *admins, const Sim *sim, const Command *command, CliExit exit, const char *result)
{
    guint node = sim_find_node(sim, command->track->subject);
    const SimNode *host = &sim->nodes[node];
    const Stay *left = stay_on(admins, SIM_NOBODY, node, sim->now_ms);
    if ((exit == CLI_EXIT_DONE || strstr(result, "is empty")) && left)
        lie(admins, sim, command, "exit status %d, and %s is still there: %s", exit, sim->vms[left->vm].name, result);
    if ((strstr(result, "and in standby") || strstr(result, "and is in standby")) && !host->standby)
        lie(admins, sim, command, "the host is not in standby: %s", result);
    if (exit == CLI_EXIT_PARTIAL && !stay_on(admins, SIM_NOBODY, node, sim->now_ms - LAG_MS) && host->powered)
        lie(admins, sim, command, "the host is empty: %s", result);
    if (exit == CLI_EXIT_FAILED && command->track->state != CLI_TRACK_CANCELLED && host->wish)
        lie(admins, sim, command, "the drain goes on: %s", result);
}

/* Every VM of a return, a migration or a round of balancing that succeeds is where it was to go. */
static void check_goals(const Admins *admins, const Sim *sim, const Command *command, const char *result)
{
    const CliTrack *track = command->track;
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        const char *goal = track->kind == CLI_TRACK_RETURN ? track->subject : track->target ? track->target : move->to;
        guint vm = sim_find_vm(sim, move->vm), node = goal ? sim_find_node(sim, goal) : SIM_NOBODY;
        gboolean reached = track->kind == CLI_TRACK_RETURN
                               ? move->state == CLI_MOVE_GONE || stay_on(admins, vm, node, command->typed_ms)
                               : has_arrived(admins, vm, node, move->mode == HA_MOVE_RESTART, command->typed_ms);
        if (!reached)
            lie(admins, sim, command, "exit status 0, and %s has not moved as asked: %s", move->vm, result);
    }
}

/* A location constraint prefers another host, by more than the VM's stickiness. */
static gboolean is_drawn_away(const Sim *sim, const Stay *stay)
{
    const SimVm *vm = &sim->vms[stay->vm];
    for (guint node = 0; node < sim->n_nodes; node++)
        if (vm->life.locations[node] >
            vm->life.locations[stay->node] + (gint)ha_rules_group_stickiness(vm->group->policy))
            return TRUE;
    return FALSE;
}

static void check_failed_migration(const Admins *admins, const Sim *sim, const Command *command, const char *result)
{
    const CliTrack *track = command->track;
    const CliTrackMove *move = track->moves->pdata[0];
    guint open = admins->open[sim_find_vm(sim, move->vm)];
    const Stay *stay = open ? &g_array_index(admins->stays, Stay, open - 1) : NULL;
    if (stay && move->moves_on && is_drawn_away(sim, stay))
        return;
    if (stay && !stay->booted && stay->from_ms > command->typed_ms &&
        g_strcmp0(sim_node_name(sim, stay->node), track->target ? track->target : move->to) == 0)
        lie(admins, sim, command, "the VM has migrated: %s", result);
}

static void check_end(Admins *admins, const Sim *sim, const Command *command)
{
    const CliTrack *track = command->track;
    g_autoptr(GError) error = NULL;
    g_autoptr(GString) result = g_string_new(NULL);
    CliExit exit = cli_follow_conclude(track, &error);
    cli_track_show(&(CliStyle){0}, track, result);
    g_string_append_printf(result, "%s\nexit %d\n", error ? error->message : "", exit);
    g_string_append(admins->said, result->str);
    if (sim->verbose)
        fputs(result->str, stdout);
    assert_in_range(exit, CLI_EXIT_DONE, CLI_EXIT_PARTIAL);
    assert_int_equal(error != NULL, exit != CLI_EXIT_DONE);
    totals.exits[exit]++;
    if (track->kind == CLI_TRACK_DRAIN)
        check_drain(admins, sim, command, exit, result->str);
    else if (exit == CLI_EXIT_DONE)
        check_goals(admins, sim, command, result->str);
    else if (track->kind == CLI_TRACK_MIGRATE)
        check_failed_migration(admins, sim, command, result->str);
}

/* ---- hactl ---- */

static WireResult *decode(GBytes *frame)
{
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    g_autoptr(GError) error = NULL;
    WireResult *result = wire_result_decode(data + WIRE_FRAME_HEADER_BYTES, len - WIRE_FRAME_HEADER_BYTES, &error);
    if (!result)
        fail_msg("%s", error->message);
    g_bytes_unref(frame);
    return result;
}

/* Returns: NULL while that hactld does not answer. */
static WireResult *view_of(const Sim *sim, guint node)
{
    const HaCore *core = sim_daemon_hangs(sim, node) ? NULL : sim_daemon_core(sim, node);
    return core ? decode(wire_view_build(core, NULL, sim_clock_unix_s(sim, node), sim_clock_mono_ms(sim, node), TRUE))
                : NULL;
}

static void command_free(gpointer data)
{
    Command *command = data;
    cli_track_free(command->track);
    g_free(command);
}

static Command *add_command(Admins *admins, const Sim *sim, guint host, CliTrack *track)
{
    Command *command = g_new0(Command, 1);
    *command = (Command){.track = track, .host = host, .typed_ms = sim->now_ms};
    g_ptr_array_add(admins->commands, command);
    return command;
}

/* Returns: FALSE if no command follows such a request, or if it would refuse the names in it. */
static gboolean kind_of(const HaRequest *request, const Hactl__View *view, CliTrackKind *ret_kind)
{
    if (request->kind == HA_REQUEST_BALANCE || request->kind == HA_REQUEST_EVEN_MEMORY)
        *ret_kind = CLI_TRACK_BALANCE;
    else if (request->kind == HA_REQUEST_MIGRATE && cli_view_vm(view, request->vm))
        *ret_kind = CLI_TRACK_MIGRATE;
    else if (request->kind == HA_REQUEST_DRAIN)
        *ret_kind = CLI_TRACK_DRAIN;
    else if (request->kind == HA_REQUEST_UNDRAIN)
        *ret_kind = request->returning ? CLI_TRACK_RETURN : CLI_TRACK_UNDRAIN;
    else
        return FALSE;
    return !(request->nodes && request->nodes->len) && (!request->node || cli_view_node(view, request->node));
}

static void on_asked(SimClient *client, Sim *sim, guint node, const HaRequest *request)
{
    Admins *admins = (Admins *)client;
    g_autoptr(WireResult) before = view_of(sim, node);
    CliTrackKind kind;
    if (!before || !cli_view_sound(before->view) || !kind_of(request, before->view, &kind))
        return;
    g_autoptr(HaPlan) plan = ha_dry_run_plan(sim_daemon_core(sim, node), request);
    g_autoptr(WireResult) shown = decode(wire_plan_build(plan));
    gboolean of_vms = kind == CLI_TRACK_MIGRATE || kind == CLI_TRACK_BALANCE;
    if (of_vms && (plan->n_blocked || !plan->moves->len))
        return;
    const char *subject = kind == CLI_TRACK_MIGRATE ? request->vm : of_vms ? "cluster" : request->node;
    CliTrack *track = cli_track_new(kind, subject, of_vms ? request->node : NULL, shown->plan, sim->now_ms);
    if (kind != CLI_TRACK_MIGRATE)
        cli_track_before(track, before->view);
    add_command(admins, sim, node, track)->request = request->id;
}

static void on_answered(SimClient *client, Sim *sim, guint node, const WireAnswer *answer)
{
    Admins *admins = (Admins *)client;
    for (guint i = admins->commands->len; i-- > 0;) {
        Command *command = admins->commands->pdata[i];
        const CliTrack *track = command->track;
        if (command->request != answer->request_id || command->host != node || command->accepted)
            continue;
        if (answer->answer != HA_ANSWER_OK) {
            g_ptr_array_remove_index(admins->commands, i);
            continue;
        }
        command->accepted = TRUE;
        command->epoch = sim->epoch;
        if (track->kind != CLI_TRACK_DRAIN && track->kind != CLI_TRACK_RETURN)
            continue;
        Command *joined = add_command(admins, sim, (node + 1) % sim->n_nodes,
            cli_track_new(track->kind, track->subject, NULL, NULL, sim->now_ms + JOIN_MS));
        joined->accepted = joined->joins = TRUE;
        joined->start_ms = sim->now_ms + JOIN_MS;
    }
}

/* Returns: FALSE if there is no such job. */
static gboolean join(Command *command, const Hactl__View *view)
{
    CliTrack *track = command->track;
    HaDrainState state = (HaDrainState)cli_view_node(view, track->subject)->drain;
    cli_track_before(track, view);
    track->seen = TRUE;
    track->evacuation = cli_view_node(view, track->subject)->evacuating;
    return state != HA_DRAIN_NONE && (state == HA_DRAIN_RETURNING) == (track->kind == CLI_TRACK_RETURN);
}

/* Returns: FALSE when the command is over. */
static gboolean follow(Admins *admins, Sim *sim, Command *command)
{
    CliTrack *track = command->track;
    if (!sim->nodes[command->host].powered)
        return FALSE;
    g_autoptr(WireResult) result =
        command->accepted && sim->now_ms >= command->start_ms ? view_of(sim, command->host) : NULL;
    if (!result)
        return TRUE;
    const HaConfig *config = ha_core_view(sim_daemon_core(sim, command->host))->config;
    if (!track->updated_ms && (!cli_view_sound(result->view) || config->epoch < command->epoch))
        return TRUE; /* hactld passes the answer on when it has the configuration that the leader had */
    if (command->joins && !track->updated_ms && !join(command, result->view))
        return FALSE;
    cli_track_update(track, result->view, sim->now_ms);
    for (guint i = 0; i < track->news->len; i++)
        check_news(admins, sim, command, ((const CliNews *)track->news->pdata[i])->text);
    g_ptr_array_set_size(track->news, 0);
    if (track->state != CLI_TRACK_RUNNING)
        check_end(admins, sim, command);
    return track->state == CLI_TRACK_RUNNING;
}

static void on_stepped(SimClient *client, Sim *sim)
{
    Admins *admins = (Admins *)client;
    record_stays(admins, sim);
    if (sim->now_ms - admins->viewed_ms < VIEW_MS)
        return;
    admins->viewed_ms = sim->now_ms;
    for (guint i = admins->commands->len; i-- > 0;)
        if (!follow(admins, sim, admins->commands->pdata[i]))
            g_ptr_array_remove_index(admins->commands, i);
}

/* ---- runs ---- */

/* @name: (transfer full). */
static Admins *admins_new(char *name)
{
    Admins *admins = g_new0(Admins, 1);
    admins->client = (SimClient){on_asked, on_answered, on_stepped};
    admins->name = name;
    admins->commands = g_ptr_array_new_with_free_func(command_free);
    admins->stays = g_array_new(FALSE, FALSE, sizeof(Stay));
    admins->said = g_string_new(NULL);
    return admins;
}

static void admins_free(Admins *admins)
{
    g_free(admins->name);
    g_ptr_array_unref(admins->commands);
    g_array_unref(admins->stays);
    g_string_free(admins->said, TRUE);
    g_free(admins);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Admins, admins_free)

/* A command may go on waiting only while the cluster still has the request. */
static void finish(Admins *admins, Sim *sim)
{
    sim_run_until(sim, sim->now_ms + (admins->commands->len ? AFTER_MS : 0));
    for (guint i = 0; !sim->failed && i < admins->commands->len; i++) {
        const Command *command = admins->commands->pdata[i];
        const CliTrack *track = command->track;
        if (track->updated_ms > sim->now_ms - LAG_MS &&
            (track->drain == HA_DRAIN_NONE || track->drain == HA_DRAIN_DONE))
            lie(admins, sim, command, "it never ends");
    }
}

static void play(Admins *admins, const char *script)
{
    g_auto(GStrv) lines = g_strsplit(script, "\n", -1);
    SimVerbs verbs = {0};
    for (char **line = lines; *line && !g_str_equal(*line, "----") && !(verbs.sim && verbs.sim->failed); line++) {
        g_autofree char *why = NULL;
        if (*g_strstrip(*line) && **line != '#' && !sim_verbs_do(&verbs, *line, &why))
            fail_msg("%s: %s", admins->name, why);
        if (verbs.sim)
            verbs.sim->client = &admins->client;
    }
    g_autoptr(Sim) sim = verbs.sim;
    g_assert(sim);
    finish(admins, sim);
}

static void scenarios_are_followed_truthfully(void **state)
{
    g_autoptr(GDir) dir = g_dir_open(HA_SOURCE_DIR "/tests/scenarios", 0, NULL);
    memset(&totals, 0, sizeof totals);
    for (const char *name; (name = g_dir_read_name(dir));) {
        g_autofree char *path = g_build_filename(HA_SOURCE_DIR, "tests/scenarios", name, NULL), *script = NULL;
        g_autoptr(Admins) admins = admins_new(g_strdup(name));
        assert_true(g_file_get_contents(path, &script, NULL, NULL));
        play(admins, script);
    }
    assert_int_equal(totals.lies, 0);
    assert_true(totals.migrated && totals.restarted && totals.exits[CLI_EXIT_FAILED] && totals.exits[CLI_EXIT_PARTIAL]);
}

static void seeds_are_followed_truthfully(void **state)
{
    memset(&totals, 0, sizeof totals);
    for (guint64 seed = first_seed; seed < first_seed + n_seeds; seed++) {
        g_autoptr(Admins) admins = admins_new(g_strdup_printf("seed %" G_GUINT64_FORMAT, seed));
        SimSeedOptions options = {.hosts = 3 + (guint)(seed % 2), .uncounted = TRUE, .verbose = n_seeds == 1};
        options.life = seed / 2 % 2;
        options.no_movers = !options.life && seed % 5 == 0;
        options.client = &admins->client;
        g_autoptr(Sim) sim = sim_seed_run(seed, &options);
        finish(admins, sim);
    }
    print_message("%u migrated, %u restarted, %u unknown; exit status 0: %u, 1: %u, 3: %u\n", totals.migrated,
        totals.restarted, totals.unknown, totals.exits[0], totals.exits[1], totals.exits[3]);
    assert_int_equal(totals.lies, 0);
    assert_true(totals.unknown * 10 <= totals.migrated); /* saying nothing certain would be true too */
}

#define ONE_BIG_VM "nodes 3\nmemory node1 1024\nvm big node3 8192\nstart\n"
#define UNEVEN "nodes 3\nvm a node1 4096\nvm b node1 4096\nvm c node1 4096\nstart\n"

static void each_end_is_called_by_its_name(void **state)
{
    static const struct {
        const char *script, *said, *not_said;
    } rows[] = {
        {ONE_BIG_VM "drain node3\nsettle", "node3 is empty and in standby", "exit 1"},
        {ONE_BIG_VM "drain node3\nawait big copying\nwait 3\nundrain node3\nsettle", "canceled by root", "migrated to"},
        {ONE_BIG_VM "drain node3\nawait big copying\nwait 3\nundrain node3 return\nsettle", "exit 1", "is empty"},
        {ONE_BIG_VM "drain node3\nawait big copying\npower off node3\nsettle", "big restarted on node2", "migrated to"},
        {ONE_BIG_VM "migrate big node2\nawait big copying\npower off node3\nsettle", "exit 1", "exit 0"},
        {ONE_BIG_VM "migrate big node2\nawait big copying\ndrain node2\nsettle", "big is on its way to node2",
            "exit 3"},
        {UNEVEN "balance memory\nsettle", "balance: done", "exit 3"},
        {UNEVEN "hook a refuses\nhook b refuses\nhook c refuses\nbalance memory\nwait 30", "exit 3", "exit 0"},
    };
    memset(&totals, 0, sizeof totals);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Admins) admins = admins_new(g_strdup_printf("row %u", i));
        play(admins, rows[i].script);
        if (!strstr(admins->said->str, rows[i].said) || strstr(admins->said->str, rows[i].not_said))
            fail_msg("%s\nprinted:\n%s", rows[i].script, admins->said->str);
    }
    assert_int_equal(totals.lies, 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_end_is_called_by_its_name),
        cmocka_unit_test(scenarios_are_followed_truthfully),
        cmocka_unit_test(seeds_are_followed_truthfully),
    };
    if (argc > 1) {
        first_seed = g_ascii_strtoull(argv[1], NULL, 10);
        n_seeds = argc > 2 ? g_ascii_strtoull(argv[2], NULL, 10) : 1;
        cmocka_set_test_filter("seeds_*");
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
