/* SPDX-License-Identifier: GPL-2.0-or-later */
/* group create, set, delete, add, remove: one request each; the leader checks, writes and answers. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_group_plan.h"
#include "agent/cli/show/cli_json.h"
#include "agent/commands/support/cli_group_start.h"
#include "agent/commands/support/cli_site.h"
#include "agent/wire/wire_manifest.h"

#include <stdio.h>

static CliExit report(const CliRun *run, const char *group, const char *done)
{
    if (!run->options.json) {
        printf("group %s: %s\n", group, done);
        return CLI_EXIT_DONE;
    }
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "verb", run->verb->name);
    cli_json_text(json, "group", group);
    cli_json_text(json, "text", done);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
    return CLI_EXIT_DONE;
}

/* --dry-run: this host's hactld makes the leader's checks. */
static CliExit preview(const CliRun *run, Hactl__Request *request, const HaGroup *wanted, const char *title, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_PLAN;
    call.request = request;
    g_autoptr(WireResult) checked = cli_client_call(&call, title, CLI_CALL_TIMEOUT_MS, error);
    if (checked && !checked->answer)
        cli_client_set_mismatch(title, error);
    g_autoptr(WireResult) now = checked && checked->answer ? cli_client_view(title, error) : NULL;
    if (!now)
        return CLI_EXIT_FAILED;
    const CliGroupPlan plan = {
        .verb = run->verb->name,
        .group = run->options.args[0],
        .view = now->view,
        .wanted = wanted,
        .vms = request->vms,
        .to = request->group_name,
        .deletes = request->kind == HA_REQUEST_GROUP_DELETE,
        .warning = checked->answer->warning,
    };
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_group_plan_json(&plan, json);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_group_plan_show(&plan, out);
    fputs(out->str, stdout);
    if (plan.warning)
        cli_error_warn(title, plan.warning);
    return CLI_EXIT_DONE;
}

/* @wanted: nullable: the group's new settings. */
static CliExit ask(const CliRun *run, Hactl__Request *request, const HaGroup *wanted, const char *done, GError **error)
{
    const char *group = run->options.args[0];
    request->has_strict = request->strict = run->options.strict;
    g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, group);
    if (run->options.dry_run)
        return preview(run, request, wanted, title, error);
    if (!cli_client_request(request, NULL, title, error))
        return CLI_EXIT_FAILED;
    return report(run, group, done);
}

static CliExit send_policy(const CliRun *run, const HaGroup *group, gboolean creating, GError **error)
{
    if (ha_group_names_sites(group)) {
        g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
        if (!result || !cli_site_supported(result->view, run->verb->name, error))
            return CLI_EXIT_FAILED;
    }
    if (!cli_group_start_supported(&group, 1, run->verb->name, error))
        return CLI_EXIT_FAILED;
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request request = HACTL__REQUEST__INIT;
    Hactl__Group message = HACTL__GROUP__INIT;
    wire_record_put_into(arena, &wire_group, group, &message);
    request.kind = HA_REQUEST_GROUP_SET;
    request.group = &message;
    request.has_creating = request.creating = creating;
    return ask(run, &request, group, creating ? "created" : "changed", error);
}

static CliExit cmd_group_create(CliRun *run, GError **error)
{
    g_autoptr(HaGroup) group = ha_group_new(run->options.args[0]);
    if (!cli_group_settings(group, run->options.args + 1, error)) {
        g_prefix_error(error, "group create %s: ", group->name);
        return CLI_EXIT_USAGE;
    }
    return send_policy(run, group, TRUE, error);
}

