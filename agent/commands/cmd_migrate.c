/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/call/cli_follow.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/call/cli_plan.h"
#include "agent/core/ha_core.h"
#include "agent/cli/call/cli_snapshot_list.h"

static void set_refused(const char *title, const Hactl__PlanMove *move, GError **error)
{
    const char *remedy = NULL;
    const char *text = ha_block_text((HaBlock)move->block, &remedy);
    remedy = move->remedy ? move->remedy : remedy;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s; %s", title, move->detail ? move->detail : text,
        remedy ? remedy : "run 'hactl migrate VM --dry-run' to see the possible target hosts");
}

static CliExit already_there(CliRun *run, const Hactl__PlanMove *move)
{
    gint64 now = cli_interrupt_now_ms();
    g_autoptr(CliTrack) track = cli_track_new(CLI_TRACK_MIGRATE, move->vm, run->options.to, NULL, now);
    cli_track_end(track, CLI_TRACK_DONE, now);
    cli_plan_print_text(run, "%s is already running on %s\n", move->vm, move->from);
    if (run->options.json)
        cli_plan_print_track(track);
    return CLI_EXIT_DONE;
}

static CliExit cmd_migrate(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autofree char *title = g_strdup_printf("migrate %s", run->options.args[0]);
    if (run->options.copy_storage && !cli_snapshot_check_none(run->options.args[0], title, error))
        return CLI_EXIT_REFUSED;
    if (run->options.to_uri)
        return cmd_migrate_out(run, error);
    if (run->options.check_only)
        return cmd_migrate_check(run, error);
    request.kind = HA_REQUEST_MIGRATE;
    request.vm = run->options.args[0];
    request.node = run->options.to;
    request.policy = run->options.policy;
    request.transport = run->options.transport;
    request.has_copies = request.copies = run->options.copy_storage;
    g_autoptr(WireResult) plan =
        run->options.dry_run ? cli_client_plan(&request, title, error) : cli_plan_at_rest(&request, title, error);
    if (!plan)
        return CLI_EXIT_FAILED;
    const Hactl__PlanMove *move = plan->plan->n_moves > 0 ? plan->plan->moves[0] : NULL;
    gboolean is_there = move && move->block == HA_BLOCK_NODE_SELF;
    if (run->options.dry_run) {
        CliExit exit = cli_plan_print_dry(run, title, plan->plan);
        return is_there ? CLI_EXIT_DONE : exit;
    }
    if (is_there)
        return already_there(run, move);
    if (move && move->block != HA_BLOCK_NONE) {
        set_refused(title, move, error);
        return CLI_EXIT_REFUSED;
    }
    cli_interrupt_catch();
    if (!cli_client_request(&request, NULL, title, error))
        return CLI_EXIT_FAILED;
    if (!run->options.wait)
        return cli_plan_print_begun(run, "migrate", request.vm, plan->plan);
    g_autoptr(CliTrack) track =
        cli_track_new(CLI_TRACK_MIGRATE, request.vm, run->options.to, plan->plan, cli_interrupt_now_ms());
    return cli_follow(run, track, error);
}

const CliVerb cmd_verb_migrate = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate",
    .arguments = "VM [--to NODE]",
    .args_min = 1,
    .args_max = 1,
    .surplus = "hactl migrate {0} --to {1}",
    .summary = "Migrate a VM live to another host",
    .about = "If the guest changes its memory faster than the network can copy it, the migration policy decides "
             "what happens:\n"
             "  gentle          give up early, so that the guest is hardly affected\n"
             "  fast            throttle the guest, and allow up to 4 s of downtime\n"
             "  must-finish     throttle, allow 2 s, then use post-copy or one long pause\n"
             "  never-throttle  like must-finish, but without throttling\n"
             "With --check the exit status is 0 if the VM can migrate, 11 if there are warnings, and 5 if it "
             "cannot.\n"
             "To migrate a VM called list, show, history, stats or cancel, give --to, or put -- before its name.",
    .options =
        (const CliOption[]){
            {"to", CLI_VALUE_NAME, CLI_AT(to), "NODE", "The target host (default: the most suitable one)"},
            {"check", CLI_VALUE_FLAG, CLI_AT(check_only), NULL,
                "Only report whether the VM can migrate, how long it would take, and what prevents it"},
            CLI_DRY_RUN("Show the target and why it was chosen, and change nothing"),
            {"policy", CLI_VALUE_TEXT, CLI_AT(policy), "POLICY",
                "Use this migration policy instead of the group's: default, gentle, fast, must-finish, "
                "never-throttle, or one of your own"},
            {"transport", CLI_VALUE_TEXT, CLI_AT(transport), "TRANSPORT",
                "How memory is sent: auto, plain, xbzrle, parallel (multifd), zstd or rdma"},
            {"copy-storage", CLI_VALUE_FLAG, CLI_AT(copy_storage), NULL, "Also copy the VM's local disks"},
            {"to-uri", CLI_VALUE_TEXT, CLI_AT(to_uri), "URI",
                "Migrate the VM out of the cluster, to qemu+ssh://HOST/system or qemu+tls://HOST/system. Run it "
                "on the VM's host; --check and --dry-run are not supported"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate web1\n"
                "hactl migrate web1 --to node2\n"
                "hactl migrate web1 --to node2 --check\n"
                "hactl migrate db1 --to node2 --policy must-finish\n"
                "hactl migrate ci1 --to node2 --copy-storage\n"
                "hactl migrate web1 --to-uri qemu+ssh://other/system\n",
    .run = cmd_migrate,
};
