/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_problem.h"

#include "agent/cli/cli_pool_all.h"
#include "agent/cli/show/cli_hardware.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/core/storage/ha_pool_users.h"
#include <string.h>

#include "agent/core/model/ha_group.h"
#include "agent/core/model/ha_guest.h"
#include "agent/core/model/ha_needs.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/util/ha_block_words.h"

#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_pool.h"
#include "agent/cli/show/cli_remedy.h"
#include "agent/cli/cli_view.h"
#include "agent/core/ha_fence.h"
#include "agent/core/util/ha_vm_name.h"

const char *cli_severity_word(HaFindingSeverity severity)
{
    return severity == HA_FINDING_ERROR ? "critical" : "warning";
}

/* ---- cluster ---- */

/* What is missing for one host is missing for it alone; what is missing for all is said once. */
static void check_fencing(const Hactl__View *view, GPtrArray *problems)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        HaFenceGap gap = (HaFenceGap)node->fence_gap;
        gboolean everywhere = gap == HA_FENCE_GAP_OFF || gap == HA_FENCE_GAP_NO_DEVICE;
        if (gap == HA_FENCE_GAP_NO_DEVICE && view->halt)
            continue; /* check_halt has it */
        if (gap != HA_FENCE_GAP_NONE && (i == 0 || !everywhere))
            ha_finding_add(problems, "fencing", HA_FINDING_ERROR, everywhere ? "cluster" : node->node, cli_view_fence_remedy(view, node),
                "%s: %s%s", ha_fence_gap_text(gap), ha_fence_gap_cost(gap),
                view->allow_unfenced ? "" : ", and automatic load balancing and evacuation are disabled");
    }
}

static void add_disarmed(const Hactl__Disarm *disarm, gint64 now_s, GPtrArray *problems)
{
    g_autofree char *until = cli_format_clock(disarm->until_s, now_s);
    ha_finding_add(problems, "disarmed", HA_FINDING_ERROR, "cluster",
        ha_remedy("run `hactl arm` when the work is done, or `hactl disarm --for 30m` for more time"),
        "disarmed by %s until %s%s%s: Pacemaker fences no host, and no VM is started, stopped, migrated or recovered",
        disarm->by ? disarm->by : "an admin", until, disarm->why ? ", " : "", disarm->why ? disarm->why : "");
}

static void add_shutdown(const Hactl__View *view, GPtrArray *problems)
{
    g_autofree char *what = NULL;
    const char *remedy = ha_remedy_split(view->shutdown_text, HA_SPLIT_FIRST, &what);
    if (view->shutdown_text)
        ha_finding_add(problems, "shutdown", HA_FINDING_ERROR, "cluster",
            *remedy ? ha_remedy_received(remedy) : ha_remedy("run `hactl events --follow` to see the progress"), "%s", what);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->shuts_down_alone)
            ha_finding_add(problems, "shutdown", HA_FINDING_ERROR, view->nodes[i]->node,
                ha_remedy("to keep it running, run `hactl shutdown --cancel` on that host"),
                "the host is stopping its VMs and powering off, without the other hosts");
}

/* Whatever is wanted of a VM: Pacemaker does nothing. */
static void check_halt(const Hactl__View *view, GPtrArray *problems)
{
    if (view->disarm)
        add_disarmed(view->disarm, view->time_s, problems);
    else if (view->halt && !view->shutdown_text)
        ha_finding_add(problems, "halted", view->maintenance ? HA_FINDING_WARNING : HA_FINDING_ERROR, "cluster",
            ha_remedy_received(view->halt_remedy), "%s", view->halt);
}

