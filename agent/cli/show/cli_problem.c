/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_problem.h"

#include <string.h>

#include "agent/core/model/ha_block_words.h"
#include "agent/core/model/ha_disk.h"
#include "agent/core/model/ha_group.h"
#include "agent/core/model/ha_guest.h"
#include "agent/core/model/ha_hang.h"
#include "agent/core/model/ha_needs.h"

#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_pool.h"
#include "agent/cli/cli_view.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_vm_name.h"

const char *cli_severity_word(CliSeverity severity)
{
    return severity == CLI_SEVERITY_CRITICAL ? "critical" : "warning";
}

static void problem_free(CliProblem *problem)
{
    g_free(problem->kind);
    g_free(problem->subject);
    g_free(problem->node);
    g_ptr_array_unref(problem->vms);
    g_free(problem->text);
    g_free(problem->remedy);
    g_free(problem);
}

/* @text, @remedy: (transfer full). */
static void add(
    GPtrArray *problems, const char *kind, CliSeverity severity, const char *subject, char *text, char *remedy)
{
    CliProblem *problem = g_new0(CliProblem, 1);
    problem->kind = g_strdup(kind);
    problem->vms = g_ptr_array_new_with_free_func(g_free);
    problem->severity = severity;
    problem->subject = g_strdup(subject);
    problem->text = text;
    problem->remedy = remedy;
    g_ptr_array_add(problems, problem);
}

static void add_static(GPtrArray *problems, const char *kind, CliSeverity severity, const char *subject,
    const char *text, const char *remedy)
{
    add(problems, kind, severity, subject, g_strdup(text), g_strdup(remedy));
}

/* ---- cluster ---- */

/* The device that it is about. Returns: borrowed, nullable. */
static const char *device_of(const Hactl__View *view, const char *node, HaFenceGap gap)
{
    HaFenceState state = gap == HA_FENCE_GAP_DISABLED ? HA_FENCE_DISABLED : HA_FENCE_FAILED;
    for (gsize i = 0; i < view->n_fences; i++) {
        const Hactl__ViewFence *fence = view->fences[i];
        for (gsize j = 0; fence->state == state && j < fence->n_hosts; j++)
            if (strcmp(fence->hosts[j], node) == 0)
                return fence->name;
    }
    return NULL;
}

/* As it can be typed. Returns: (transfer full). */
static char *gap_remedy(const Hactl__View *view, const char *node, HaFenceGap gap, const char *remedy)
{
    GString *text = g_string_new(remedy);
    const char *device = device_of(view, node, gap);
    if (device)
        g_string_replace(text, "DEVICE", device, 0);
    if (gap == HA_FENCE_GAP_UNCOVERED)
        g_string_replace(text, "NODE", node, 0);
    return g_string_free(text, FALSE);
}

/* What is missing for one node is missing for it alone; what is missing for all is said once. */
static void add_fence_gap(const Hactl__View *view, const char *subject, HaFenceGap gap, GPtrArray *problems)
{
    const char *remedy = NULL, *text = ha_fence_gap_text(gap, &remedy);
    add(problems, "fencing", CLI_SEVERITY_CRITICAL, subject,
        g_strdup_printf("%s: %s%s", text, ha_fence_gap_cost(gap),
            view->allow_unfenced ? "" : ", and automatic load balancing and evacuation are disabled"),
        gap_remedy(view, subject, gap, remedy));
}

static void check_fencing(const Hactl__View *view, GPtrArray *problems)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        HaFenceGap gap = (HaFenceGap)node->fence_gap;
        gboolean everywhere = gap == HA_FENCE_GAP_OFF || gap == HA_FENCE_GAP_NO_DEVICE;
        if (gap == HA_FENCE_GAP_NO_DEVICE && view->halt)
            continue; /* check_halt has it */
        if (gap != HA_FENCE_GAP_NONE && (i == 0 || !everywhere))
            add_fence_gap(view, everywhere ? "cluster" : node->node, gap, problems);
    }
}

static void add_disarmed(const Hactl__Disarm *disarm, gint64 now_s, GPtrArray *problems)
{
    g_autofree char *until = cli_format_clock(disarm->until_s, now_s);
    add(problems, "disarmed", CLI_SEVERITY_CRITICAL, "cluster",
        g_strdup_printf("disarmed by %s until %s%s%s: no host is fenced, and no VM is started, stopped, migrated or recovered",
            disarm->by ? disarm->by : "an admin", until, disarm->why ? ", " : "", disarm->why ? disarm->why : ""),
        g_strdup("run 'hactl arm' when the work is done, or 'hactl disarm --for 30m' for more time"));
}

