/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_show.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_findings.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_power.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/rules/ha_update_run.h"

#define EVENTS_SHOWN 8u

static guint online_nodes(const Hactl__View *view)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_nodes; i++)
        n += view->nodes[i]->state == HA_NODE_ONLINE;
    return n;
}

#define HEAD_INDENT 9u /* behind "Cluster  " */

/* Above everything else: nobody is protected. */
static void show_disarmed(const CliStyle *style, const Hactl__View *view, GString *out)
{
    if (!view->disarm)
        return;
    g_autofree char *until = cli_format_clock(view->disarm->until_s, view->time_s);
    g_autofree char *line = g_strdup_printf("DISARMED until %s", until);
    cli_style_append(style, out, CLI_BAD, "%s", line);
    g_string_append(out, ": fencing and VM recovery are suspended\n");
}

static void show_cluster(const CliStyle *style, const Hactl__View *view, GString *result)
{
    const char *dc = cli_view_dc(view);
    const char *quorate = view->quorate ? "quorate" : "NOT QUORATE";
    cli_style_append(style, result, CLI_BOLD, "Cluster");
    g_string_append(result, "  ");
    cli_style_append(style, result, view->quorate ? CLI_GOOD : CLI_BAD, "%s", quorate);
    g_autoptr(GString) out = g_string_new(NULL);
    g_string_append_printf(out, ", %u of %u nodes online", online_nodes(view), (guint)view->n_nodes);
    if (view->leader)
        g_string_append_printf(out, ", leader %s (term %" G_GUINT64_FORMAT ")", view->leader, view->term);
    else
        g_string_append(out, ", no leader");
    if (dc)
        g_string_append_printf(out, ", DC %s", dc);
    if (view->pacemaker)
        g_string_append(out, view->fencing ? ", fencing on" : ", NO FENCING");
    if (view->maintenance)
        g_string_append(out, ", MAINTENANCE");
    guint column = HEAD_INDENT + cli_format_width(quorate);
    g_autofree char *wrapped = cli_format_wrap(out->str, column, HEAD_INDENT, style->width);
    g_string_append_printf(result, "%s\n", wrapped);
}

static void heading(const CliStyle *style, GString *out, const char *text)
{
    g_string_append_c(out, '\n');
    cli_style_append(style, out, CLI_BOLD, "%s", text);
    g_string_append_c(out, '\n');
}

#define PROBLEM_INDENT 12u /* behind "  critical  " */

static void show_problems(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GPtrArray) problems = cli_problem_list(view);
    if (problems->len > 0)
        heading(style, out, "Problems");
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        g_autofree char *line = g_strdup_printf("%s: %s [%s]", problem->subject, problem->text, problem->id);
        g_autofree char *text = cli_show_wrap(style, line, PROBLEM_INDENT);
        g_autofree char *remedy = cli_show_wrap(style, problem->remedy, PROBLEM_INDENT + 3);
        g_string_append(out, "  ");
        cli_style_append(style, out, cli_finding_colour(problem->severity), "%-8s", cli_severity_word(problem->severity));
        g_string_append_printf(out, "  %s\n%*s-> %s\n", text, (int)PROBLEM_INDENT, "", remedy);
    }
    if (problems->len > 0)
        g_string_append(out, "  " CLI_FINDINGS_HINT "\n");
}

/* libvirt calls them running, and so does the JSON. */
static guint count_hung(const Hactl__View *view, HaVmState state)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_concerns; i++) {
        const Hactl__Concern *concern = view->concerns[i];
        const Hactl__ViewVm *vm =
            concern->subject && g_str_equal(concern->id, HA_HANG) ? cli_view_vm(view, concern->subject) : NULL;
        n += vm && (HaVmState)vm->state == state;
    }
    return n;
}

static void show_vm_counts(const CliStyle *style, const Hactl__View *view, GString *out)
{
    static const HaVmState order[] = {HA_VM_RUNNING, HA_VM_MIGRATING, HA_VM_INCOMING, HA_VM_PAUSED, HA_VM_IO_ERROR,
        HA_VM_CRASHED, HA_VM_POSTCOPY_BROKEN, HA_VM_ABSENT, HA_VM_UNKNOWN};
    g_string_append_c(out, '\n');
    cli_style_append(style, out, CLI_BOLD, "VMs");
    g_string_append(out, "  ");
    guint shown = 0, hung = 0;
    for (guint i = 0; i < G_N_ELEMENTS(order); i++) {
        guint hung_here = count_hung(view, order[i]), n = cli_view_in_state(view, order[i]) - hung_here;
        hung += hung_here;
        if (n > 0)
            g_string_append_printf(out, "%s%u %s", shown++ > 0 ? ", " : "", n, ha_vm_state_word(order[i]));
    }
    if (hung > 0)
        g_string_append_printf(out, "%s%u hung on storage", shown++ > 0 ? ", " : "", hung);
    if (shown == 0)
        g_string_append(out, view->pacemaker ? "none; see 'hactl help vm create' and 'hactl help vm add'" : "unknown");
    g_string_append_c(out, '\n');
    if (view->capacity && shown > 0) {
        g_autofree char *text = cli_show_wrap(style, view->capacity, 10);
        cli_style_append(style, out, CLI_BOLD, "Capacity");
        g_string_append(out, "  ");
        cli_style_append(style, out, view->capacity_down ? CLI_WARN : CLI_PLAIN, "%s", text);
        g_string_append_c(out, '\n');
    }
}