static void check_cluster(const Hactl__View *view, GPtrArray *problems)
{
    add_shutdown(view, problems);
    if (!view->quorate)
        ha_finding_add(problems, "no-quorum", HA_FINDING_ERROR, "cluster",
            ha_remedy("bring the other hosts back or repair the network between them (see `corosync-quorumtool -s`)"),
            "this partition of the cluster has no quorum, so it cannot recover or migrate VMs");
    if (view->awaited) {
        ha_finding_add(problems, "pacemaker-awaited", HA_FINDING_WARNING, "cluster",
            ha_remedy_no_action(
                ha_remedy("nothing to do yet: if this happens repeatedly, run `journalctl -u pacemaker` to see why")),
            "waiting for %s: until then hactl migrates no VM, and this status may be outdated", view->awaited);
        if (!view->pacemaker)
            return;
    } else if (!view->pacemaker) {
        ha_finding_add(problems, "no-pacemaker", HA_FINDING_ERROR, "cluster",
            ha_remedy("run `systemctl status pacemaker` to check that Pacemaker is running"),
            "cannot read Pacemaker's configuration on this host");
        return;
    }
    check_halt(view, problems);
    check_fencing(view, problems);
    if (view->quorate && !view->leader)
        ha_finding_add(problems, "no-leader", HA_FINDING_WARNING, "cluster",
            ha_remedy("a leader is normally elected within seconds; if not, check `journalctl -u hactld`"),
            "there is no leader, so hactl cannot migrate VMs at the moment");
    if (view->capacity_down > 0)
        ha_finding_add(problems, "capacity", HA_FINDING_WARNING, "capacity",
            ha_remedy_join(view->capacity_kept ? ha_remedy_received(view->capacity_kept) : ha_remedy("add memory or a host, or stop VMs"),
                ha_remedy("; run `hactl capacity` to see the effect of each host's failure")),
            "%s", view->capacity ? view->capacity : "not enough capacity");
}

/* ---- nodes ---- */

/* @key: one of ha_needs_is_hosts. Returns: (transfer full) "machine type x86_64/pc-i440fx-7.2". */
static char *host_resource(const char *key)
{
    static const struct {
        const char *prefix, *noun;
    } kinds[] = {{HA_NEEDS_FILE, "file"}, {HA_NEEDS_LINK, "interface"}, {HA_NEEDS_NETWORK, "libvirt network"},
        {HA_NEEDS_ADDRESS, "IP address"}, {HA_NEEDS_USB, "USB device"}, {HA_NEEDS_HUGE_PAGES, "huge pages"}, {HA_NEEDS_PROGRAM, "program"},
        {HA_NEEDS_MACHINE, "machine type"}, {HA_NEEDS_PROCESSORS, "CPU set"}, {HA_NEEDS_NUMA, "NUMA node set"},
        {HA_NEEDS_SECRET, "libvirt secret"}};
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
                              : storage->hangs /* its reason would call it storage */
                                  ? g_strdup_printf("the probe for %s timed out", resource)
                                  : g_strdup(storage->reason);
    g_autofree char *what = NULL;
    const char *remedy = ha_remedy_split(reason, HA_SPLIT_FIRST, &what);
    ha_finding_add(problems, "host-lacks", HA_FINDING_WARNING, node,
        *remedy ? ha_remedy_received(remedy) : ha_remedy("see `hactl node show {}`"), "%s cannot run on the host: %s",
        storage->needed_by ? storage->needed_by : "a VM", what);
}

/* It answers, and something is wrong with it all the same. */
static void check_pool(const char *node, const Hactl__ReportStorage *storage, GPtrArray *problems)
{
    const char *remedy = NULL, *problem = cli_pool_problem(storage, &remedy);
    if (!problem)
        return;
    g_autofree char *left = storage->full_in_s ? cli_format_duration(storage->full_in_s * 1000) : NULL;
    ha_finding_add(problems, "storage-warns", HA_FINDING_WARNING, node, ha_remedy_received(remedy), "pool %s: %s%s%s", storage->key,
        problem, left ? ", full in " : "", left ? left : "");
}