/* Whatever is wanted of a VM: Pacemaker does nothing. */
static void check_halt(const Hactl__View *view, GPtrArray *problems)
{
    if (view->disarm)
        add_disarmed(view->disarm, view->time_s, problems);
    else if (view->halt)
        add_static(problems, "halted", view->maintenance ? CLI_SEVERITY_WARNING : CLI_SEVERITY_CRITICAL, "cluster", view->halt,
            view->halt_remedy);
}

static void check_cluster(const Hactl__View *view, GPtrArray *problems)
{
    if (!view->quorate)
        add_static(problems, "no-quorum", CLI_SEVERITY_CRITICAL, "cluster",
            "this partition of the cluster has no quorum, so it cannot recover or migrate VMs",
            "bring the other hosts back or repair the network between them (see 'corosync-quorumtool -s')");
    if (!view->pacemaker) {
        add_static(problems, "no-pacemaker", CLI_SEVERITY_CRITICAL, "cluster", "cannot read Pacemaker's configuration on this host",
            "run 'systemctl status pacemaker' to check that Pacemaker is running");
        return;
    }
    check_halt(view, problems);
    check_fencing(view, problems);
    if (view->quorate && !view->leader)
        add_static(problems, "no-leader", CLI_SEVERITY_WARNING, "cluster", "there is no leader, so hactl cannot migrate VMs at the moment",
            "a leader is normally elected within seconds; if not, check 'journalctl -u hactld'");
    if (view->capacity_down > 0)
        add(problems, "capacity", CLI_SEVERITY_WARNING, "capacity", g_strdup(view->capacity ? view->capacity : "not enough capacity"),
            view->capacity_kept ? g_strdup_printf("%s; run 'hactl capacity' to see the effect of each host's failure", view->capacity_kept)
                                : g_strdup("add memory or a host, or stop VMs; run 'hactl capacity' to see the effect of each host's "
                                           "failure"));
}

/* ---- nodes ---- */

/* @key: one of ha_needs_is_hosts. Returns: (transfer full) "machine type x86_64/pc-i440fx-7.2". */
static char *host_resource(const char *key)
{
    static const struct {
        const char *prefix, *noun;
    } kinds[] = {{HA_NEEDS_FILE, "file"}, {HA_NEEDS_LINK, "interface"}, {HA_NEEDS_NETWORK, "libvirt network"},
        {HA_NEEDS_ADDRESS, "IP address"}, {HA_NEEDS_USB, "USB device"}, {HA_NEEDS_HUGE_PAGES, "huge pages"},
        {HA_NEEDS_PROGRAM, "program"}, {HA_NEEDS_MACHINE, "machine type"}, {HA_NEEDS_PROCESSORS, "CPU set"},
        {HA_NEEDS_NUMA, "NUMA node set"}, {HA_NEEDS_SECRET, "libvirt secret"}};
    for (guint i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (g_str_has_prefix(key, kinds[i].prefix))
            return g_strdup_printf("%s %s", kinds[i].noun, key + strlen(kinds[i].prefix));
    return g_strdup(key);
}

/* Something of its own that a VM asks of each host. Its reason: "WHAT; REMEDY". */
static void check_host(const char *node, const Hactl__ReportStorage *storage, GPtrArray *problems)
{
    g_autofree char *resource = host_resource(storage->key);
    g_autofree char *reason = !storage->reason ? g_strdup_printf("%s is not available", resource)
                              : g_str_has_suffix(storage->reason, HA_HANG_REASON) /* which would call it storage */
                                  ? g_strdup_printf("the probe for %s timed out", resource)
                                  : g_strdup(storage->reason);
    const char *cut = strstr(reason, "; ");
    g_autofree char *what = cut ? g_strndup(reason, (gsize)(cut - reason)) : g_strdup(reason);
    add(problems, "host-lacks", CLI_SEVERITY_WARNING, node,
        g_strdup_printf("%s cannot run on the host: %s", storage->needed_by ? storage->needed_by : "a VM", what),
        g_strdup(cut ? cut + 2 : "see 'hactl node show'"));
}

/* It answers, and something is wrong with it all the same. */
static void check_pool(const char *node, const Hactl__ReportStorage *storage, GPtrArray *problems)
{
    const char *remedy = NULL, *problem = cli_pool_problem(storage, &remedy);
    if (!problem)
        return;
    g_autofree char *left = storage->full_in_s ? cli_format_duration(storage->full_in_s * 1000) : NULL;
    add(problems, "storage-warns", CLI_SEVERITY_WARNING, node,
        g_strdup_printf("pool %s: %s%s%s", storage->key, problem, left ? ", full in " : "", left ? left : ""),
        g_strdup(remedy));
}

static void check_node_reports(const Hactl__ViewNode *node, GPtrArray *problems)
{
    const Hactl__Report *report = node->report;
    if (node->state == HA_NODE_ONLINE && !node->agent)
        add(problems, "no-hactld", CLI_SEVERITY_WARNING, node->node,
            g_strdup("hactld is not reporting, so the states of the host's VMs are unknown"),
            g_strdup_printf("run 'systemctl status hactld' on %s; if hactld is running, run 'hactl check' to look for packet loss",
                node->node));
    else if (report && report->libvirt == HA_LIBVIRT_AWAY)
        add(problems, "no-libvirt", CLI_SEVERITY_WARNING, node->node,
            g_strdup_printf(
                "cannot connect to libvirt: %s", report->libvirt_error ? report->libvirt_error : "no reason given"),
            g_strdup_printf("run 'systemctl status libvirtd' on %s", node->node));
    for (gsize i = 0; report && i < report->n_storage; i++) {
        const Hactl__ReportStorage *storage = report->storage[i];
        if (!storage->ok && ha_needs_is_hosts(storage->key))
            check_host(node->node, storage, problems);
        else if (!storage->ok)
            add(problems, "storage-lost", CLI_SEVERITY_WARNING, node->node,
                g_strdup_printf("pool %s is unreachable: %s", storage->key,
                    storage->reason ? storage->reason : "no reason given"),
                g_strdup_printf("check the connection from %s to the pool", node->node));
        else if (!ha_needs_is_hosts(storage->key))
            check_pool(node->node, storage, problems);
    }
}

/* Pacemaker begins no fencing while a stop is under way elsewhere. */
static const Hactl__ViewVm *holds_up(const Hactl__View *view, const Hactl__ViewNode *node)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (vm->stopping && vm->node && vm->state == HA_VM_RUNNING && strcmp(vm->node, node->node) != 0)
            return vm;
    }
    return NULL;
}

