/* SPDX-License-Identifier: GPL-2.0-or-later */
/* rule list, add, set, enable, disable, remove: the named placement rules. The leader checks, writes and answers. */
#include "agent/commands/cmd.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_list.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/commands/support/cli_rule_wait.h"
#include "agent/commands/support/cli_rule_words.h"
#include "agent/wire/wire_manifest.h"

typedef enum { EDIT_ADD, EDIT_SET, EDIT_ENABLE, EDIT_DISABLE, EDIT_REMOVE } Edit;

static CliExit cmd_rule_list(CliRun *run, GError **error)
{
    static const CliList list = {"rules", cli_rule_json_all, cli_rule_show_list};
    g_autoptr(WireResult) result = cli_client_view("rule list", error);

    if (!result)
        return CLI_EXIT_FAILED;
    if (result->view->pacemaker && !result->view->lists_rules) {
        cli_client_set_mismatch("rule list", error);
        return CLI_EXIT_FAILED;
    }
    cli_list_print(run, &list, result->view);
    return CLI_EXIT_DONE;
}

/* ---- changes ---- */

static gboolean has_group(const Hactl__View *view, const char *name)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (g_str_equal(view->groups[i]->name, name))
            return TRUE;
    return FALSE;
}

/* Returns: (transfer full) the rule as it is now, or an empty one to add. */
static HaPlacement *rule_to_edit(const Hactl__View *view, const char *name, Edit edit, GError **error)
{
    const Hactl__ViewRule *known = cli_rule_find(view, name);
    const char *group = name + (*name == '@');

    if (edit == EDIT_ADD && ha_name_check(name))
        return ha_placement_new(name, HA_PLACEMENT_KINDS);
    if (known)
        return cli_rule_read(known);
    if (edit == EDIT_ADD)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE,
            "invalid rule name; the name comes first, starts with a letter and contains only letters, digits, \"_\", "
            "\".\" and \"-\"");
    else if (has_group(view, group))
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "no such rule; a group's own rules are settings, which 'hactl group set %s KEY=VALUE' changes", group);
    else
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "no such rule; run 'hactl rule list' to see the rules");
    return NULL;
}

/* This host's hactld makes the leader's checks. Returns: (transfer full) a result with an answer. */
static WireResult *preview(Hactl__Request *request, const char *title, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;

    call.kind = HACTL__CALL_KIND__CALL_PLAN;
    call.request = request;
    g_autoptr(WireResult) result = cli_client_call(&call, title, CLI_CALL_TIMEOUT_MS, error);
    if (result && !result->answer)
        cli_client_set_mismatch(title, error);
    return result && result->answer ? g_steal_pointer(&result) : NULL;
}

static void print_json(const CliRun *run, const char *text)
{
    g_autoptr(JsonBuilder) json = json_builder_new();

    json_builder_begin_object(json);
    cli_json_text(json, "verb", run->verb->name);
    cli_json_text(json, "rule", run->options.args[0]);
    cli_json_bool(json, "dry_run", run->options.dry_run);
    cli_json_text(json, "text", text);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

/* @answer: the leader's, whose further lines are the migrations. Returns: (transfer full). */
static char *would_do(
    const Hactl__View *view, const Hactl__Request *request, const HaPlacement *rule, const char *answer)
{
    const Hactl__ViewRule *known = cli_rule_find(view, rule->name);
    g_autoptr(HaPlacement) old = known ? cli_rule_read(known) : NULL;
    g_autofree char *text = ha_placement_text(rule);
    const char *moves = answer ? strchr(answer, '\n') : NULL;

    if (request->kind == HA_REQUEST_RULE_REMOVE)
        return g_strdup_printf("rule %s would be removed", rule->name);
    if (old && ha_placement_equal(old, rule))
        return g_strdup_printf("rule %s is unchanged", rule->name);
    return g_strdup_printf(
        "rule %s would be %s (%s)%s", rule->name, old ? "changed" : "added", text, moves ? moves : "");
}

static CliExit send_request(const CliRun *run, const Hactl__View *view, Hactl__Request *request,
    const HaPlacement *rule, const char *title, GError **error)
{
    const CliOptions *options = &run->options;
    g_autoptr(WireResult) planned = options->dry_run ? preview(request, title, error) : NULL;
    g_autofree char *text = planned ? would_do(view, request, rule, planned->answer->text) : NULL;

    if (!options->dry_run)
        text = cli_client_ask(request, NULL, title, error);
    if (!text)
        return CLI_EXIT_FAILED;
    if (!options->json)
        printf("%s\n%s", text, planned ? "nothing was written\n" : "");
    fflush(stdout);
    if (planned && planned->answer->warning)
        cli_error_warn(title, planned->answer->warning);
    gboolean migrates = !planned && request->migrates && options->wait && rule->enabled &&
                        rule->strength == HA_RULE_HARD && rule->kind != HA_PLACEMENT_PREFER;
    CliExit status = migrates ? cli_rule_wait(run, rule, title, error) : CLI_EXIT_DONE;
    if (status == CLI_EXIT_DONE && options->json)
        print_json(run, text);
    else if (status == CLI_EXIT_DONE && migrates)
        printf("rule %s holds\n", rule->name);
    return status;
}

static CliExit change(const CliRun *run, Edit edit, GError **error)
{
    g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, run->options.args[0]);
    g_autoptr(WireResult) result = cli_client_view(title, error);

    if (!result || !cli_rule_supported(result->view, title, error))
        return CLI_EXIT_FAILED;
    g_autoptr(HaPlacement) rule = rule_to_edit(result->view, run->options.args[0], edit, error);
    if (!rule || (edit <= EDIT_SET && !cli_rule_words_apply(rule, &run->options, error))) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_USAGE;
    }
    if (edit == EDIT_ENABLE || edit == EDIT_DISABLE)
        rule->enabled = edit == EDIT_ENABLE;
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = edit == EDIT_REMOVE ? HA_REQUEST_RULE_REMOVE : HA_REQUEST_RULE_SET;
    request.placement = wire_record_put(arena, &wire_placement, rule);
    request.has_creating = request.creating = edit == EDIT_ADD;
    request.has_migrates = request.migrates = run->options.migrate;
    request.has_strict = request.strict = run->options.strict;
    return send_request(run, result->view, &request, rule, title, error);
}

