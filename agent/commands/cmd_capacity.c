/* SPDX-License-Identifier: GPL-2.0-or-later */
/* capacity: which VMs would find no place if hosts were lost. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_capacity.h"

#include <stdio.h>

static void add_vms_json(JsonBuilder *json, const char *name, Hactl__LossVm *const *vms, gsize n)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (gsize i = 0; i < n; i++) {
        json_builder_begin_object(json);
        cli_json_text(json, "vm", vms[i]->vm);
        cli_json_int(json, "mem_mib", (gint64)vms[i]->mem_mib);
        cli_json_text(json, "reason", vms[i]->why);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

static void add_loss_json(JsonBuilder *json, const Hactl__Loss *loss)
{
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "hosts");
    json_builder_begin_array(json);
    for (gsize i = 0; i < loss->n_hosts; i++)
        json_builder_add_string_value(json, loss->hosts[i]);
    json_builder_end_array(json);
    cli_json_int(json, "vms", loss->n_vms);
    cli_json_int(json, "mem_mib", (gint64)loss->mem_mib);
    add_vms_json(json, "down", loss->down, loss->n_down);
    add_vms_json(json, "compromised", loss->compromised, loss->n_compromised);
    cli_json_bool(json, "could_fit", loss->could_fit);
    json_builder_set_member_name(json, "placed");
    json_builder_begin_array(json);
    for (gsize i = 0; i < loss->n_placed; i++) {
        json_builder_begin_object(json);
        cli_json_text(json, "vm", loss->placed[i]->vm);
        cli_json_int(json, "mem_mib", (gint64)loss->placed[i]->mem_mib);
        cli_json_text(json, "node", loss->placed[i]->node);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
}

static void print_json(const Hactl__Capacity *capacity)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_int(json, "lose", capacity->lose);
    cli_json_text(json, "site", capacity->site);
    cli_json_bool(json, "survives", capacity->n_bad == 0 && capacity->n_sets > 0);
    cli_json_text(json, "text", capacity->text);
    cli_json_int(json, "sets_tried", capacity->n_sets);
    cli_json_int(json, "sets_bad", capacity->n_bad);
    cli_json_bool(json, "exhaustive", capacity->exhaustive);
    json_builder_set_member_name(json, "losses");
    json_builder_begin_array(json);
    for (gsize i = 0; i < capacity->n_losses; i++)
        add_loss_json(json, capacity->losses[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static char *hosts_words(const Hactl__Loss *loss)
{
    GString *text = g_string_new(NULL);
    for (gsize i = 0; i < loss->n_hosts; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", loss->hosts[i]);
    return g_string_free(text, FALSE);
}

static void add_rows(CliTable *table, const Hactl__Loss *loss)
{
    cli_table_row(table);
    cli_table_take(table, CLI_PLAIN, hosts_words(loss));
    cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", loss->n_vms));
    cli_table_take(table, CLI_PLAIN, cli_format_mib(loss->mem_mib));
    cli_table_take(table, loss->n_down ? CLI_BAD : CLI_GOOD, g_strdup_printf("%" G_GSIZE_FORMAT, (gsize)loss->n_down));
    if (!loss->n_down && !loss->n_compromised)
        cli_table_cell(table, CLI_PLAIN, NULL);
    for (gsize i = 0; i < loss->n_down + loss->n_compromised; i++) {
        const Hactl__LossVm *vm = i < loss->n_down ? loss->down[i] : loss->compromised[i - loss->n_down];
        if (i > 0) {
            cli_table_row(table);
            for (guint column = 0; column < 4; column++)
                cli_table_cell(table, CLI_PLAIN, "");
        }
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%s: %s", vm->vm, vm->why));
    }
}

/* Of one host or site that was asked for: who would go where. */
static void print_places(const CliRun *run, const Hactl__Loss *loss)
{
    g_autoptr(GString) out = g_string_new("\n");
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "RESTARTS ON", CLI_COLUMN_LEFT);
    for (gsize i = 0; i < loss->n_placed; i++) {
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, loss->placed[i]->vm);
        cli_table_take(table, CLI_PLAIN, cli_format_mib(loss->placed[i]->mem_mib));
        cli_table_cell(table, CLI_PLAIN, loss->placed[i]->node);
    }
    cli_table_append(table, out, 0);
    fputs(out->str, stdout);
}