/* `hactl fence confirm` is for a host whose devices fail: before that it is the surest way to run VMs twice. */
static void check_lost(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems)
{
    const char *remedy = NULL;
    g_autofree char *seen = cli_view_heartbeat(node);
    if (view->disarm) {
        add(problems, "node-lost", CLI_SEVERITY_CRITICAL, node->node,
            g_strdup_printf("unreachable, and not fenced while the cluster is disarmed: if the host is down, its VMs are not recovered%s%s",
                seen ? "; " : "", seen ? seen : ""),
            g_strdup("repair the host's network; if the host is down, run 'hactl arm --force' to restart its VMs elsewhere"));
        return;
    }
    const Hactl__ViewVm *slow = node->fence_gap == HA_FENCE_GAP_NONE ? holds_up(view, node) : NULL;
    if (slow) {
        g_autofree char *typed = ha_vm_name_typed(slow->name);
        add(problems, "node-lost", CLI_SEVERITY_CRITICAL, node->node,
            g_strdup_printf("lost, and not fenced yet: Pacemaker is waiting for %s to shut down on %s%s%s", slow->name,
                slow->node, seen ? "; " : "", seen ? seen : ""),
            g_strdup_printf("to power off %s immediately, run 'hactl vm stop %s --force'", slow->name, typed));
        return;
    }
    if (node->fence_gap == HA_FENCE_GAP_NONE) {
        add(problems, "node-lost", CLI_SEVERITY_CRITICAL, node->node,
            g_strdup_printf("lost, and being fenced: its VMs restart elsewhere as soon as the host is off%s%s",
                seen ? "; " : "", seen ? seen : ""),
            g_strdup(
                "nothing to do yet: follow the progress with 'hactl status --watch', and run 'hactl fence check' if it takes minutes"));
        return;
    }
    const char *gap = ha_fence_gap_text((HaFenceGap)node->fence_gap, &remedy);
    g_autofree char *typed = gap_remedy(view, node->node, (HaFenceGap)node->fence_gap, remedy);
    add(problems, "node-lost", CLI_SEVERITY_CRITICAL, node->node,
        g_strdup_printf(
            "lost, and cannot be fenced: %s, so its VMs are not recovered yet%s%s", gap, seen ? "; " : "", seen ? seen : ""),
        g_strdup_printf("%s; only if that is impossible, verify in person that the host is powered off (not responding is not enough), "
                        "then run 'hactl fence confirm %s'",
            typed, node->node));
}

