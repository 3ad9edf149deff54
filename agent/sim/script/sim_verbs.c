/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/script/sim_verbs.h"

#include <string.h>

#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_disarm.h"
#include "agent/sim/sim_faults.h"
#include "agent/sim/sim_fence.h"
#include "agent/sim/sim_guest.h"
#include "agent/sim/sim_groups.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_leave.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_pool.h"
#include "agent/sim/sim_rest.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/script/sim_verbs_private.h"
#include "agent/sim/sim_shutdown.h"

#define SETTLE_MS 600000
#define START_MS 20000
#define HACTLD_RESTART_MS 5000 /* systemd's RestartSec */

/* ---- the cluster, before "start" ---- */

static gboolean do_nodes(SimVerbs *verbs, const Args *args)
{
    gint64 seed = 1;
    if (verbs->sim || args->number < 1 || args->number > SIM_NODES_MAX ||
        (is(verbs, 2, "seed") && !g_ascii_string_to_signed(word(verbs, 3), 10, 1, G_MAXINT64, &seed, NULL)))
        return FALSE;
    verbs->sim = sim_new((guint64)seed, (guint)args->number);
    verbs->sim->verbose = verbs->verbose;
    return TRUE;
}

static gboolean do_limit(SimVerbs *verbs, const Args *args)
{
    verbs->sim->migration_limit = (guint32)args->number;
    return TRUE;
}

static gboolean do_pins(SimVerbs *verbs, const Args *args)
{
    verbs->sim->no_movers = TRUE;
    return TRUE;
}

static gboolean do_memory(SimVerbs *verbs, const Args *args)
{
    verbs->sim->nodes[args->nodes[0]].mem_mib = (guint64)args->number;
    return TRUE;
}

static gboolean do_vm(SimVerbs *verbs, const Args *args)
{
    if (!ha_name_check(word(verbs, 1)) || verbs->sim->n_vms == SIM_VMS_MAX)
        return FALSE;
    SimVm *vm = &verbs->sim->vms[sim_add_vm(verbs->sim, word(verbs, 1), args->nodes[0], (guint64)args->number)];
    if (is(verbs, 4, "local-disk"))
        vm->local_disk = g_strdup("/srv/local.qcow2");
    if (is(verbs, 4, "host-device"))
        vm->host_device = g_strdup("PCI device 0000:01:00.0");
    return TRUE;
}

static gboolean do_start(SimVerbs *verbs, const Args *args)
{
    sim_start(verbs->sim);
    verbs->started = TRUE;
    sim_run_until(verbs->sim, verbs->sim->now_ms + START_MS);
    return TRUE;
}

/* ---- admins ---- */

gboolean sim_verbs_send(SimVerbs *verbs, HaRequest *request)
{
    Sim *sim = verbs->sim;
    guint at = 0;
    while (at + 1 < sim->n_nodes && !sim_daemon_running(sim, at))
        at++;
    g_free(request->by);
    request->by = g_strdup_printf("root@%s", sim_node_name(sim, at));
    sim_daemon_ask(sim, at, request);
    return TRUE;
}

static gboolean ask(SimVerbs *verbs, HaRequestKind kind, const Args *args)
{
    HaRequest *request = ha_request_new(kind, 0);
    if (args->n_nodes)
        request->node = g_strdup(sim_node_name(verbs->sim, args->nodes[0]));
    if (args->vm != SIM_NOBODY)
        request->vm = g_strdup(verbs->sim->vms[args->vm].name);
    request->restart = is(verbs, 2, "restart");
    request->force = is(verbs, 2, "force");
    request->copies = is(verbs, 2, "copy");
    request->suspends_rules = is(verbs, 2, "suspend-rules") || is(verbs, 3, "suspend-rules");
    request->returning = is(verbs, 2, "return");
    return sim_verbs_send(verbs, request);
}

static gboolean do_drain(SimVerbs *verbs, const Args *args)
{
    return ask(verbs, HA_REQUEST_DRAIN, args);
}

static gboolean do_undrain(SimVerbs *verbs, const Args *args)
{
    return ask(verbs, HA_REQUEST_UNDRAIN, args);
}