/* Drains and the update have sections of their own. */
static void show_jobs(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GPtrArray) jobs = cli_jobs_of(view, FALSE);
    for (guint i = jobs->len; i-- > 0;)
        if (!ha_job_id_valid(((const HaJob *)jobs->pdata[i])->id))
            g_ptr_array_remove_index(jobs, i);
    if (jobs->len)
        heading(style, out, "Jobs");
    cli_jobs_table(style, jobs, view->time_s, 2, out);
}

static void show_moves(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GString) table = g_string_new(NULL);
    cli_moves_brief(style, view, 2, table);
    if (table->len == 0)
        return;
    heading(style, out, "Migrations");
    g_string_append(out, table->str);
}

/* "    shut down until the undrain: vm4, vm5" */
static void show_parked(const Hactl__View *view, const char *node, GString *out)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->parked, node) == 0)
            g_string_append_printf(
                out, "%s%s", n++ ? ", " : "    shut down until the undrain: ", view->vms[i]->name);
    if (n)
        g_string_append_c(out, '\n');
}

static void show_evacuations(const CliStyle *style, const Hactl__View *view, GString *out)
{
    gboolean any = FALSE;
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!node->evacuating || node->drain == HA_DRAIN_NONE)
            continue;
        if (!any)
            heading(style, out, "Evacuations");
        any = TRUE;
        g_autofree char *alert = cli_view_alert(node);
        g_autofree char *line = g_strdup_printf("%s: %s, %u VM%s on the host; %s", node->node,
            node->drain == HA_DRAIN_PARTIAL ? "partially evacuated" : "evacuating", node->n_vms,
            node->n_vms == 1 ? "" : "s", alert ? alert : "its hardware is failing");
        g_autofree char *wrapped = cli_show_wrap(style, line, 2);
        g_string_append_printf(out, "  %s\n", wrapped);
    }
}

static void show_drains(const CliStyle *style, const Hactl__View *view, GString *out)
{
    gboolean any = FALSE;
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (cli_view_drain(node) == HA_DRAIN_NONE)
            continue;
        if (!any)
            heading(style, out, "Drains");
        any = TRUE;
        g_autofree char *age = cli_format_duration((view->time_s - node->drain_since_s) * 1000);
        if (node->report && node->report->leaving_s) {
            g_string_append_printf(out, "  %s: the host has been shutting down for %s, %u VM%s remaining\n", node->node,
                age, node->n_vms, node->n_vms == 1 ? "" : "s");
            continue;
        }
        g_autofree char *line = g_strdup_printf("%s: %s, %u VM%s on the host, requested by %s %s ago", node->node,
            ha_drain_state_text((HaDrainState)node->drain), node->n_vms, node->n_vms == 1 ? "" : "s",
            node->drain_by ? node->drain_by : "an administrator", age);
        g_autofree char *wrapped = cli_show_wrap(style, line, 2);
        g_string_append_printf(out, "  %s\n", wrapped);
        if (node->drain_why) {
            g_autofree char *why = cli_show_wrap(style, node->drain_why, 4);
            g_string_append_printf(out, "    %s\n", why);
        }
        show_parked(view, node->node, out);
    }
}

static void show_update(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(HaUpdate) update = ha_update_parse(view->update);
    if (!update)
        return;
    g_autofree char *sentence = ha_update_run_sentence(update);
    g_autofree char *wrapped = cli_show_wrap(style, sentence, 2);
    heading(style, out, "Host update");
    g_string_append(out, "  ");
    cli_style_append(style, out, update->halted ? CLI_WARN : CLI_PLAIN, "%s", wrapped);
    g_string_append_c(out, '\n');
}

/* "  web3 on node1: shutdown requested 12 s ago, forced power-off in 4 min 28 s" */
static void show_shutdowns(const CliStyle *style, const Hactl__View *view, GString *out)
{
    gboolean any = FALSE;
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (!vm->off_since_s)
            continue;
        if (!any)
            heading(style, out, "Shutting down");
        any = TRUE;
        g_autofree char *age = cli_format_duration(MAX(view->time_s - vm->off_since_s, 0) * 1000);
        g_autofree char *left = cli_format_duration(MAX(vm->off_until_s - view->time_s, 0) * 1000);
        g_string_append_printf(out, "  %s on %s: shutdown requested %s ago, forced power-off in %s\n", vm->name,
            vm->node ? vm->node : "no host", age, left);
    }
}