/* The fault that weighs most; who wants all of them asks 'hactl health'. */
static void check_hardware(const Hactl__ViewNode *node, GPtrArray *problems)
{
    const Hactl__Alert *worst = NULL;
    gboolean failing = node->grade == HA_GRADE_FAILING;
    for (gsize i = 0; i < node->n_alerts; i++)
        if (node->alerts[i]->counts && (!worst || node->alerts[i]->grade > worst->grade))
            worst = node->alerts[i];
    if (!worst || node->grade < HA_GRADE_DEGRADED)
        return;
    add(problems, "hardware", failing ? CLI_SEVERITY_CRITICAL : CLI_SEVERITY_WARNING, node->node,
        g_strdup_printf("hardware is %s: %s: %s%s%s", ha_health_grade_name((HaHealthGrade)node->grade),
            worst->component, worst->text ? worst->text : "", node->held ? "; its VMs are not evacuated: " : "",
            node->held ? node->held : ""),
        g_strdup_printf("run 'hactl health %s' to see all alerts, or 'hactl drain %s' to empty the host", node->node, node->node));
}

static void check_node(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems)
{
    check_hardware(node, problems);
    if (node->state == HA_NODE_UNCLEAN)
        check_lost(view, node, problems);
    else if (node->state == HA_NODE_OFFLINE)
        add(problems, "node-offline", CLI_SEVERITY_WARNING, node->node, g_strdup("offline"),
            g_strdup_printf("start the host, and run 'systemctl start corosync pacemaker' on %s; if it has never joined the cluster, "
                            "run 'hactl join %s' there",
                node->node, view->self ? view->self : "HOST"));
    if (node->maintenance)
        add(problems, "node-maintenance", CLI_SEVERITY_WARNING, node->node,
            g_strdup("in maintenance mode: Pacemaker is not managing the host"),
            g_strdup_printf("run 'crm_attribute --node %s --name maintenance --delete' to end maintenance mode", node->node));
    if (node->drain == HA_DRAIN_PARTIAL)
        add(problems, "drain-partial", CLI_SEVERITY_WARNING, node->node,
            g_strdup_printf("the drain is partial: %u VM%s cannot be migrated", node->n_vms, node->n_vms == 1 ? "" : "s"),
            g_strdup_printf("run 'hactl drain %s --dry-run' to see what blocks the drain", node->node));
    check_node_reports(node, problems);
}

/* ---- VMs ---- */

static char *on_node(const Hactl__ViewVm *vm)
{
    return vm->node ? g_strdup_printf(" on %s", vm->node) : g_strdup("");
}

/* Returns: FALSE when nothing is known to keep it from being as it is wanted. */
static gboolean check_unmet(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    if (!vm->unmet || cli_view_moving(vm))
        return FALSE;
    add(problems, "vm-unmet", CLI_SEVERITY_CRITICAL, vm->name,
        g_strdup_printf("should be %s: %s", vm->wanted_running ? "running but is not" : "stopped but is not", vm->unmet),
        g_strdup(vm->unmet_remedy ? vm->unmet_remedy : "see 'crm_mon -1'"));
    return TRUE;
}

