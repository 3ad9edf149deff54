/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_show.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_hardware.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_table.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_needs.h"

char *cli_show_node_words(const Hactl__ViewNode *node)
{
    HaDrainState state = node->drain == HA_DRAIN_SETTLING ? HA_DRAIN_MOVING : (HaDrainState)node->drain;
    const char *drain = node->evacuating         ? cli_hardware_evacuation_text(cli_hardware_evacuation(node))
                        : state == HA_DRAIN_NONE ? NULL
                                                 : ha_drain_state_text(state);
    const char *grade = node->grade >= HA_GRADE_DEGRADED ? ha_health_grade_name((HaHealthGrade)node->grade) : NULL;
    const char *seen = node->beat_place ? ha_beat_word(cli_view_beat(node).sign) : NULL;
    const char *state_word = node->unjoined ? "no Pacemaker" : ha_node_state_word((HaNodeState)node->state);
    const char *word = node->pending ? "pending" : state_word;
    if (node->grade == HA_GRADE_FAILING && node->state == HA_NODE_ONLINE && !node->pending && !node->unjoined)
        word = g_steal_pointer(&grade);
    return g_strconcat(word, seen ? ", " : "", seen ? seen : "", grade ? ", " : "", grade ? grade : "",
        node->standby ? ", standby" : "", node->maintenance ? ", maintenance" : "", drain ? ", " : NULL, drain, NULL);
}

static const char *role_words(const Hactl__ViewNode *node)
{
    return node->is_leader && node->is_dc ? "leader, DC" : node->is_leader ? "leader" : node->is_dc ? "DC" : NULL;
}

static CliColour node_colour(const Hactl__ViewNode *node)
{
    if (node->state != HA_NODE_ONLINE || node->grade == HA_GRADE_FAILING)
        return CLI_BAD;
    if (node->grade == HA_GRADE_DEGRADED)
        return CLI_WARN;
    return node->standby || node->maintenance || node->drain != HA_DRAIN_NONE ? CLI_WARN : CLI_GOOD;
}

static char *memory_words(const Hactl__ViewNode *node)
{
    if (node->mem_capacity_mib == 0)
        return NULL;
    g_autofree char *used = cli_format_mib(node->mem_used_mib);
    g_autofree char *capacity = cli_format_mib(node->mem_capacity_mib);
    return g_strdup_printf("%s of %s", used, capacity);
}

static CliColour memory_colour(const Hactl__ViewNode *node)
{
    guint32 share = cli_format_share(node->mem_used_mib, node->mem_capacity_mib);
    return share >= 950 ? CLI_BAD : share >= 850 ? CLI_WARN : CLI_PLAIN;
}

/* The resource that tasks wait for most. */
static char *pressure_words(const Hactl__Report *report)
{
    if (!report)
        return NULL;
    guint32 worst = MAX(report->psi_cpu_permille, MAX(report->psi_memory_permille, report->psi_io_permille));
    if (worst < 10)
        return NULL;
    g_autofree char *share = cli_format_permille(worst);
    const char *what = worst == report->psi_memory_permille ? "memory"
                       : worst == report->psi_io_permille   ? "io"
                                                            : "cpu";
    return g_strdup_printf("%s %s", what, share);
}

static char *agent_words(const Hactl__ViewNode *node)
{
    if (!node->has_report_age_ms)
        return g_strdup(node->agent ? "reporting" : "none");
    g_autofree char *age = cli_format_duration(node->report_age_ms);
    return g_strdup_printf(node->agent ? "%s ago" : "none for %s", age);
}

static gboolean has_sites(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->site)
            return TRUE;
    return FALSE;
}

static void add_row(const Hactl__ViewNode *node, gboolean sites, CliTable *table)
{
    cli_table_row(table);
    cli_table_cell(table, CLI_PLAIN, node->node);
    if (sites)
        cli_table_cell(table, CLI_PLAIN, node->site);
    cli_table_take(table, node_colour(node), cli_show_node_words(node));
    cli_table_cell(table, CLI_PLAIN, role_words(node));
    cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", node->n_vms));
    cli_table_take(table, CLI_PLAIN, node->report ? cli_format_permille(node->report->cpu_permille) : NULL);
    cli_table_take(table, memory_colour(node), memory_words(node));
    cli_table_take(table, CLI_PLAIN, pressure_words(node->report));
    cli_table_take(table, node->agent ? CLI_PLAIN : CLI_WARN, agent_words(node));
}

void cli_show_node_table(const CliStyle *style, const Hactl__View *view, guint indent, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    gboolean sites = has_sites(view);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    if (sites)
        cli_table_column(table, "SITE", CLI_COLUMN_LEFT);
    cli_table_column(table, "STATE", CLI_COLUMN_WRAP);
    cli_table_column(table, "ROLE", CLI_COLUMN_LEFT);
    cli_table_column(table, "VMS", CLI_COLUMN_RIGHT);
    cli_table_column(table, "CPU", CLI_COLUMN_RIGHT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "PRESSURE", CLI_COLUMN_LEFT);
    cli_table_column(table, "LAST REPORT", CLI_COLUMN_LEFT);
    cli_table_optional(table, "PRESSURE", "LAST REPORT", "ROLE", "CPU", "MEMORY", NULL);
    for (gsize i = 0; i < view->n_nodes; i++)
        add_row(view->nodes[i], sites, table);
    cli_table_append(table, out, indent);
}