/* @indent: blanks in front of it, which are there. */
static void show_note_at(const CliStyle *style, const Hactl__Note *message, gint64 now_s, guint indent, GString *out)
{
    g_autofree char *sentence = cli_view_sentence(message);
    g_autofree char *clock = cli_format_clock(message->time_s, now_s);
    g_autofree char *clean = cli_show_wrap(style, sentence, indent + (guint)strlen(clock) + 2);
    gboolean bad = message->kind == HA_NOTE_ALARM || message->kind == HA_NOTE_MOVE_LOST ||
                   message->kind == HA_NOTE_FAILOVER_BEGUN || message->kind == HA_NOTE_VM_UNPLACED ||
                   message->kind == HA_NOTE_FAILOVER_PARTIAL;
    gboolean warn = message->kind == HA_NOTE_MOVE_FAILED || message->kind == HA_NOTE_DRAIN_PARTIAL;
    cli_style_append(style, out, CLI_DIM, "%s", clock);
    g_string_append(out, "  ");
    cli_style_append(style, out, bad ? CLI_BAD : warn ? CLI_WARN : CLI_PLAIN, "%s", clean);
    g_string_append_c(out, '\n');
}

void cli_show_note(const CliStyle *style, const Hactl__Note *message, gint64 now_s, GString *out)
{
    show_note_at(style, message, now_s, 0, out);
}

static void show_events(const CliStyle *style, const Hactl__View *view, GString *out)
{
    if (view->n_notes == 0)
        return;
    heading(style, out, "Recent events");
    for (gsize i = view->n_notes - MIN(view->n_notes, EVENTS_SHOWN); i < view->n_notes; i++) {
        g_string_append(out, "  ");
        show_note_at(style, view->notes[i], view->time_s, 2, out);
    }
}

static void show_rules(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GString) lines = g_string_new(NULL);
    cli_rule_show_unmet(style, view, lines);
    if (lines->len)
        heading(style, out, "Unmet soft rules");
    g_string_append(out, lines->str);
}

static void show_state(const CliStyle *style, const Hactl__View *view, GString *out)
{
    show_problems(style, view, out);
    if (view->n_nodes > 0) {
        heading(style, out, "Nodes");
        cli_show_node_table(style, view, 2, out);
    }
    show_vm_counts(style, view, out);
    cli_power_show(style, view, out);
    show_rules(style, view, out);
}

static void show_work(const CliStyle *style, const Hactl__View *view, GString *out)
{
    show_moves(style, view, out);
    show_jobs(style, view, out);
    show_update(style, view, out);
    show_evacuations(style, view, out);
    show_drains(style, view, out);
    show_shutdowns(style, view, out);
}

void cli_show_status(const CliStyle *style, const Hactl__View *view, GString *out)
{
    show_disarmed(style, view, out);
    show_cluster(style, view, out);
    show_state(style, view, out);
    show_work(style, view, out);
    show_events(style, view, out);
}

/* Returns: (transfer full). */
static GStrv screen_lines(const CliStyle *style, const Hactl__View *view)
{
    g_autoptr(GString) out = g_string_new(NULL), work = g_string_new(NULL);
    g_autoptr(GPtrArray) problems = cli_problem_list(view);
    show_disarmed(style, view, out);
    show_cluster(style, view, out);
    show_work(style, view, work);
    if (work->len && problems->len) { /* the work may push them off the screen */
        cli_style_append(style, out, cli_finding_colour(((const HaFinding *)problems->pdata[0])->severity),
            "%*s%u problem%s, listed below", (int)HEAD_INDENT, "", problems->len, problems->len == 1 ? "" : "s");
        g_string_append_c(out, '\n');
    }
    g_string_append(out, work->str);
    show_state(style, view, out);
    show_events(style, view, out);
    return g_strsplit(g_strchomp(out->str), "\n", -1);
}

/* Returns: how many of the @lines fit into @rows of a terminal that wraps long ones. */
static guint lines_within(char *const *lines, guint rows, guint width)
{
    guint n = 0;
    for (guint used = 0; lines[n]; n++) {
        used += MAX((cli_format_width(lines[n]) + width - 1) / width, 1);
        if (used > rows)
            break;
    }
    return n;
}

void cli_show_screen(const CliStyle *style, const Hactl__View *view, GString *out)
{
    CliStyle uncoloured = *style;
    uncoloured.colour = FALSE;
    g_auto(GStrv) lines = screen_lines(style, view);
    g_auto(GStrv) plain = screen_lines(&uncoloured, view);
    guint all = g_strv_length(plain), rows = MAX(style->height, 2) - 1;
    guint shown = lines_within(plain, rows, style->width) == all ? all : lines_within(plain, rows - 1, style->width);
    for (guint i = 0; i < shown; i++)
        g_string_append_printf(out, "%s\n", lines[i]);
    if (shown == all)
        return;
    g_autofree char *notice = g_strdup_printf("%u more lines: see 'hactl status'; q quits", all - shown);
    g_autofree char *fitted = cli_format_fit(notice, style->width);
    cli_style_append(style, out, CLI_BOLD, "%s", fitted);
    g_string_append_c(out, '\n');
}
