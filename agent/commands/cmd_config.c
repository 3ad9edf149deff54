/* SPDX-License-Identifier: GPL-2.0-or-later */
/* config list, get, set, unset: the cluster's settings (ha_setting.h). */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/settings/ha_setting.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"
#include "agent/io/host/io_zone.h"

#include <stdio.h>
#include <string.h>

static gboolean has_settings(const Hactl__View *view, const char *title, GError **error)
{
    const Hactl__Answer no_pacemaker = {.answer = HA_ANSWER_NO_PACEMAKER};
    if (!view->pacemaker)
        return cli_error_check_answer(&no_pacemaker, title, error);
    if (!view->lists_settings)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the hactld that is running on this host is too old for this command; run 'systemctl restart hactld'",
            title);
    return view->lists_settings;
}

/* Returns: (transfer full) a result whose view has the settings. */
static WireResult *fetch_view(const CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    return result && has_settings(result->view, run->verb->name, error) ? g_steal_pointer(&result) : NULL;
}

static char *find_name(const CliRun *run, const char *typed, const HaConfig *strays, GError **error)
{
    g_autofree char *why = NULL;
    char *name = ha_setting_name(typed, strays, &why);
    if (!name)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s", run->verb->name, why);
    return name;
}

/* ---- list and get ---- */

/* @problems: HaOptionProblem*. */
static void add_json(JsonBuilder *json, const HaConfig *config, const GPtrArray *problems, const char *name)
{
    const HaOptionProblem *problem = ha_sorted_find(problems, name);
    HaOptionHelp help = ha_setting_help(name);
    json_builder_begin_object(json);
    cli_json_text(json, "name", name);
    cli_json_text(json, "value", ha_config_find_setting(config->properties, name));
    cli_json_text(json, "default", help.unset);
    cli_json_text(json, "meaning", help.meaning);
    cli_json_text(json, "allowed", help.form);
    cli_json_text(json, "problem", problem ? problem->text : NULL);
    json_builder_end_object(json);
}

/* @names: char*. */
static void print_json(const HaConfig *config, const GPtrArray *names)
{
    g_autoptr(GPtrArray) problems = ha_option_problems(config);
    g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
    json_builder_begin_array(json_builder_set_member_name(json, "settings"));
    for (guint i = 0; i < names->len; i++)
        add_json(json, config, problems, names->pdata[i]);
    cli_json_print(json_builder_end_object(json_builder_end_array(json)), TRUE);
}

static void print_table(const CliRun *run, const HaConfig *config, const GPtrArray *names)
{
    g_autoptr(GPtrArray) problems = ha_option_problems(config);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "NAME", CLI_COLUMN_LEFT);
    cli_table_column(table, "DEFAULT", CLI_COLUMN_LEFT);
    cli_table_column(table, "SET TO", CLI_COLUMN_LEFT);
    for (guint i = 0; i < names->len; i++) {
        const char *name = names->pdata[i];
        const HaOptionProblem *problem = ha_sorted_find(problems, name);
        HaOptionHelp help = ha_setting_help(name);
        g_autofree char *warning = problem ? g_strdup_printf("%s; %s", problem->text, problem->fix) : NULL;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, name);
        cli_table_cell(table, CLI_PLAIN, help.unset);
        cli_table_cell(table, problem ? CLI_WARN : CLI_PLAIN, ha_config_find_setting(config->properties, name));
        if (!run->options.no_headings)
            cli_table_remark(table, warning ? warning : help.meaning);
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_table_append(table, out, 0);
    fputs(out->str, stdout);
}