static gboolean ask_for_site(SimVerbs *verbs, HaRequestKind kind, const Args *args)
{
    HaRequest *request = ha_request_new(kind, 0);
    request->returning = is(verbs, 2, "return");
    request->suspends_rules = is(verbs, 2, "suspend-rules");
    request->nodes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < verbs->sim->n_nodes; i++)
        if (g_strcmp0(verbs->sim->nodes[i].site, args->site) == 0)
            g_ptr_array_add(request->nodes, g_strdup(sim_node_name(verbs->sim, i)));
    request->node = g_ptr_array_steal_index(request->nodes, 0);
    return sim_verbs_send(verbs, request);
}

static gboolean do_drain_site(SimVerbs *verbs, const Args *args)
{
    return ask_for_site(verbs, HA_REQUEST_DRAIN, args);
}

static gboolean do_undrain_site(SimVerbs *verbs, const Args *args)
{
    return ask_for_site(verbs, HA_REQUEST_UNDRAIN, args);
}

static gboolean do_migrate(SimVerbs *verbs, const Args *args)
{
    Args with_node = *args;
    if (*word(verbs, 2) && !read_node(verbs, 2, &with_node.nodes[with_node.n_nodes++]))
        return FALSE;
    return ask(verbs, HA_REQUEST_MIGRATE, &with_node);
}

static gboolean do_stop(SimVerbs *verbs, const Args *args)
{
    return ask(verbs, HA_REQUEST_VM_STOP, args);
}

static gboolean do_restart(SimVerbs *verbs, const Args *args)
{
    return ask(verbs, HA_REQUEST_VM_RESTART, args);
}

static gboolean do_run(SimVerbs *verbs, const Args *args)
{
    return ask(verbs, HA_REQUEST_VM_START, args);
}

static gboolean do_disarm(SimVerbs *verbs, const Args *args)
{
    sim_disarm_ask(verbs->sim, 0, args->number);
    return args->number > 0;
}

static gboolean do_arm(SimVerbs *verbs, const Args *args)
{
    (void)args;
    sim_disarm_ask(verbs->sim, 0, 0);
    return TRUE;
}

static gboolean do_shutdown(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    HaRequest *request = sim_shutdown_request(word(verbs, 1));
    return request && sim_verbs_send(verbs, request);
}

static gboolean do_standby(SimVerbs *verbs, const Args *args)
{
    sim_pacemaker_standby(verbs->sim, args->nodes[0], args->on);
    return TRUE;
}

static gboolean do_reboot(SimVerbs *verbs, const Args *args)
{
    const SimNode *node = &verbs->sim->nodes[args->nodes[0]];
    if (!node->powered || node->leaving_s)
        return FALSE;
    sim_leave_begin(verbs->sim, args->nodes[0]);
    return TRUE;
}

/* "update", "update stop", or of hosts alone: "update node1 node2". */
static gboolean do_update(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    gboolean stop = is(verbs, 1, "stop");
    HaRequest *request = ha_request_new(stop ? HA_REQUEST_UPDATE_STOP : HA_REQUEST_UPDATE, 0);
    request->update = stop ? NULL : ha_update_new();
    for (guint i = 1; !stop && *word(verbs, i); i++) {
        if (is(verbs, i, "suspend-rules"))
            request->update->suspends_rules = TRUE;
        else
            g_ptr_array_add(request->update->left, g_strdup(word(verbs, i)));
    }
    return sim_verbs_send(verbs, request);
}

static gboolean do_updates(SimVerbs *verbs, const Args *args)
{
    SimNode *node = &verbs->sim->nodes[args->nodes[0]];
    node->updates_fail = args->on;
    node->updates_keep = is(verbs, 3, "keep");
    return TRUE;
}

static gboolean do_replicas(SimVerbs *verbs, const Args *args)
{
    verbs->sim->resync_ms = args->number * 1000;
    return TRUE;
}

static gboolean do_confirm(SimVerbs *verbs, const Args *args)
{
    sim_fence_confirm(verbs->sim, args->nodes[0]);
    return TRUE;
}