static void check_vm_state(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    g_autofree char *where = on_node(vm), *typed = ha_vm_name_typed(vm->name);
    const char *node = vm->node ? vm->node : "the VM's host";
    switch ((HaVmState)vm->state) {
    case HA_VM_IO_ERROR:
        add(problems, "vm-io-error", CLI_SEVERITY_CRITICAL, vm->name, g_strdup_printf("paused on an I/O error%s", where),
            g_strdup_printf("restore the VM's storage, then run 'hactl vm resume %s'", typed));
        break;
    case HA_VM_CRASHED:
        add(problems, "vm-crashed", CLI_SEVERITY_CRITICAL, vm->name, g_strdup_printf("crashed%s", where),
            g_strdup_printf("see the VM's log on %s: /var/log/libvirt/qemu/%s.log", node, vm->name));
        break;
    case HA_VM_POSTCOPY_BROKEN:
        add(problems, "vm-postcopy-broken", CLI_SEVERITY_CRITICAL, vm->name,
            g_strdup_printf("post-copy migration was interrupted%s: do not destroy the domain on either host", where),
            g_strdup_printf("restore the network between the two hosts; if the network works and the guest stays frozen for minutes, "
                            "part of its memory is lost: to restart the VM, on %s run 'virsh destroy %s'",
                vm->move_to ? vm->move_to : "the target host", typed));
        break;
    case HA_VM_UNKNOWN:
        add(problems, "vm-unknown", CLI_SEVERITY_WARNING, vm->name, g_strdup_printf("the VM's state%s is unknown", where),
            g_strdup_printf("start hactld and libvirt on %s", node));
        break;
    case HA_VM_ABSENT:
        if (vm->managed && vm->wanted_running && !cli_view_moving(vm))
            add(problems, "vm-down", CLI_SEVERITY_CRITICAL, vm->name, g_strdup("should be running but is not"),
                g_strdup_printf("run 'hactl vm show %s' or 'crm_mon -1' to see why", typed));
        break;
    case HA_VM_PAUSED:
        add(problems, "vm-paused", CLI_SEVERITY_WARNING, vm->name, g_strdup_printf("paused%s", where),
            g_strdup_printf("run 'hactl vm resume %s'", typed));
        break;
    case HA_VM_RUNNING:
    case HA_VM_MIGRATING:
    case HA_VM_INCOMING:
    case HA_VM_STATES:
        break;
    }
}

static void check_vm_move(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    const char *error = vm->last_error ? vm->last_error : vm->failure;
    if (vm->move == HA_MOVE_LOST) {
        add(problems, "move-lost", CLI_SEVERITY_WARNING, vm->name,
            g_strdup_printf("the migration to %s did not finish", vm->move_to ? vm->move_to : "another host"),
            g_strdup("Pacemaker will recover the VM; see 'crm_mon -1'"));
    } else if (vm->block != HA_BLOCK_NONE) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words((HaBlock)vm->block, NULL, vm->name, vm->move_to, &remedy);
        add(problems, "move-blocked", CLI_SEVERITY_WARNING, vm->name,
            g_strdup_printf("should migrate but cannot: %s%s%s", text, error ? ": " : "", error ? error : ""),
            g_strdup(vm->way_out ? vm->way_out
                     : remedy    ? remedy
                                 : "see 'hactl vm show'"));
    } else if (vm->move == HA_MOVE_QUEUED && vm->retry_in_ms > 0) {
        g_autofree char *delay = cli_format_duration(vm->retry_in_ms);
        add(problems, "move-failed", CLI_SEVERITY_WARNING, vm->name,
            g_strdup_printf("migration failed, and the VM keeps running on the source host: %s", error ? error : "no reason given"),
            g_strdup_printf("nothing to do: the migration is retried in %s (%u failed so far)", delay, vm->attempts));
    }
}

static void check_guest(const Hactl__ViewVm *vm, const char *typed, GPtrArray *problems)
{
    const char *why = vm->guest_why ? vm->guest_why : "no reason given";
    if (vm->guest == HA_GUEST_ILL)
        add(problems, "guest-ill", CLI_SEVERITY_CRITICAL, vm->name, g_strdup_printf("the guest has stopped responding: %s", why),
            g_strdup_printf("check the guest's console; to restart the VM, run 'hactl vm restart %s --force'", typed));
    else if (vm->guest == HA_GUEST_SILENT)
        add(problems, "guest-silent", CLI_SEVERITY_WARNING, vm->name,
            g_strdup_printf("the guest has not responded since the VM started: %s", why),
            g_strdup_printf("start the service that the group's health probe checks in the guest, or change the probe with 'hactl "
                            "group set %s health=...'",
                vm->group ? vm->group : HA_GROUP_DEFAULT));
}

