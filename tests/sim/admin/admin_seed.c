/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/admin/admin.h"

#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_disarm.h"
#include "agent/sim/sim_life.h"

#define STARTED_MS 20000
#define DISARMED_S 3600
#define FOCUS_PERCENT 60 /* of the steps concern the same host, so that they meet */

static const char *const commands[] = {
    "hactl drain NODE",
    "hactl drain NODE",
    "hactl drain NODE --wait=no",
    "hactl drain NODE OTHER",
    "hactl undrain NODE",
    "hactl undrain NODE --return",
    "hactl undrain NODE --return",
    "hactl migrate VM",
    "hactl migrate VM --to NODE",
    "hactl migrate VM --wait=no",
    "hactl vm stop VM",
    "hactl vm start VM",
    "hactl vm restart VM",
    "hactl balance --by memory",
    "hactl alert raise NODE --severity critical",
    "hactl alert clear NODE",
    "hactl update --hosts NODE",
    "hactl explain NODE",
    "hactl explain VM",
};

typedef enum { EVENT_FAILING, EVENT_HEALTHY, EVENT_HOOK, EVENT_LOCATION, EVENT_CRASH, EVENT_DISARM, EVENTS } Event;

static guint draw(const Admin *admin, guint n)
{
    return (guint)g_rand_int_range(admin->rand, 0, (gint32)n);
}

static void type_command(Admin *admin, guint node, guint vm)
{
    Sim *sim = admin->sim;
    g_autoptr(GString) command = g_string_new(commands[draw(admin, G_N_ELEMENTS(commands))]);
    g_autofree char *quoted = g_shell_quote(sim->vms[vm].name);
    g_string_replace(command, "NODE", sim_node_name(sim, node), 0);
    g_string_replace(command, "OTHER", sim_node_name(sim, (node + 1) % sim->n_nodes), 0);
    g_string_replace(command, "VM", quoted, 0);
    admin_obey_command(admin, command->str);
}

static void let_happen(Admin *admin, guint node, guint vm)
{
    Sim *sim = admin->sim;
    switch ((Event)draw(admin, EVENTS)) {
    case EVENT_FAILING:
        sim_alert_set(sim, node, HA_GRADE_FAILING);
        break;
    case EVENT_HEALTHY:
        sim_alert_set(sim, node, HA_GRADE_HEALTHY);
        break;
    case EVENT_HOOK:
        sim_life_hook(sim, vm, !sim->vms[vm].life.vetoed);
        break;
    case EVENT_LOCATION:
        sim_life_locate(sim, vm, node, sim_life_location(&sim->vms[vm], node) ? 0 : 5000);
        break;
    case EVENT_CRASH:
        sim_life_end(sim, vm, HA_END_CRASHED);
        break;
    case EVENT_DISARM:
        sim_disarm_ask(sim, node, DISARMED_S);
        break;
    case EVENTS:
        g_assert_not_reached();
    }
}

void admin_seed_play(Admin *admin)
{
    Sim *sim = admin->sim;
    guint focus = draw(admin, sim->n_nodes);
    sim_start(sim);
    sim_run_until(sim, STARTED_MS);
    for (guint steps = 3 + draw(admin, 5); steps > 0 && !sim->failed; steps--) {
        guint node = draw(admin, 100) < FOCUS_PERCENT ? focus : draw(admin, sim->n_nodes);
        guint vm = draw(admin, sim->n_vms);
        if (draw(admin, 4))
            type_command(admin, node, vm);
        else
            let_happen(admin, node, vm);
        sim_run_until(sim, sim->now_ms + 2000);
        if (draw(admin, 3))
            admin_judge_rest(admin);
    }
    if (draw(admin, 2))
        admin_obey_status(admin);
    else
        admin_whatif(admin, draw(admin, sim->n_nodes));
}