static CliExit cmd_config_list(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = fetch_view(run, error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(HaConfig) config = cli_view_settings(result->view);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (HaOption option = 0; option < HA_OPTIONS; option++)
        g_ptr_array_add(names, g_strdup(ha_option_name(option)));
    for (gsize i = 0; i < result->view->n_settings; i++)
        if (ha_option_find(result->view->settings[i]->name) == HA_OPTIONS)
            g_ptr_array_add(names, g_strdup(result->view->settings[i]->name));
    ha_strings_sort(names);
    if (run->options.json)
        print_json(config, names);
    else
        print_table(run, config, names);
    return CLI_EXIT_DONE;
}

static void print_value(const CliRun *run, const HaConfig *config, const char *name)
{
    g_autoptr(GPtrArray) problems = ha_option_problems(config);
    const HaOptionProblem *problem = ha_sorted_find(problems, name);
    const char *value = ha_config_find_setting(config->properties, name), *unset = ha_setting_help(name).unset;
    g_autofree char *shown = cli_format_clean(value ? value : unset ? unset : "");
    g_autofree char *warning = problem ? g_strdup_printf("%s; %s", problem->text, problem->fix) : NULL;
    printf("%s\n", shown);
    if (warning)
        cli_error_warn(run->verb->name, warning);
}

static CliExit cmd_config_get(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = fetch_view(run, error);
    g_autoptr(HaConfig) config = result ? cli_view_settings(result->view) : NULL;
    g_autofree char *name = config ? find_name(run, run->options.args[0], config, error) : NULL;
    if (!name)
        return CLI_EXIT_FAILED;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    g_ptr_array_add(names, name);
    if (run->options.json)
        print_json(config, names);
    else
        print_value(run, config, name);
    return CLI_EXIT_DONE;
}

/* ---- set and unset ---- */

/* An older leader would never answer. crm_attribute works with every version. */
static gboolean leader_knows(const Hactl__View *view, const Hactl__Request *request, const char *title, GError **error)
{
    const char *leader = cli_view_old_leader(view);
    if (!leader)
        return TRUE;
    g_autofree char *name = ha_typed_path(request->setting);
    g_autofree char *value = request->value ? ha_typed_path(request->value) : NULL;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: hactl on the leader, %s, is too old for this command; upgrade that host first, or run: crm_attribute "
        "--name %s %s%s",
        title, leader, name, value ? "--update " : "--delete", value ? value : "");
    return FALSE;
}

static void print_change(const CliRun *run, const char *name, const char *before, const char *after)
{
    const char *unset = ha_setting_help(name).unset, *when = g_strcmp0(before, after) == 0 ? "already" : "now";
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
        cli_json_text(json, "name", name);
        cli_json_text(json, "value", after);
        cli_json_text(json, "previous_value", before);
        cli_json_text(json, "default", unset);
        cli_json_print(json_builder_end_object(json), TRUE);
    } else if (after) {
        printf("%s is %s %s\n", name, when, after);
    } else {
        printf("%s is %s unset%s%s\n", name, when, unset ? "; the default is " : "", unset ? unset : "");
    }
}

/* @value: NULL unsets. */
static CliExit change(const CliRun *run, const Hactl__View *view, char *name, char *value, GError **error)
{
    g_autoptr(HaConfig) config = cli_view_settings(view);
    g_autofree char *title = g_strdup_printf("%s %s", run->verb->name, name);
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = value ? HA_REQUEST_CONFIG_SET : HA_REQUEST_CONFIG_UNSET;
    request.setting = name;
    request.value = value;
    request.has_force = request.force = run->options.force;
    if (!leader_knows(view, &request, title, error) || !cli_client_request(&request, NULL, title, error))
        return CLI_EXIT_FAILED;
    print_change(run, name, ha_config_find_setting(config->properties, name), value);
    return CLI_EXIT_DONE;
}

/* The core cannot read the time zone database. */
static char *unknown_zone(const char *name, const char *value)
{
    HaWindow window = {0};
    HaOption option = ha_option_find(name);
    if ((option != HA_OPTION_UPDATE_WINDOW && option != HA_OPTION_BACKUP_WINDOW) || !ha_window_parse(value, &window) ||
        !*window.zone_name || io_zone_read(window.zone_name, g_get_real_time() / G_USEC_PER_SEC).n > 0)
        return NULL;
    return g_strdup_printf(
        "this host has no time zone named %s; run 'timedatectl list-timezones' to see the names", window.zone_name);
}