static void check_node_reports(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems)
{
    const Hactl__Report *report = node->report;
    if (node->state == HA_NODE_ONLINE && !node->agent)
        ha_finding_add(problems, "no-hactld", HA_FINDING_WARNING, node->node,
            ha_remedy("run `systemctl status hactld` on {}; if hactld is running, run `hactl check` to look for packet loss"),
            "hactld is not reporting, so the states of the host's VMs are unknown");
    else if (report && report->libvirt == HA_LIBVIRT_AWAY)
        ha_finding_add(problems, "no-libvirt", HA_FINDING_WARNING, node->node, ha_remedy("run `systemctl status libvirtd` on {}"),
            "cannot connect to libvirt: %s", report->libvirt_error ? report->libvirt_error : "no reason given");
    g_autoptr(GPtrArray) unmounted = node->standby ? cli_pool_all(view) : ha_pool_specs_new();
    for (gsize i = 0; report && i < report->n_storage; i++) {
        const Hactl__ReportStorage *storage = report->storage[i];
        if (ha_pool_users_needs_clone(unmounted, storage->key) || g_strcmp0(storage->needed_by, "") == 0)
            continue;
        if (!storage->ok && ha_needs_is_hosts(storage->key))
            check_host(node->node, storage, problems);
        else if (!storage->ok)
            ha_finding_add(problems, "storage-lost", HA_FINDING_WARNING, node->node, ha_remedy("check the connection from {} to the pool"),
                "pool %s is unreachable: %s", storage->key, storage->reason ? storage->reason : "no reason given");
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
    const Hactl__ViewVm *slow = holds_up(view, node);
    g_autofree char *heartbeat = cli_view_heartbeat(node), *seen = heartbeat ? g_strconcat("; ", heartbeat, NULL) : g_strdup("");
    g_autofree char *typed = slow ? ha_vm_name_typed(slow->name) : NULL;
    if (view->disarm)
        ha_finding_add(problems, "node-lost", HA_FINDING_ERROR, node->node,
            ha_remedy("repair the host's network; if the host is down, run `hactl arm --force` to restart its VMs elsewhere"),
            "unreachable, and not fenced while the cluster is disarmed: if the host is down, its VMs are not recovered%s", seen);
    else if (node->fence_gap != HA_FENCE_GAP_NONE)
        ha_finding_add(problems, "node-lost", HA_FINDING_ERROR, node->node,
            ha_remedy_join(cli_view_fence_remedy(view, node),
                ha_remedy("; only if that is impossible, verify in person that the host is powered off (not responding is not enough), "
                          "then run `hactl fence confirm {}`")),
            "lost, and cannot be fenced: %s, so its VMs are not recovered yet%s", ha_fence_gap_text((HaFenceGap)node->fence_gap), seen);
    else if (slow)
        ha_finding_add(problems, "node-lost", HA_FINDING_ERROR, node->node,
            ha_remedy("to power off %s immediately, run `hactl vm stop %s --force`", slow->name, typed),
            "lost, and not fenced yet: Pacemaker is waiting for %s to shut down on %s%s", slow->name, slow->node, seen);
    else
        ha_finding_add(problems, "node-lost", HA_FINDING_ERROR, node->node,
            ha_remedy_no_action(ha_remedy("nothing to do yet: follow the progress with `hactl status --watch`, and run "
                                          "`hactl fence check` if it takes minutes")),
            "lost, and being fenced: its VMs restart elsewhere as soon as the host is off%s", seen);
}

static void check_node(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems)
{
    cli_hardware_problem(view, node, problems);
    if (node->pending)
        ha_finding_add(problems, "node-pending", HA_FINDING_WARNING, node->node,
            ha_remedy("if this lasts longer than a minute, run `systemctl restart hactl-guard` on {}"),
            "Pacemaker has not completed its join, and starts no VM on any host until then");
    else if (node->unjoined)
        ha_finding_add(problems, "pacemaker-unresponsive", HA_FINDING_ERROR, node->node,
            ha_remedy("run `systemctl status pacemaker` and `journalctl -u pacemaker` on {}"),
            "Pacemaker is not responding, but the host is still a corosync member%s",
            node->state == HA_NODE_UNCLEAN && view->fencing && !view->disarm
                ? ": the cluster will fence it, unless Pacemaker has just completed a shutdown there"
                : "");
    else if (node->state == HA_NODE_UNCLEAN)
        check_lost(view, node, problems);
    else if (node->state == HA_NODE_OFFLINE && node->agent)
        ha_finding_add(problems, "node-offline", HA_FINDING_WARNING, node->node, ha_remedy("run `systemctl start pacemaker` on {}"),
            "Pacemaker is not running, but the host is a corosync member");
    else if (node->unseen && view->n_vms > 0)
        ha_finding_add(problems, "node-offline", HA_FINDING_WARNING, node->node,
            ha_remedy("start the host; if it stays down and cannot be fenced, verify in person that it is powered off, then run "
                      "`hactl fence confirm {}`"),
            "offline since the cluster started: no VM starts until it has joined or is fenced");
    else if (node->state == HA_NODE_OFFLINE && view->pacemaker)
        ha_finding_add(problems, "node-offline", HA_FINDING_WARNING, node->node,
            ha_remedy("start the host, and run `systemctl start corosync pacemaker` on {}; if it has never joined the cluster, run "
                      "`hactl join %s` there",
                view->self ? view->self : "HOST"),
            "offline");
    if (node->maintenance)
        ha_finding_add(problems, "node-maintenance", HA_FINDING_WARNING, node->node,
            ha_remedy("run `crm_attribute --node {} --name maintenance --delete` to end maintenance mode"),
            "in maintenance mode: Pacemaker is not managing the host");
    if (node->drain == HA_DRAIN_PARTIAL && !node->n_vms && !node->evacuating)
        ha_finding_add(problems, "drain-partial", HA_FINDING_WARNING, node->node,
            ha_remedy("run `hactl drain {} --dry-run` to see what blocks the drain"),
            "the drain is partial: the host runs no VMs, but cannot be put in standby");
    else if (node->drain == HA_DRAIN_PARTIAL)
        ha_finding_add(problems, "drain-partial", HA_FINDING_WARNING, node->node,
            ha_remedy("run `hactl drain {} --dry-run` to see what blocks the drain"),
            "the %s is partial: %u VM%s cannot be migrated", node->evacuating ? "evacuation" : "drain", node->n_vms,
            node->n_vms == 1 ? "" : "s");
    check_node_reports(view, node, problems);
}

/* ---- VMs ---- */

/* Returns: FALSE when nothing is known to keep it from being as it is wanted. */
static gboolean check_unmet(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    if (!vm->unmet || cli_view_moving(vm))
        return FALSE;
    ha_finding_add(problems, "vm-unmet", HA_FINDING_ERROR, vm->name,
        vm->unmet_remedy ? ha_remedy_received(vm->unmet_remedy) : ha_remedy("see `crm_mon -1`"), "should be %s: %s",
        vm->wanted_running ? "running but is not" : "stopped but is not", vm->unmet);
    return TRUE;
}

static HaRemedy unknown_remedy(const Hactl__View *view, const Hactl__ViewVm *vm)
{
    const Hactl__ViewNode *node = vm->node ? cli_view_node(view, vm->node) : NULL;
    if (node && node->state == HA_NODE_UNCLEAN)
        return ha_remedy("see the problem of %s: its VMs can be recovered only after it has been fenced", vm->node);
    return ha_remedy("start hactld and libvirt on %s", vm->node ? vm->node : "the VM's host");
}

static void check_vm_state(const Hactl__View *view, const Hactl__ViewVm *vm, GPtrArray *problems)
{
    g_autofree char *where = vm->node ? g_strdup_printf(" on %s", vm->node) : g_strdup("");
    const char *node = vm->node ? vm->node : "the VM's host";
    switch ((HaVmState)vm->state) {
    case HA_VM_IO_ERROR:
        ha_finding_add(problems, "vm-io-error", HA_FINDING_ERROR, vm->name,
            ha_remedy("restore the VM's storage, then run `hactl vm resume {}`; if it pauses again although the "
                      "storage works, run `hactl vm restart {} --force`"),
            "paused on an I/O error%s", where);
        break;
    case HA_VM_CRASHED:
        ha_finding_add(problems, "vm-crashed", HA_FINDING_ERROR, vm->name,
            ha_remedy("see the VM's log on %s: /var/log/libvirt/qemu/%s.log", node, vm->name), "crashed%s", where);
        break;
    case HA_VM_POSTCOPY_BROKEN:
        ha_finding_add(problems, "vm-postcopy-broken", HA_FINDING_ERROR, vm->name,
            ha_remedy("restore the network between the two hosts; if the network works and the guest stays frozen for minutes, part of its "
                      "memory is lost: to restart the VM, on %s run `virsh destroy {}`",
                vm->move_to ? vm->move_to : "the target host"),
            "post-copy migration was interrupted%s: do not destroy the domain on either host", where);
        break;
    case HA_VM_UNKNOWN:
        ha_finding_add(problems, "vm-unknown", HA_FINDING_WARNING, vm->name, unknown_remedy(view, vm), "the VM's state%s is unknown", where);
        break;
    case HA_VM_ABSENT:
        if (vm->managed && vm->wanted_running && !cli_view_moving(vm))
            ha_finding_add(problems, "vm-down", HA_FINDING_ERROR, vm->name, ha_remedy("run `hactl vm show {}` or `crm_mon -1` to see why"),
                "should be running but is not");
        break;
    case HA_VM_PAUSED:
        ha_finding_add(problems, "vm-paused", HA_FINDING_WARNING, vm->name, ha_remedy("run `hactl vm resume {}`"), "paused%s", where);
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
        ha_finding_add(problems, "move-lost", HA_FINDING_WARNING, vm->name, ha_remedy("Pacemaker will recover the VM; see `crm_mon -1`"),
            "the migration to %s did not finish", vm->move_to ? vm->move_to : "another host");
    } else if (vm->block != HA_BLOCK_NONE) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words((HaBlock)vm->block, NULL, vm->name, vm->move_to, &remedy);
        g_autofree char *delay = cli_format_duration(vm->retry_in_ms);
        if (vm->block == HA_BLOCK_FAILED && vm->retry_in_ms > 0) {
            g_free(remedy);
            remedy = g_strdup_printf("fix the reported cause; the migration is retried in %s", delay);
        }
        const char *way_out = vm->way_out ? vm->way_out : remedy;
        ha_finding_add(problems, "move-blocked", HA_FINDING_WARNING, vm->name,
            way_out ? ha_remedy_received(way_out) : ha_remedy("see `hactl vm show {}`"), "should migrate but cannot: %s%s%s", text,
            error ? ": " : "", error ? error : "");
    } else if (vm->move == HA_MOVE_QUEUED && vm->retry_in_ms > 0) {
        g_autofree char *delay = cli_format_duration(vm->retry_in_ms);
        ha_finding_add(problems, "move-failed", HA_FINDING_WARNING, vm->name,
            ha_remedy_no_action(
                ha_remedy("nothing to do: the migration is retried in %s (%u failed so far)", delay, vm->attempts)),
            "migration failed, and the VM keeps running on the source host: %s", error ? error : "no reason given");
    }
}