/* ---- groups: there from the beginning, or asked for by an admin ---- */

static gboolean do_group(SimVerbs *verbs, const Args *args)
{
    const char *name = word(verbs, 1);
    if (!ha_name_check(name))
        return FALSE;
    const SimGroup *there = sim_rules_find(verbs->sim, name);
    g_autoptr(HaGroup) policy = there ? ha_group_copy(there->policy) : ha_group_new(name);
    for (guint i = 2; *word(verbs, i); i++)
        if (!sim_groups_set(policy, word(verbs, i)))
            return FALSE;
    if (!verbs->started) {
        sim_rules_set(verbs->sim, policy);
        return TRUE;
    }
    HaRequest *request = ha_request_new(HA_REQUEST_GROUP_SET, 0);
    request->group = g_steal_pointer(&policy);
    request->creating = there == NULL;
    return sim_verbs_send(verbs, request);
}

static gboolean do_join(SimVerbs *verbs, const Args *args)
{
    if (!sim_rules_find(verbs->sim, word(verbs, 2)))
        return FALSE;
    if (!verbs->started) {
        sim_rules_join(verbs->sim, args->vm, word(verbs, 2));
        return TRUE;
    }
    HaRequest *request = ha_request_new(HA_REQUEST_GROUP_VMS, 0);
    request->group_name = g_strdup(word(verbs, 2));
    request->vms = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(request->vms, g_strdup(verbs->sim->vms[args->vm].name));
    return sim_verbs_send(verbs, request);
}

/* ---- faults ---- */

static gboolean do_kill(SimVerbs *verbs, const Args *args)
{
    guint node;
    if (is(verbs, 1, "all")) {
        sim_faults_kill_all(verbs->sim);
        return TRUE;
    }
    if (!read_node(verbs, 1, &node))
        return FALSE;
    sim_daemon_kill(verbs->sim, node);
    sim_daemon_start(verbs->sim, node, HACTLD_RESTART_MS);
    return TRUE;
}

static gboolean do_hang(SimVerbs *verbs, const Args *args)
{
    sim_daemon_hang(verbs->sim, args->nodes[0], args->on);
    return TRUE;
}

static gboolean do_ignore(SimVerbs *verbs, const Args *args)
{
    verbs->sim->vms[args->vm].stubborn = TRUE;
    return TRUE;
}

static gboolean do_revive(SimVerbs *verbs, const Args *args)
{
    verbs->sim->hactld_gone = FALSE;
    for (guint i = 0; i < verbs->sim->n_nodes; i++)
        sim_daemon_start(verbs->sim, i, 0);
    return TRUE;
}

static gboolean do_power(SimVerbs *verbs, const Args *args)
{
    if (is(verbs, 3, "for-good"))
        verbs->sim->nodes[args->nodes[0]].stays_off = TRUE;
    if (args->on && is(verbs, 3, "early"))
        return sim_fence_boot_early(verbs->sim, args->nodes[0]);
    if (args->on)
        sim_power_on(verbs->sim, args->nodes[0]);
    else
        sim_power_off(verbs->sim, args->nodes[0]);
    return TRUE;
}

static gboolean do_guest(SimVerbs *verbs, const Args *args)
{
    if (args->on) {
        sim_guest_hang(verbs->sim, args->vm);
        return TRUE;
    }
    verbs->sim->vms[args->vm].mute = TRUE;
    sim_guest_boots(&verbs->sim->vms[args->vm]);
    return TRUE;
}

static gboolean do_cut(SimVerbs *verbs, const Args *args)
{
    sim_net_cut(verbs->sim, args->nodes[0]);
    return TRUE;
}

static gboolean do_deafen(SimVerbs *verbs, const Args *args)
{
    sim_net_deafen(verbs->sim, args->nodes[1], args->nodes[0]);
    return TRUE;
}

static gboolean do_split(SimVerbs *verbs, const Args *args)
{
    guint side = 0, node;
    for (guint i = 1; i < g_strv_length(verbs->words); i++) {
        if (!read_node(verbs, i, &node))
            return FALSE;
        side |= 1u << node;
    }
    sim_net_split(verbs->sim, side);
    return side != 0;
}