static CliExit cmd_group_set(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("group set", error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(HaGroup) group = cli_group_find(result->view, run->options.args[0], error);
    if (!group || !cli_group_settings(group, run->options.args + 1, error)) {
        g_prefix_error(error, "group set %s: ", run->options.args[0]);
        return CLI_EXIT_USAGE;
    }
    return send_policy(run, group, FALSE, error);
}

static CliExit cmd_group_delete(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_GROUP_DELETE;
    request.group_name = run->options.args[0];
    return ask(run, &request, NULL, "deleted", error);
}

static CliExit move_vms(const CliRun *run, const char *to, const char *from, const char *done, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_GROUP_VMS;
    request.group_name = (char *)to;
    request.from_group = (char *)from;
    request.vms = run->options.args + 1;
    request.n_vms = run->options.n_args - 1;
    return ask(run, &request, NULL, done, error);
}

static CliExit cmd_group_add(CliRun *run, GError **error)
{
    return move_vms(run, run->options.args[0], NULL, "VMs added", error);
}

static CliExit cmd_group_remove(CliRun *run, GError **error)
{
    return move_vms(run, HA_GROUP_DEFAULT, run->options.args[0], "VMs moved to group " HA_GROUP_DEFAULT, error);
}

#define GROUP_DRY_RUN CLI_DRY_RUN("Check the change and show its effect; change nothing")

#define GROUP_KEYS                                                                                                     \
    "The keys are the same as in a manifest, and " HACTL_DOC_DIR "/groups.md explains them. Lists are "                \
    "separated by commas.\n"                                                                                           \
    "  Recovery     tier=1..5 restarts=N restart_window_s=N start_s=N shutdown_s=N\n"                                  \
    "               on_shutdown=restart|stay-off\n"                                                                    \
    "               on_storage_loss=restart|wait|fence storage_loss_delay_s=N\n"                                       \
    "  Placement    affinity=none|together|apart affinity_strength=soft|hard\n"                                        \
    "               apart_by=host|site\n"                                                                              \
    "               only_on=NODE,... only_on_strength=soft|hard\n"                                                     \
    "               prefer=NODE,... prefer_site=SITE,... prefer_strength=soft|hard\n"                                  \
    "               failback=no|yes failback_delay_s=N\n"                                                              \
    "  Start order  after=GROUP,... ready=started|agent|tcp ready_port=N\n"                                            \
    "               ready_delay_s=N\n"                                                                                 \
    "  Migration    evacuation=live|live-or-restart|never|stop migration=POLICY\n"                                     \
    "               alert=evacuate|report balance=auto|suggest|never\n"                                                \
    "  Guest health health=agent,panic,tcp:PORT,http:PORT/PATH health_delay_s=N\n"                                     \
    "               health_every_s=N health_misses=N on_unhealthy=report|restart\n"                                    \
    "               health_restarts=N health_window_s=N health_dump=no|yes\n"                                          \
    "  Backups      backup_every_h=N backup_keep=N\n"                                                                  \
    "Rules are refused if they contradict each other, if the hosts cannot satisfy them, or if they would "             \
    "move running VMs at once."

const CliVerb cmd_verb_group_create = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group create",
    .arguments = "GROUP [KEY=VALUE...]",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Create a group of VMs with common rules",
    .about = "Keys that you leave out get their defaults.\n" GROUP_KEYS,
    .options =
        (const CliOption[]){
            GROUP_DRY_RUN,
            CLI_STRICT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group create db tier=1 ready=tcp ready_port=5432\n"
                "hactl group create web after=db affinity=apart affinity_strength=hard\n",
    .run = cmd_group_create,
};

const CliVerb cmd_verb_group_set = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group set",
    .arguments = "GROUP KEY=VALUE...",
    .args_min = 2,
    .args_max = G_MAXUINT,
    .summary = "Change a group's settings",
    .about = "Keys that you leave out keep their values.\n" GROUP_KEYS,
    .options =
        (const CliOption[]){
            GROUP_DRY_RUN,
            CLI_STRICT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group set web evacuation=live-or-restart\n"
                "hactl group set web only_on=node1,node2 only_on_strength=hard\n"
                "hactl group set web only_on=        # remove the rule\n",
    .run = cmd_group_set,
};

const CliVerb cmd_verb_group_delete = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group delete",
    .arguments = "GROUP",
    .args_min = 1,
    .args_max = 1,
    .summary = "Delete an empty group",
    .about = "A group that another group's 'after' names cannot be deleted.",
    .options =
        (const CliOption[]){
            GROUP_DRY_RUN,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group delete web\n",
    .run = cmd_group_delete,
};

const CliVerb cmd_verb_group_add = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group add",
    .arguments = "GROUP VM...",
    .args_min = 2,
    .args_max = G_MAXUINT,
    .summary = "Move VMs into a group",
    .about = "A VM belongs to exactly one group, so it leaves its previous one.",
    .options =
        (const CliOption[]){
            GROUP_DRY_RUN,
            CLI_STRICT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group add web web1 web2 --dry-run\n"
                "hactl group add web web1 web2\n",
    .run = cmd_group_add,
};

const CliVerb cmd_verb_group_remove = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "group remove",
    .arguments = "GROUP VM...",
    .args_min = 2,
    .args_max = G_MAXUINT,
    .summary = "Move VMs from a group back to the group 'default'",
    .options =
        (const CliOption[]){
            GROUP_DRY_RUN,
            CLI_JSON,
            {0},
        },
    .examples = "hactl group remove web web2\n",
    .run = cmd_group_remove,
};
