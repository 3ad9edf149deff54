/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The simulator's commands for ordinary events (sim_life.h), and for balancing. */
#include "agent/sim/script/sim_verbs_private.h"
#include "agent/core/entry/ha_explain.h"
#include "agent/core/util/ha_quiet.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_progress.h"

#define AWAIT_MS 600000
#define AWAIT_STEP_MS 10

static gboolean do_hook(SimVerbs *verbs, const Args *args)
{
    sim_life_hook(verbs->sim, args->vm, args->on);
    return TRUE;
}

static gboolean do_hook_to(SimVerbs *verbs, const Args *args)
{
    sim_life_hook_to(verbs->sim, args->vm, args->nodes[0], args->on);
    return TRUE;
}

static gboolean do_location(SimVerbs *verbs, const Args *args)
{
    if (verbs->started)
        sim_life_locate(verbs->sim, args->vm, args->nodes[0], (gint)args->number);
    else
        verbs->sim->vms[args->vm].life.locations[args->nodes[0]] = (gint)args->number;
    return TRUE;
}

static gboolean do_disk_job(SimVerbs *verbs, const Args *args)
{
    return sim_life_disk_job(verbs->sim, args->vm, args->on);
}

static gboolean do_crash(SimVerbs *verbs, const Args *args)
{
    sim_life_end(verbs->sim, args->vm, HA_END_CRASHED);
    return TRUE;
}

static gboolean do_guest_off(SimVerbs *verbs, const Args *args)
{
    return sim_life_end(verbs->sim, args->vm, HA_END_SHUT_DOWN);
}

static gboolean do_edit(SimVerbs *verbs, const Args *args)
{
    return sim_verbs_send(verbs, sim_life_edit(verbs->sim, args->vm));
}

static gboolean do_load(SimVerbs *verbs, const Args *args)
{
    verbs->sim->vms[args->vm].cpu_permille = (guint32)args->number * 10;
    return TRUE;
}

static gboolean do_balance(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    gboolean memory = is(verbs, 1, "memory");
    return (memory || !*word(verbs, 1)) &&
           sim_verbs_send(verbs, ha_request_new(memory ? HA_REQUEST_EVEN_MEMORY : HA_REQUEST_BALANCE, 0));
}

static gboolean do_balancer(SimVerbs *verbs, const Args *args)
{
    Sim *sim = verbs->sim;
    sim->balance_level = args->on ? "aggressive" : "off";
    sim->balance_memory = is(verbs, 2, "memory");
    if (verbs->started)
        sim_pacemaker_changed(sim);
    return sim->balance_memory || !*word(verbs, 2);
}

static gboolean do_quiet(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    HaQuiet quiet;
    if (!ha_quiet_parse(word(verbs, 1), &quiet))
        return FALSE;
    verbs->sim->quiet = g_intern_string(word(verbs, 1));
    if (verbs->started)
        sim_pacemaker_changed(verbs->sim);
    return TRUE;
}

static gboolean do_older(SimVerbs *verbs, const Args *args)
{
    verbs->sim->nodes[args->nodes[0]].older = args->on;
    return TRUE;
}

static gboolean do_explain(SimVerbs *verbs, const Args *args)
{
    Sim *sim = verbs->sim;
    guint leader = verbs->started ? sim_daemon_leader(sim) : SIM_NOBODY;
    const char *vm = sim->vms[args->vm].name;
    g_autoptr(GPtrArray) lines = leader == SIM_NOBODY ? NULL : ha_explain(sim_daemon_core(sim, leader), vm, NULL);
    for (guint i = 0; lines && i < lines->len; i++)
        if (strstr(lines->pdata[i], word(verbs, 2)))
            sim_tell(sim, "explain %s: %s", vm, (const char *)lines->pdata[i]);
    return lines != NULL;
}

static gboolean do_await(SimVerbs *verbs, const Args *args)
{
    Sim *sim = verbs->sim;
    SimPhase phase = SIM_PHASE_QUEUED;
    while (phase < SIM_PHASES && !is(verbs, 2, sim_life_phase_word(phase)))
        phase++;
    gint64 until_ms = sim->now_ms + AWAIT_MS;
    while (phase < SIM_PHASES && sim_life_phase(sim, args->vm) != phase && sim->now_ms < until_ms && !sim->failed)
        sim_run_until(sim, sim->now_ms + AWAIT_STEP_MS);
    return sim->failed || sim_life_phase(sim, args->vm) == phase;
}

static HaRequest *alert_request(const SimVerbs *verbs, HaRequestKind kind, guint node)
{
    HaRequest *request = ha_request_new(kind, 0);
    request->node = g_strdup(sim_node_name(verbs->sim, node));
    return request;
}

static gboolean do_clear(SimVerbs *verbs, const Args *args)
{
    return sim_verbs_send(verbs, alert_request(verbs, HA_REQUEST_ALERT_CLEAR, args->nodes[0]));
}

static gboolean do_mute(SimVerbs *verbs, const Args *args)
{
    HaRequest *request = alert_request(verbs, HA_REQUEST_ALERT_MUTE, args->nodes[0]);
    request->for_s = args->number;
    return sim_verbs_send(verbs, request);
}

static gboolean do_progress(SimVerbs *verbs, const Args *args G_GNUC_UNUSED)
{
    sim_progress_await(verbs->sim);
    return TRUE;
}

const SimVerb sim_verbs_life[] = {
    {"hook", "VM refuses|agrees", "have a hook refuse the VM's migrations, or allow them again", do_hook},
    {"hook-to", "VM NODE refuses|agrees", "like hook, but only for migrations to NODE", do_hook_to},
    {"location", "VM NODE SCORE", "set an admin's location constraint; 1000000 is INFINITY, and 0 removes it",
        do_location},
    {"disk-job", "VM begins|ends", "begin or end a block job, which prevents the VM's migration", do_disk_job},
    {"crash", "VM", "crash the VM", do_crash},
    {"guest-off", "VM", "shut the VM down from inside the guest", do_guest_off},
    {"edit", "VM", "like 'hactl vm edit'", do_edit},
    {"load", "VM N", "make the VM use N percent of a core", do_load},
    {"balance", "[memory]", "like 'hactl balance'; memory: with '--by memory'", do_balance},
    {"balancer", "on|off [memory]", "turn automatic balancing on or off; memory: also even out memory", do_balancer},
    {"quiet", "HOURS", "set the quiet hours, such as 13:00-14:00; the simulation begins at 13:46", do_quiet},
    {"older", "NODE on|off", "have a host report as a hactl without failback does", do_older},
    {"explain", "VM WORD", "show the lines of 'hactl explain VM' that contain WORD", do_explain},
    {"clear", "NODE", "like 'hactl alert clear'", do_clear},
    {"mute", "NODE N", "like 'hactl alert mute --for N'; 0: without an end", do_mute},
    {"await", "VM PHASE", "wait until the VM's migration is queued, copying or arrived", do_await},
    {"progress", "", "wait until every migration that is due and possible is done, and keep checking that",
        do_progress},
    {NULL},
};