static void check_vm(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name), *id = ha_vm_name_id(vm->name);
    if (vm->copies > 1)
        add(problems, "vm-copies", CLI_SEVERITY_CRITICAL, vm->name, g_strdup_printf("is running on %u hosts at once", vm->copies),
            g_strdup_printf("destroy the wrong copy now: run 'virsh destroy %s' on the host where 'crm_mon -1' does not show the VM",
                typed));
    if (vm->shared_disk && vm->shared_with)
        add(problems, "disk-shared", CLI_SEVERITY_CRITICAL, vm->name,
            ha_disk_offence("writes", vm->shared_disk, vm->shared_with, vm->shared_as ? vm->shared_as : ""),
            g_strdup_printf("stop one of the VMs, and give it its own disk with 'hactl vm edit %s'", typed));
    if (vm->differs)
        add(problems, "vm-differs", CLI_SEVERITY_WARNING, vm->name,
            g_strdup_printf("was changed outside the cluster, and the change will be lost at its next start: %s", vm->differs),
            g_strdup_printf("run 'hactl vm edit %s' to keep the change, or undo it with virsh", typed));
    if (vm->has_guest)
        check_guest(vm, typed, problems);
    gboolean explained = check_unmet(vm, problems), panicked = vm->state == HA_VM_CRASHED && vm->guest == HA_GUEST_ILL;
    if (!explained && !panicked)
        check_vm_state(vm, problems);
    check_vm_move(vm, problems);
    if (!explained && vm->failure && vm->block == HA_BLOCK_NONE && vm->move == HA_MOVE_NONE)
        add(problems, "action-failed", CLI_SEVERITY_WARNING, vm->name, g_strdup_printf("an action failed in Pacemaker: %s", vm->failure),
            vm->state == HA_VM_ABSENT ? g_strdup_printf("fix the cause, then run 'hactl vm start %s'", typed)
                                      : g_strdup_printf("fix the cause, then run 'crm_resource --cleanup -r %s'", id));
}

/* Stable: the array is filled in its final order within a severity. */
static GPtrArray *worst_first(GPtrArray *problems)
{
    GPtrArray *sorted = g_ptr_array_new_with_free_func((GDestroyNotify)problem_free);
    for (CliSeverity severity = CLI_SEVERITY_CRITICAL; severity <= CLI_SEVERITY_WARNING; severity++)
        for (guint i = 0; i < problems->len; i++)
            if (((CliProblem *)problems->pdata[i])->severity == severity)
                g_ptr_array_add(sorted, problems->pdata[i]);
    g_ptr_array_unref(problems);
    return sorted;
}

/* A VM that is recovered on the other host finds no disk there, or an old one. */
static void check_disputes(const Hactl__View *view, GPtrArray *problems)
{
    g_autoptr(GPtrArray) disputes = cli_pool_disputes(view);
    for (guint i = 0; i < disputes->len; i++)
        add_static(problems, "storage-disputed", CLI_SEVERITY_CRITICAL, "storage", disputes->pdata[i], CLI_POOL_DISPUTE_REMEDY);
}

/* What VMs, hosts and the cluster stand on: hactld has judged it. */
static void check_ground(const Hactl__View *view, GPtrArray *problems)
{
    for (gsize i = 0; i < view->n_concerns; i++) {
        const Hactl__Concern *concern = view->concerns[i];
        if (concern->severity != HA_GROUND_NOTE)
            add_static(problems, concern->id,
                concern->severity == HA_GROUND_ERROR ? CLI_SEVERITY_CRITICAL : CLI_SEVERITY_WARNING,
                concern->subject ? concern->subject : "cluster", concern->text, concern->remedy);
    }
}

/* Which host and VMs it is about. Of a lost host those that it had. */
static void locate(const Hactl__View *view, GHashTable *vms, CliProblem *problem)
{
    const Hactl__ViewNode *node = cli_view_node(view, problem->subject);
    const Hactl__ViewVm *vm = node ? NULL : g_hash_table_lookup(vms, problem->subject);
    problem->node = g_strdup(node ? node->node : vm ? vm->node : NULL);
    if (vm)
        g_ptr_array_add(problem->vms, g_strdup(vm->name));
    for (gsize i = 0; g_str_equal(problem->kind, "node-lost") && i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->node, problem->node) == 0)
            g_ptr_array_add(problem->vms, g_strdup(view->vms[i]->name));
}

GPtrArray *cli_problem_list(const Hactl__View *view)
{
    GPtrArray *problems = g_ptr_array_new();
    g_autoptr(CliBegin) begin = cli_begin_of_view(view);
    if (begin) {
        add_static(problems, "not-set-up", CLI_SEVERITY_CRITICAL, "cluster", begin->text, begin->remedy);
        return worst_first(problems);
    }
    check_cluster(view, problems);
    check_disputes(view, problems);
    check_ground(view, problems);
    for (gsize i = 0; i < view->n_nodes; i++)
        check_node(view, view->nodes[i], problems);
    for (gsize i = 0; i < view->n_vms; i++)
        check_vm(view->vms[i], problems);
    g_autoptr(GHashTable) vms = g_hash_table_new(g_str_hash, g_str_equal);
    for (gsize i = 0; i < view->n_vms; i++)
        g_hash_table_insert(vms, view->vms[i]->name, view->vms[i]);
    for (guint i = 0; i < problems->len; i++)
        locate(view, vms, problems->pdata[i]);
    return worst_first(problems);
}