static gboolean do_heal(SimVerbs *verbs, const Args *args)
{
    sim_net_heal(verbs->sim);
    return TRUE;
}

static gboolean do_libvirt(SimVerbs *verbs, const Args *args)
{
    sim_host_libvirt(verbs->sim, args->nodes[0], !args->on);
    return TRUE;
}

static gboolean do_pacemaker(SimVerbs *verbs, const Args *args)
{
    sim_pacemaker_away(verbs->sim, args->nodes[0], args->on);
    return TRUE;
}

static gboolean do_lose_dc(SimVerbs *verbs, const Args *args)
{
    sim_fence_lose_dc(verbs->sim);
    return TRUE;
}

static gboolean do_slow(SimVerbs *verbs, const Args *args)
{
    verbs->sim->nodes[args->nodes[0]].slow = args->on;
    return TRUE;
}

static gboolean do_clock(SimVerbs *verbs, const Args *args)
{
    sim_clock_step(verbs->sim, args->nodes[0], args->number);
    return TRUE;
}

/* "rate WHAT PERMILLE" */
static gboolean do_rate(SimVerbs *verbs, const Args *args)
{
    Sim *sim = verbs->sim;
    const struct {
        const char *what;
        guint *permille;
    } rates[] = {
        {"migrations-fail", &sim->fail_permille},
        {"migrations-hang", &sim->hang_permille},
        {"migrations-late", &sim->late_permille},
        {"sources-die", &sim->source_dies_permille},
        {"agents-killed", &sim->agent_killed_permille},
        {"writes-lost", &sim->write_fault_permille},
        {"fencing-fails", &sim->fence_fail_permille},
        {"messages-lost", &sim->loss_permille},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rates); i++) {
        if (!is(verbs, 1, rates[i].what))
            continue;
        *rates[i].permille = (guint)args->number;
        return TRUE;
    }
    return FALSE;
}

static gboolean do_hardware(SimVerbs *verbs, const Args *args)
{
    for (HaHealthGrade grade = HA_GRADE_UNKNOWN; grade <= HA_GRADE_FAILING; grade++)
        if (is(verbs, 2, ha_health_grade_name(grade))) {
            sim_alert_set(verbs->sim, args->nodes[0], grade);
            return TRUE;
        }
    return FALSE;
}

static gboolean do_ack(SimVerbs *verbs, const Args *args)
{
    return sim_verbs_send(verbs, sim_alert_ack(verbs->sim, args->nodes[0]));
}

static gboolean do_lies_on(SimVerbs *verbs, const Args *args)
{
    verbs->sim->pools_hang |= is(verbs, 3, "nfs");
    if (verbs->started)
        return FALSE;
    verbs->sim->vms[args->vm].pool = (guint)args->number;
    return TRUE;
}

static gboolean do_lease(SimVerbs *verbs, const Args *args)
{
    verbs->sim->vms[args->vm].lease_ms = args->number * 1000;
    return TRUE;
}

static gboolean do_storage(SimVerbs *verbs, const Args *args)
{
    guint node;
    if (!is(verbs, 3, "all") && !read_node(verbs, 3, &node))
        return FALSE;
    gboolean all = is(verbs, 3, "all");
    for (guint i = all ? 0 : node; i < (all ? verbs->sim->n_nodes : node + 1); i++)
        sim_pool_set(verbs->sim, i, (guint)args->number, args->on);
    return TRUE;
}

/* ---- time ---- */

static gboolean do_wait(SimVerbs *verbs, const Args *args)
{
    char *end;
    gdouble seconds = g_ascii_strtod(word(verbs, 1), &end);
    if (end == word(verbs, 1) || *end || !(seconds > 0 && seconds < 1e6))
        return FALSE;
    sim_run_until(verbs->sim, verbs->sim->now_ms + (gint64)(seconds * 1000));
    return TRUE;
}

static gboolean do_settle(SimVerbs *verbs, const Args *args)
{
    sim_run_until(verbs->sim, verbs->sim->now_ms + 2000);
    sim_rest_settle(verbs->sim, SETTLE_MS);
    return TRUE;
}