static void check_guest(const Hactl__ViewVm *vm, GPtrArray *problems)
{
    const char *why = vm->guest_why ? vm->guest_why : "no reason given";
    if (vm->guest == HA_GUEST_ILL)
        ha_finding_add(problems, "guest-ill", HA_FINDING_ERROR, vm->name,
            ha_remedy("check the guest's console; to restart the VM, run `hactl vm restart {} --force`"),
            "the guest has stopped responding: %s", why);
    else if (vm->guest == HA_GUEST_SILENT)
        ha_finding_add(problems, "guest-silent", HA_FINDING_WARNING, vm->name,
            ha_remedy("start the service that the group's health probe checks in the guest, or change the probe with "
                      "`hactl group set %s health=...`",
                vm->group ? vm->group : HA_GROUP_DEFAULT),
            "the guest has not responded since the VM started: %s", why);
}

static void check_vm(const Hactl__View *view, const Hactl__ViewVm *vm, GPtrArray *problems)
{
    g_autofree char *id = ha_vm_name_id(vm->name);
    if (vm->copies > 1)
        ha_finding_add(problems, "vm-copies", HA_FINDING_ERROR, vm->name,
            ha_remedy("destroy the wrong copy now: run `virsh destroy {}` on the host where `crm_mon -1` does not show the VM"),
            "is running on %u hosts at once", vm->copies);
    g_autofree char *offence = vm->shared_disk && vm->shared_with
                                   ? ha_disk_offence("writes", vm->shared_disk, vm->shared_with, vm->shared_as ? vm->shared_as : "")
                                   : NULL;
    if (offence)
        ha_finding_add(problems, "disk-shared", HA_FINDING_ERROR, vm->name,
            ha_remedy("stop one of the VMs, and give it its own disk with `hactl vm edit {}`"), "%s", offence);
    if (vm->differs)
        ha_finding_add(problems, "vm-differs", HA_FINDING_WARNING, vm->name,
            ha_remedy("run `hactl vm edit {}` to keep the change, or undo it with virsh"),
            "was changed outside the cluster, and the change will be lost at its next start: %s", vm->differs);
    if (vm->has_guest)
        check_guest(vm, problems);
    gboolean explained = check_unmet(vm, problems), panicked = vm->state == HA_VM_CRASHED && vm->guest == HA_GUEST_ILL;
    if (!explained && !panicked)
        check_vm_state(view, vm, problems);
    check_vm_move(vm, problems);
    if (!explained && vm->failure && vm->block == HA_BLOCK_NONE && vm->move == HA_MOVE_NONE)
        ha_finding_add(problems, "action-failed", HA_FINDING_WARNING, vm->name,
            vm->state == HA_VM_ABSENT ? ha_remedy("fix the cause, then run `hactl vm start {}`")
                                      : ha_remedy("fix the cause, then run `crm_resource --cleanup -r %s`", id),
            "an action failed in Pacemaker: %s", vm->failure);
}