static void print_text(const CliRun *run, const Hactl__Capacity *capacity)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    g_autofree char *text = cli_format_clean(capacity->text ? capacity->text : "");
    cli_style_append(&run->style, out, capacity->n_bad ? CLI_BAD : CLI_GOOD, "%s", text);
    g_string_append(out, "\n");
    cli_table_column(table, "IF LOST", CLI_COLUMN_LEFT);
    cli_table_column(table, "VMS", CLI_COLUMN_RIGHT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "STAY DOWN", CLI_COLUMN_RIGHT);
    cli_table_column(table, "REASON", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < capacity->n_losses; i++)
        add_rows(table, capacity->losses[i]);
    cli_table_append(table, out, 0);
    fputs(out->str, stdout);
    if (capacity->n_losses == 1 && capacity->losses[0]->n_placed)
        print_places(run, capacity->losses[0]);
}

/* Exit code 3 (partial): some loss leaves VMs down. */
static CliExit cmd_capacity(CliRun *run, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_CAPACITY;
    call.has_lose = run->options.lose > 0;
    call.lose = run->options.lose;
    call.node = run->options.node;
    if (call.node && call.has_lose) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "capacity: --node assumes that only that host fails, and cannot be combined with --lose; omit one of them");
        return CLI_EXIT_USAGE;
    }
    g_autofree char *site = ha_site_read(run->options.site);
    if (run->options.site && !ha_site_name_valid(site)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "capacity: --site \"%s\": invalid name; use " HA_SITE_NAME_FORM, run->options.site);
        return CLI_EXIT_USAGE;
    }
    call.site = site;
    if (call.site && (call.node || call.has_lose)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "capacity: --site assumes that exactly the hosts of that site fail, and cannot be combined with --%s; omit one of them",
            call.node ? "node" : "lose");
        return CLI_EXIT_USAGE;
    }
    g_autoptr(WireResult) result = cli_client_call(&call, "capacity", CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (!result->capacity || g_strcmp0(result->capacity->site, site) != 0) {
        cli_client_set_mismatch("capacity", error);
        return CLI_EXIT_FAILED;
    }
    if (run->options.json)
        print_json(result->capacity);
    else
        print_text(run, result->capacity);
    return result->capacity->n_bad ? CLI_EXIT_PARTIAL : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_capacity = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "capacity",
    .arguments = "",
    .summary = "Show which VMs could not be restarted after a host failure",
    .about = "The calculation uses real memory and the groups' rules, and includes VMs that the cluster does not "
             "manage. The cluster property hactl-spare-hosts (0 to 3, default 1) sets how many host failures the "
             "cluster should survive. A VM that is listed might still fit if other VMs were moved.\n"
             "The exit status is 3 if a VM would not fit. A VM with a local disk is listed too, since it stays off "
             "until its host is back, but does not affect the exit status. Neither does a VM that would be restarted "
             "against its group's hard affinity, as in \"would share a host\", or on a host that is failing or still being drained.\n"
             "Pacemaker starts the VMs in parallel, and does not count memory. If memory is tight, a VM is therefore "
             "listed as \"may stay down\" when all VMs fit, but the others could leave it no host with enough memory. "
             "That does not affect the exit status either.\n"
             "With --site, only capacity is calculated. 'hactl check' shows whether the remaining hosts would also "
             "keep quorum and could fence the site.\n"
             "The leader repeats this calculation continuously, and reports a change as an event and in 'hactl "
             "status'.",
    .options =
        (const CliOption[]){
            {"lose", CLI_VALUE_COUNT, CLI_AT(lose), "K",
                "Assume that K hosts fail at once, 1 to 3 (default: hactl-spare-hosts)", .max = HA_CAPACITY_LOSE_MAX},
            {"node", CLI_VALUE_NAME, CLI_AT(node), "NODE", "Show where the VMs of this host would be restarted"},
            {"site", CLI_VALUE_TEXT, CLI_AT(site), "SITE",
                "Assume that all hosts of this site fail, and show where their VMs would be restarted"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl capacity\n"
                "hactl capacity --lose 2       # which pairs of hosts must not fail together?\n"
                "hactl capacity --node node3\n"
                "hactl capacity --site east\n"
                "hactl capacity --json\n",
    .run = cmd_capacity,
};
