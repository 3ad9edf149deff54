/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_shutdown.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_power.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/requests/ha_shutdown_request.h"
#include "agent/core/util/ha_wording.h"
#include "agent/wire/wire_manifest.h"

#define SHORT_STEP_S 20

static gboolean resets_without_quorum(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        HaSbd sbd;
        if (cli_power_sbd(view->nodes[i], &sbd) && sbd.runs && !sbd.disk)
            return TRUE;
    }
    return FALSE;
}

static void look_at_hosts(CliShutdown *shutdown, const Hactl__View *view)
{
    gboolean resets = resets_without_quorum(view);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (node->shuts_down)
            g_ptr_array_add(shutdown->hosts, node->node);
        else if (!node->agent && node->state != HA_NODE_OFFLINE)
            g_ptr_array_add(shutdown->warnings,
                g_strdup_printf("%s does not report, so it will not stop its VMs or power off%s; start hactld there, "
                                "or shut that host down yourself",
                    node->node, resets ? ", and sbd will reset it when the other hosts are off" : ""));
        else if (!node->agent) /* its version is not known: upgrading this host has restarted hactld */
            g_ptr_array_add(shutdown->warnings,
                g_strdup_printf("%s is offline, and with a hactl older than 0.10.0 it could disturb the next start; in "
                                "that case, power it on only after the VMs have started",
                    node->node));
    }
    if (resets)
        g_ptr_array_add(shutdown->warnings,
            g_strdup("sbd has no disk, so a host that loses quorum during the shutdown resets with its VMs; keep the "
                     "switches, and any quorum server, powered until the hosts are off"));
    for (gsize i = 0; i < view->n_concerns; i++) {
        const Hactl__Concern *concern = view->concerns[i];
        if (g_strcmp0(concern->id, HA_NEXT_BOOT) == 0)
            g_ptr_array_add(
                shutdown->warnings, g_strdup_printf("%s: %s; %s", concern->subject, concern->text, concern->remedy));
    }
}

static void look_at_steps(CliShutdown *shutdown)
{
    gint64 shortest_s = G_MAXINT64, begin_s = 0;
    for (guint i = 0; i < shutdown->steps->len; i++) {
        const HaShutdownStep *step = shutdown->steps->pdata[i];
        if (step->end_s - begin_s < step->guest_s)
            shortest_s = MIN(shortest_s, step->end_s - begin_s);
        begin_s = step->end_s;
    }
    if (shortest_s < SHORT_STEP_S)
        g_ptr_array_add(shutdown->warnings,
            g_strdup_printf("some guests may have only %" G_GINT64_FORMAT
                            " s before they are powered off; allow more time with --within if you can",
                shortest_s));
}

CliShutdown *cli_shutdown_new(const Hactl__View *view, gint64 within_s)
{
    CliShutdown *shutdown = g_new(CliShutdown, 1);
    *shutdown = (CliShutdown){.within_s = within_s,
        .groups = g_ptr_array_new_with_free_func((GDestroyNotify)ha_group_free),
        .hosts = g_ptr_array_new(),
        .warnings = g_ptr_array_new_with_free_func(g_free)};
    for (gsize i = 0; view && i < view->n_groups; i++)
        g_ptr_array_add(shutdown->groups, wire_record_read(&wire_group, view->groups[i]));
    shutdown->plan = ha_shutdown_plan_new(shutdown->groups);
    for (gsize i = 0; view && i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        const char *group = vm->group ? vm->group : HA_GROUP_DEFAULT;
        if (vm->wanted_running || vm->shutdown || vm->node)
            ha_shutdown_plan_add(shutdown->plan, vm->name, vm->managed ? group : NULL);
    }
    shutdown->steps = ha_shutdown_plan_steps(shutdown->plan, within_s);
    if (view)
        look_at_hosts(shutdown, view);
    look_at_steps(shutdown);
    return shutdown;
}

void cli_shutdown_free(CliShutdown *shutdown)
{
    if (!shutdown)
        return;
    ha_shutdown_plan_free(shutdown->plan);
    g_ptr_array_unref(shutdown->groups);
    g_ptr_array_unref(shutdown->hosts);
    g_ptr_array_unref(shutdown->warnings);
    g_free(shutdown);
}

gboolean cli_shutdown_check(const Hactl__View *view, GError **error)
{
    if (!view->quorate) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            "this partition of the cluster has no quorum; bring the other hosts back, or add --force to shut down this "
            "host alone");
        return FALSE;
    }
    if (!view->pacemaker) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "Pacemaker is not running on this host; start it, or add --force to shut down this host alone");
        return FALSE;
    }
    for (gsize i = 0; i < view->n_nodes; i++) {
        if (!view->nodes[i]->agent || view->nodes[i]->shuts_down)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s runs an older version of hactl, which cannot take part; upgrade hactl there, or add --force to shut "
            "down this host alone",
            view->nodes[i]->node);
        return FALSE;
    }
    return TRUE;
}

gboolean cli_shutdown_check_answer(const Hactl__View *view, const char *boot, const char *answer, GError **error)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(view->shutdown);
    if (!shutdown || shutdown->phase != HA_SHUTDOWN_OFF || !view->self || !ha_wording_already_shutting_down(answer))
        return TRUE;
    const char *recorded = ha_shutdown_boot(shutdown, view->self);
    if (recorded && g_str_has_prefix(boot, recorded))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the other hosts are already powering off, and this host joined too late to take part; add --force to shut "
        "down this host alone");
    return FALSE;
}

static char *all_names(const GPtrArray *names)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    return g_string_free(text, FALSE);
}

void cli_shutdown_show(const CliStyle *style, const CliShutdown *shutdown, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "STEP", CLI_COLUMN_RIGHT);
    cli_table_column(table, "TIER", CLI_COLUMN_RIGHT);
    cli_table_column(table, "OFF WITHIN", CLI_COLUMN_RIGHT);
    cli_table_column(table, "VMS", CLI_COLUMN_WRAP);
    for (guint i = 0; i < shutdown->steps->len; i++) {
        const HaShutdownStep *step = shutdown->steps->pdata[i];
        cli_table_row(table);
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", i + 1));
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", step->tier));
        cli_table_take(table, CLI_PLAIN, cli_format_duration(step->end_s * 1000));
        cli_table_take(table, CLI_PLAIN, all_names(step->vms));
    }
    cli_table_append(table, out, 0);
    g_autofree char *hosts = all_names(shutdown->hosts), *within = cli_format_duration(shutdown->within_s * 1000);
    g_string_append_printf(out, "Hosts off within %s: %s\n", within, hosts);
}

static void add_texts(JsonBuilder *json, const char *name, const GPtrArray *texts)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (guint i = 0; texts && i < texts->len; i++)
        json_builder_add_string_value(json, texts->pdata[i]);
    json_builder_end_array(json);
}

void cli_shutdown_json(JsonBuilder *json, const CliShutdown *shutdown)
{
    cli_json_known(json, "within_s", shutdown != NULL, shutdown ? shutdown->within_s : 0);
    json_builder_set_member_name(json, "steps");
    json_builder_begin_array(json);
    for (guint i = 0; shutdown && i < shutdown->steps->len; i++) {
        const HaShutdownStep *step = shutdown->steps->pdata[i];
        json_builder_begin_object(json);
        cli_json_int(json, "tier", step->tier);
        cli_json_int(json, "off_within_s", step->end_s);
        add_texts(json, "vms", step->vms);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    add_texts(json, "hosts", shutdown ? shutdown->hosts : NULL);
    add_texts(json, "warnings", shutdown ? shutdown->warnings : NULL);
}