/* ---- the table ---- */

static const SimVerb table[] = {
    {"nodes", "N [seed S]", "create the hosts node1 to nodeN, with 16 GiB each", do_nodes},
    {"limit", "N", "set Pacemaker's migration-limit", do_limit},
    {"pacemaker-moves", "", "have Pacemaker carry out all migrations, as with older hosts", do_pins},
    {"memory", "NODE MIB", "set a host's memory", do_memory},
    {"vm", "NAME NODE MIB [local-disk|host-device]", "add a VM that runs on NODE", do_vm},
    {"group", "NAME [KEY=VALUE...]", "create or change a group, with the keys of a manifest", do_group},
    {"join", "VM NAME", "put the VM into the group NAME", do_join},
    {"site", "NAME [NODE...]", "put these hosts into the site NAME", sim_verbs_site},
    {"third-vote", "on|off [SITE]", "run or stop a quorum server, in SITE or else in a separate location", sim_verbs_third_vote},
    {"fencing", "[METHOD...]", "set how hosts are fenced: bmc (default), outlet, site-outlet, watchdog, sbd-disk", sim_verbs_fencing},
    {"start", "", "power on all hosts, and let 20 s pass", do_start},
    {"drain", "NODE [restart|copy|suspend-rules] [suspend-rules]", "like 'hactl drain'", do_drain},
    {"undrain", "NODE [return]", "like 'hactl undrain'", do_undrain},
    {"drain-site", "SITE [suspend-rules]", "like 'hactl drain --site'", do_drain_site},
    {"undrain-site", "SITE [return]", "like 'hactl undrain --site'", do_undrain_site},
    {"migrate", "VM [NODE]", "like 'hactl migrate'", do_migrate},
    {"stop", "VM [force]", "like 'hactl vm stop'", do_stop},
    {"restart", "VM [force]", "like 'hactl vm restart'", do_restart},
    {"run", "VM", "like 'hactl vm start'", do_run},
    {"disarm", "SECONDS", "like 'hactl disarm --for SECONDS' on the first host", do_disarm},
    {"arm", "", "like 'hactl arm --force' on the first host", do_arm},
    {"shutdown", "[SECONDS|cancel|resume]", "like 'hactl shutdown'", do_shutdown},
    {"standby", "NODE on|off", "set or clear standby outside hactl, as with crm_standby", do_standby},
    {"reboot", "NODE", "reboot a host cleanly without a drain: its VMs migrate first", do_reboot},
    {"update", "[stop|suspend-rules|NODE...]", "like 'hactl update'", do_update},
    {"updates", "NODE fail|work [keep]", "make package updates fail or work; keep: hold a package back", do_updates},
    {"replicas", "N", "the hosts hold replicated storage, which needs N seconds to catch up after a boot", do_replicas},
    {"confirm", "NODE", "like 'hactl fence confirm'", do_confirm},
    {"power", "on|off NODE [for-good|early]", "switch a host's power; for-good: it does not boot after fencing; early: it boots before that", do_power},
    {"cord", "out|in NODE", "take the power from a host and its BMC, or restore it", sim_verbs_cord},
    {"site-power", "on|off SITE", "switch the power of a whole site, with its BMCs", sim_verbs_site_power},
    {"site-cut", "SITE [fencing|all]", "cut the cluster's link to a site; fencing: also to its fence devices; all: isolate it", sim_verbs_site_cut},
    {"guest", "VM hangs|mute", "the guest stops responding (hangs) or never responds (mute)", do_guest},
    {"kill", "[NODE|all]", "kill hactld, which restarts after 5 s; all: on every host, until revive", do_kill},
    {"hang", "NODE on|off", "suspend or resume hactld, as with SIGSTOP", do_hang},
    {"ignore", "VM", "make the guest ignore shutdown requests", do_ignore},
    {"revive", "", "start hactld again on every host", do_revive},
    {"cut", "NODE", "disconnect a host from the network", do_cut},
    {"deafen", "NODE NODE", "drop the second host's messages to the first", do_deafen},
    {"split", "[NODE...]", "partition the network between these hosts and the others", do_split},
    {"heal", "", "repair all network faults", do_heal},
    {"libvirt", "NODE away|back", "make libvirt on a host unavailable, or available again", do_libvirt},
    {"pacemaker", "NODE away|back", "make the CIB on a host unreadable, or readable again", do_pacemaker},
    {"lose-dc", "", "kill Pacemaker's controller on the DC", do_lose_dc},
    {"slow", "NODE on|off", "slow down a host's disks", do_slow},
    {"clock", "NODE SECONDS", "step a host's clock", do_clock},
    {"rate", "WHAT PERMILLE",
        "set the probability of a fault: migrations-fail, migrations-hang, migrations-late, sources-die, agents-killed, writes-lost, fencing-fails, "
        "messages-lost",
        do_rate},
    {"hardware", "NODE GRADE", "set the hardware grade: healthy, watch, degraded, failing or unknown", do_hardware},
    {"lies-on", "VM POOL [nfs]", "before start: put the VM's disk on pool 1 or 2; nfs: I/O to any lost pool hangs", do_lies_on},
    {"lease", "VM N", "keep the VM's image locked for N seconds after its host fails", do_lease},
    {"storage", "lost|back POOL [NODE|all]", "disconnect a host from a pool, or reconnect it", do_storage},
    {"ack", "NODE", "like 'hactl alert ack'", do_ack},
    {"wait", "TIME", "let TIME seconds pass", do_wait},
    {"settle", "", "wait until the cluster is stable", do_settle},
};