/* A VM that is recovered on the other host finds no disk there, or an old one. */
static void check_disputes(const Hactl__View *view, GPtrArray *problems)
{
    g_autoptr(GPtrArray) disputes = cli_pool_disputes(view);
    for (guint i = 0; i < disputes->len; i++)
        ha_finding_add(problems, "storage-disputed", HA_FINDING_ERROR, "storage", ha_remedy(CLI_POOL_DISPUTE_REMEDY), "%s",
            (const char *)disputes->pdata[i]);
}

GPtrArray *cli_problem_list(const Hactl__View *view)
{
    GPtrArray *problems = ha_findings_new();
    HaFinding *begin = cli_begin_of_view(view);
    if (begin) {
        g_ptr_array_add(problems, begin);
        return problems;
    }
    check_cluster(view, problems);
    check_disputes(view, problems);
    cli_jobs_problems(view, problems);
    for (gsize i = 0; i < view->n_concerns; i++)
        if (view->concerns[i]->severity != HA_FINDING_NOTE)
            cli_view_concern(view->concerns[i], problems);
    for (gsize i = 0; i < view->n_nodes; i++)
        check_node(view, view->nodes[i], problems);
    for (gsize i = 0; i < view->n_vms; i++)
        check_vm(view, view->vms[i], problems);
    ha_findings_sort(problems);
    return problems;
}