void cli_show_nodes(const CliStyle *style, const Hactl__View *view, GString *out)
{
    cli_show_node_table(style, view, 0, out);
}

static void take_field(const CliStyle *style, GString *out, const char *name, char *value)
{
    cli_show_field(style, out, name, value);
    g_free(value);
}

/* @pools: the storage; else the other resources that VMs need on the host. */
static void show_storage(const CliStyle *style, const Hactl__Report *report, gboolean pools, GString *out)
{
    const char *label = pools ? "Storage" : "Resources";
    for (gsize i = 0; i < report->n_storage; i++) {
        const Hactl__ReportStorage *storage = report->storage[i];
        if (ha_needs_is_hosts(storage->key) == pools)
            continue;
        take_field(style, out, label,
            g_strconcat(storage->key, storage->ok ? "  ok" : "  FAILED: ", storage->ok ? NULL : storage->reason, NULL));
        label = "";
    }
}

static void show_report(const CliStyle *style, const Hactl__Report *report, GString *out)
{
    g_autofree char *cpu = cli_format_permille(report->cpu_permille);
    g_autofree char *psi_cpu = cli_format_permille(report->psi_cpu_permille);
    g_autofree char *psi_memory = cli_format_permille(report->psi_memory_permille);
    g_autofree char *psi_io = cli_format_permille(report->psi_io_permille);
    take_field(style, out, "CPU",
        g_strdup_printf("%s of %u cores, load %.2f", cpu, report->cores, report->load1_permille / 1000.0));
    take_field(style, out, "Pressure", g_strdup_printf("cpu %s, memory %s, io %s", psi_cpu, psi_memory, psi_io));
    cli_show_field(style, out, "Hypervisor",
        report->libvirt == HA_LIBVIRT_OK ? report->hypervisor
        : report->libvirt_error          ? report->libvirt_error
                                         : "libvirt is unreachable");
    show_storage(style, report, TRUE, out);
    show_storage(style, report, FALSE, out);
    g_autoptr(GString) bridges = g_string_new(NULL);
    for (gsize i = 0; i < report->n_bridges; i++)
        g_string_append_printf(bridges, "%s%s", i > 0 ? ", " : "", report->bridges[i]);
    cli_show_field(style, out, "Bridges", bridges->len ? bridges->str : NULL);
    cli_show_field(style, out, "hactld", report->version);
}

static void show_vms_of(const CliStyle *style, const Hactl__View *view, const char *node, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "STATE", CLI_COLUMN_LEFT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "CPU", CLI_COLUMN_RIGHT);
    cli_table_column(table, "MIGRATION", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (g_strcmp0(vm->node, node) != 0)
            continue;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, vm->name);
        cli_table_cell(table, cli_show_vm_colour(vm), ha_vm_state_word((HaVmState)vm->state));
        cli_table_take(table, CLI_PLAIN, vm->mem_mib ? cli_format_mib(vm->mem_mib) : NULL);
        cli_table_take(table, CLI_PLAIN, vm->has_cpu_permille ? cli_format_permille(vm->cpu_permille) : NULL);
        cli_table_take(table, CLI_PLAIN, cli_show_move_words(vm));
    }
    if (cli_table_rows(table) > 0)
        g_string_append_c(out, '\n');
    cli_table_append(table, out, 0);
}

void cli_show_node(const CliStyle *style, const Hactl__View *view, const Hactl__ViewNode *node, GString *out)
{
    take_field(style, out, "Node", g_strdup_printf("%s (ID %u)", node->node, node->node_id));
    if (node->site)
        cli_show_field(style, out, "Site", node->site);
    take_field(style, out, "State", cli_show_node_words(node));
    cli_show_field(style, out, "Role", role_words(node));
    if (node->grade >= HA_GRADE_DEGRADED)
        take_field(style, out, "Alert", cli_view_alert(node));
    if (cli_view_drain(node) != HA_DRAIN_NONE) {
        g_autofree char *since = cli_format_clock(node->drain_since_s, view->time_s);
        take_field(style, out, "Drain",
            g_strdup_printf("%s, requested by %s at %s", ha_drain_state_text((HaDrainState)node->drain),
                node->drain_by ? node->drain_by : "an administrator", since));
        cli_show_field(style, out, "Reason", node->drain_why);
    }
    g_autoptr(GPtrArray) jobs = cli_view_jobs_on(view, node->node);
    for (guint i = 0; i < jobs->len; i++)
        take_field(style, out, i ? "" : "Running jobs", cli_jobs_name(jobs->pdata[i]));
    take_field(style, out, "Memory", memory_words(node));
    take_field(style, out, "Last report", agent_words(node));
    char *heartbeat = cli_view_heartbeat(node);
    if (heartbeat)
        take_field(style, out, "Heartbeat", heartbeat);
    if (node->report)
        show_report(style, node->report, out);
    show_vms_of(style, view, node->node, out);
}