/* Returns: NULL after the last one. */
static const SimVerb *nth_verb(gsize n)
{
    const SimVerb *verb = n < G_N_ELEMENTS(table) ? &table[n] : &sim_verbs_life[n - G_N_ELEMENTS(table)];
    return verb->word ? verb : NULL;
}

static const SimVerb *find_verb(const char *name)
{
    gsize i = 0;
    while (nth_verb(i) && g_strcmp0(nth_verb(i)->word, name) != 0)
        i++;
    return nth_verb(i);
}

static char *unknown_verb(const char *typed)
{
    g_autoptr(GPtrArray) known = g_ptr_array_new();
    for (gsize i = 0; nth_verb(i); i++)
        g_ptr_array_add(known, (char *)nth_verb(i)->word);
    g_autofree char *guess = sim_verbs_guess(typed, known);
    return g_strdup_printf("there is no command \"%s\"%s; 'hactl-sim whatif --help' lists the commands", typed, guess);
}

/* Returns: (transfer full) why it was not done; NULL if it was. */
static char *do_words(SimVerbs *verbs)
{
    const SimVerb *verb = find_verb(word(verbs, 0));
    Args args;
    if (!verb)
        return unknown_verb(word(verbs, 0));
    if (!verbs->sim && verb->fn != do_nodes)
        return g_strdup("there is no cluster yet; begin with \"nodes N\"");
    char *wrong = read_arguments(verbs, verb, &args);
    if (wrong || verb->fn(verbs, &args))
        return wrong;
    return g_strdup_printf("a value is invalid, or this is not possible at that point; the command is \"%s %s\": %s",
        verb->word, verb->arguments, verb->summary);
}

gboolean sim_verbs_do(SimVerbs *verbs, const char *line, char **ret_why)
{
    verbs->words = g_strsplit(line, " ", -1);
    g_autofree char *wrong = do_words(verbs);
    g_clear_pointer(&verbs->words, g_strfreev);
    if (wrong)
        *ret_why = g_strdup_printf("\"%s\": %s", line, wrong);
    return !wrong;
}

char *sim_verbs_help(void)
{
    GString *text = g_string_new(NULL);
    for (gsize i = 0; nth_verb(i); i++) {
        g_autofree char *usage = g_strdup_printf("%s %s", nth_verb(i)->word, nth_verb(i)->arguments);
        g_string_append_printf(text, "  %-42s %s\n", usage, nth_verb(i)->summary);
    }
    return g_string_free(text, FALSE);
}