/* Which host and VMs it is about. Of a lost host those that it had. */
static void locate(JsonBuilder *json, const Hactl__View *view, GHashTable *vms, const HaFinding *problem)
{
    const Hactl__ViewNode *node = cli_view_node(view, problem->subject);
    const Hactl__ViewVm *vm = node ? NULL : g_hash_table_lookup(vms, problem->subject);
    cli_json_text(json, "node", node ? node->node : vm ? vm->node : NULL);
    json_builder_set_member_name(json, "vms");
    json_builder_begin_array(json);
    if (vm)
        json_builder_add_string_value(json, vm->name);
    for (gsize i = 0; g_str_equal(problem->id, "node-lost") && i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->node, problem->subject) == 0)
            json_builder_add_string_value(json, view->vms[i]->name);
    json_builder_end_array(json);
}

void cli_problem_json(JsonBuilder *json, const Hactl__View *view)
{
    g_autoptr(GPtrArray) problems = cli_problem_list(view);
    g_autoptr(GHashTable) vms = g_hash_table_new(g_str_hash, g_str_equal);
    for (gsize i = 0; i < view->n_vms; i++)
        g_hash_table_insert(vms, view->vms[i]->name, view->vms[i]);
    json_builder_begin_array(json);
    for (guint i = 0; i < problems->len; i++) {
        const HaFinding *problem = problems->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "severity", cli_severity_word(problem->severity));
        cli_json_text(json, "kind", problem->id);
        cli_json_text(json, "subject", problem->subject);
        locate(json, view, vms, problem);
        cli_json_text(json, "text", problem->text);
        cli_remedy_json(json, problem->remedy, problem->commands);
        if (problem->no_action)
            json_builder_add_boolean_value(json_builder_set_member_name(json, "no_action"), TRUE);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}