static CliExit cmd_config_set(CliRun *run, GError **error)
{
    char **args = run->options.args;
    g_auto(GStrv) pair = args[1] ? g_strdupv(args) : g_strsplit(args[0], "=", 2);
    g_autofree char *name = find_name(run, pair[0] ? pair[0] : "", NULL, error), *why = NULL;
    if (!name)
        return CLI_EXIT_USAGE;
    g_autofree char *value = pair[1] ? ha_setting_value(name, pair[1], &why) : NULL;
    if (!pair[1])
        why = g_strdup_printf("the value for %s is missing; add %s", name, ha_setting_help(name).form);
    else if (value)
        why = unknown_zone(name, value);
    if (why) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "config set: %s", why);
        return CLI_EXIT_USAGE;
    }
    g_autoptr(WireResult) result = fetch_view(run, error);
    return result ? change(run, result->view, name, value, error) : CLI_EXIT_FAILED;
}

static CliExit cmd_config_unset(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = fetch_view(run, error);
    g_autoptr(HaConfig) config = result ? cli_view_settings(result->view) : NULL;
    g_autofree char *name = config ? find_name(run, run->options.args[0], config, error) : NULL;
    return name ? change(run, result->view, name, NULL, error) : CLI_EXIT_FAILED;
}

static const CliOption change_options[] = {
    {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept a change that can stop VMs or let them run twice"},
    CLI_JSON,
    {0},
};

const CliVerb cmd_verb_config_list = {
    .subject = CLI_SUBJECT_FILE,
    .name = "config list",
    .arguments = "",
    .summary = "List the cluster's settings with their defaults and meanings",
    .about = "The settings are Pacemaker cluster properties: hactl's own, and those of Pacemaker that matter for VMs. "
             "The settings of a single host are in hactl.conf(5).",
    .options =
        (const CliOption[]){
            {"no-headings", CLI_VALUE_FLAG, CLI_AT(no_headings), NULL, "Print neither headings nor meanings"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl config list\n",
    .run = cmd_config_list,
};

const CliVerb cmd_verb_config_get = {
    .subject = CLI_SUBJECT_FILE,
    .name = "config get",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .summary = "Print the value of a cluster setting",
    .about = "If the setting is not set, its default is printed, or an empty line if it has no fixed default. The "
             "prefix hactl- is optional.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl config get spare-hosts\n",
    .run = cmd_config_get,
};

const CliVerb cmd_verb_config_set = {
    .subject = CLI_SUBJECT_FILE,
    .name = "config set",
    .arguments = "NAME VALUE",
    .args_min = 1,
    .args_max = 2,
    .summary = "Change a cluster setting",
    .about = "The name and the value are checked first. The prefix hactl- is optional, letter case does not matter, "
             "and values such as yes, off and 5m are stored as true, false and 300. The change applies to all hosts at "
             "once, and an event records who made it.",
    .options = change_options,
    .examples = "hactl config set spare-hosts 2\n"
                "hactl config set alert-return 1h\n"
                "hactl config set update-window 'sat,sun 01:00-05:00'\n"
                "hactl config set networks-node3 br-guest=br-lan\n",
    .run = cmd_config_set,
};

const CliVerb cmd_verb_config_unset = {
    .subject = CLI_SUBJECT_FILE,
    .name = "config unset",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .summary = "Restore the default of a cluster setting",
    .about = "For Pacemaker's properties, this is Pacemaker's default, not the value that 'hactl init' sets. The "
             "command also removes a misspelled property that 'hactl status' reports.",
    .options = change_options,
    .examples = "hactl config unset spare-hosts\n",
    .run = cmd_config_unset,
};