static CliExit cmd_rule_add(CliRun *run, GError **error)
{
    return change(run, EDIT_ADD, error);
}

static CliExit cmd_rule_set(CliRun *run, GError **error)
{
    return change(run, EDIT_SET, error);
}

static CliExit cmd_rule_enable(CliRun *run, GError **error)
{
    return change(run, EDIT_ENABLE, error);
}

static CliExit cmd_rule_disable(CliRun *run, GError **error)
{
    return change(run, EDIT_DISABLE, error);
}

static CliExit cmd_rule_remove(CliRun *run, GError **error)
{
    return change(run, EDIT_REMOVE, error);
}

// clang-format off
#define RULE_COMMON CLI_DRY_RUN("Check the change and show its effect; change nothing"), CLI_JSON
#define RULE_MIGRATE \
    {"migrate", CLI_VALUE_FLAG, CLI_AT(migrate), NULL, "Live-migrate running VMs that violate a hard rule"}, \
    CLI_WAIT, CLI_TIMEOUT("Stop waiting for the migrations after this time (default: 1h)"), CLI_STRICT
// clang-format on

static const CliOption edit_options[] = {
    {"apart", CLI_VALUE_FLAG, CLI_AT(apart), NULL, "Anti-affinity: run the VMs on different hosts"},
    {"together", CLI_VALUE_FLAG, CLI_AT(together), NULL, "Affinity: run the VMs on the same host"},
    {"only-on", CLI_VALUE_TEXT, CLI_AT(only_on), "HOSTS", "Run the VMs only on these hosts"},
    {"not-on", CLI_VALUE_TEXT, CLI_AT(not_on), "HOSTS", "Keep the VMs off these hosts"},
    {"prefer", CLI_VALUE_TEXT, CLI_AT(prefer), "HOSTS", "Prefer these hosts"},
    {"by", CLI_VALUE_TEXT, CLI_AT(apart_by), "host|site", "With --apart: different hosts (default) or sites"},
    {"hard", CLI_VALUE_FLAG, CLI_AT(hard), NULL, "Make the rule a requirement"},
    {"soft", CLI_VALUE_FLAG, CLI_AT(soft), NULL, "Make the rule a preference (default)"},
    RULE_MIGRATE,
    RULE_COMMON,
    {0},
};
static const CliOption plain_options[] = {RULE_COMMON, {0}};

const CliVerb cmd_verb_rule_list = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule list",
    .arguments = "",
    .summary = "List the placement rules, and whether each holds now",
    .about = "A rule named @GROUP is that group's affinity, only_on or prefer setting.",
    .options = (const CliOption[]){CLI_NO_HEADINGS, CLI_JSON, {0}},
    .examples = "hactl rule list\n",
    .run = cmd_rule_list,
};

const CliVerb cmd_verb_rule_add = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule add",
    .arguments = "RULE VM|@GROUP...",
    .args_min = 2,
    .args_max = G_MAXUINT,
    .summary = "Add a placement rule for VMs or groups",
    .about = "A VM can be in any number of rules. @GROUP stands for all VMs of a group, also for later ones. --apart "
             "separates each VM or group that you name from the others; a single group's VMs are separated from each "
             "other. HOSTS are separated by commas, and site:NAME stands for all hosts of a site.\n"
             "A rule is refused if it contradicts other rules. A hard rule that running VMs violate needs --migrate, "
             "and --dry-run shows those migrations. " HACTL_DOC_DIR "/groups.md explains soft and hard rules.",
    .options = edit_options,
    .examples = "hactl rule add dbs --apart db1 db2 --hard\n"
                "hactl rule add shop --together app1 db1\n"
                "hactl rule add pairs --apart @primaries @replicas\n"
                "hactl rule add no-gpu --not-on node4 @web --hard --migrate\n",
    .run = cmd_rule_add,
};

const CliVerb cmd_verb_rule_set = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule set",
    .arguments = "RULE [VM|@GROUP...]",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Change a placement rule",
    .about = "VMs, groups and hosts that you name replace those of the rule. What you leave out stays as it is.",
    .options = edit_options,
    .examples = "hactl rule set dbs db1 db2 db3\n"
                "hactl rule set shop --hard --migrate\n",
    .run = cmd_rule_set,
};

const CliVerb cmd_verb_rule_enable = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule enable",
    .arguments = "RULE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Put a disabled placement rule back into effect",
    .options = (const CliOption[]){RULE_MIGRATE, RULE_COMMON, {0}},
    .examples = "hactl rule enable dbs --migrate\n",
    .run = cmd_rule_enable,
};

const CliVerb cmd_verb_rule_disable = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule disable",
    .arguments = "RULE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Turn a placement rule off, but keep it",
    .options = plain_options,
    .examples = "hactl rule disable dbs\n",
    .run = cmd_rule_disable,
};

const CliVerb cmd_verb_rule_remove = {
    .subject = CLI_SUBJECT_GROUPS,
    .name = "rule remove",
    .arguments = "RULE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Remove a placement rule",
    .options = plain_options,
    .examples = "hactl rule remove dbs\n",
    .run = cmd_rule_remove,
};
