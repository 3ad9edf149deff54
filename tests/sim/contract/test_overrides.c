/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fake and the real scheduler at each stage of a migration that overrides a hard affinity or anti-affinity. */
#include "tests/unit/support/cib_lab.h"

#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_schedule.h"
#include "tests/sim/contract/contract_compare.h"

typedef enum { ORDERED, ADOPTING, ARRIVED, RELEASED, SOURCE_IN_STANDBY, SOURCE_OFF, STAGES } Stage;

typedef struct {
    const char *what;
    HaAffinity affinity;
    gboolean by_site;
    guint n_vms; /* apart: one on each host */
} Layout;

static Sim *laid_out(const Layout *layout, guint leaver)
{
    gboolean apart = layout->affinity == HA_AFFINITY_APART;
    Sim *sim = sim_new(1, MAX(layout->n_vms, 3));
    g_autoptr(HaGroup) policy = ha_group_new("kin");
    policy->affinity = layout->affinity;
    policy->affinity_strength = HA_RULE_HARD;
    policy->apart_by = layout->by_site ? HA_APART_BY_SITE : policy->apart_by;
    for (guint i = 0; i < sim->n_nodes; i++) {
        sim->nodes[i].state = HA_NODE_ONLINE;
        sim->nodes[i].site = layout->by_site ? g_strdup_printf("site%u", i) : NULL;
    }
    sim_rules_set(sim, policy);
    for (guint i = 0; i < layout->n_vms; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i + 1);
        sim_rules_join(sim, sim_add_vm(sim, name, apart ? i : leaver, 512), "kin");
    }
    sim->nodes[leaver].wish = g_strdup("drain since=1 by=root suspend=1");
    return sim;
}

/* The VM with the index @leaver goes from the host with that index to the next one. Returns: (transfer full) its
 * action. */
static char *advance(Sim *sim, guint leaver, guint to, Stage stage, gboolean mover)
{
    SimVm *vm = &sim->vms[leaver];
    vm->pin = stage < RELEASED ? to : SIM_NOBODY;
    vm->mark = mover && stage < RELEASED;
    vm->places[leaver].active = stage == ORDERED;
    if (stage >= ARRIVED)
        vm->places[to] = (SimPlace){.known = TRUE, .active = TRUE};
    sim->nodes[leaver].standby = stage == SOURCE_IN_STANDBY;
    if (stage == SOURCE_OFF) {
        sim->nodes[leaver].state = HA_NODE_OFFLINE;
        vm->places[leaver] = (SimPlace){0};
    }
    if (stage == ADOPTING)
        return g_strdup_printf("start on node%u", to + 1);
    return stage == ORDERED && !mover ? g_strdup_printf("migrate from node%u to node%u", leaver + 1, to + 1)
                                      : g_strdup("nothing");
}

static guint check_override(const Layout *layout, guint leaver, Stage stage, gboolean mover, gboolean uncounted)
{
    g_autoptr(Sim) sim = laid_out(layout, leaver);
    g_autofree char *action = advance(sim, leaver, (leaver + 1) % layout->n_vms, stage, mover);
    g_autofree char *what = g_strdup_printf("%s, vm%u leaves by %s, stage %d%s", layout->what, leaver + 1,
        mover ? "the mover" : "a pin", (int)stage, uncounted ? ", uncounted" : "");
    guint chosen[SIM_VMS_MAX], differences = 0;
    sim->uncounted = uncounted;
    sim_schedule(sim, NULL, chosen);
    for (guint i = 0; i < sim->n_vms; i++) {
        g_autofree char *fake = contract_fake_next(sim, chosen, i);
        if (strcmp(fake, i == leaver ? action : "nothing") == 0)
            continue;
        print_message("%s: the fake says \"%s\" of vm%u\n", what, fake, i + 1);
        differences++;
    }
    return differences + contract_compare(sim, what);
}

/* Pacemaker follows the migration, and then neither moves nor stops any VM of the group. */
static void overrides_hold(void **state)
{
    static const Layout layouts[] = {
        {"three apart", HA_AFFINITY_APART, FALSE, 3},
        {"seven apart", HA_AFFINITY_APART, FALSE, 7},
        {"two apart by site", HA_AFFINITY_APART, TRUE, 2},
        {"three apart by site", HA_AFFINITY_APART, TRUE, 3},
        {"three together", HA_AFFINITY_TOGETHER, FALSE, 3},
    };
    guint differences = 0;
    for (gsize i = 0; i < G_N_ELEMENTS(layouts); i++) {
        const Layout *layout = &layouts[i];
        Stage end = layout->affinity == HA_AFFINITY_APART ? STAGES : SOURCE_IN_STANDBY; /* the others are still there */
        for (guint leaver = 0; leaver < layout->n_vms; leaver += layout->n_vms - 1)     /* the first, and the last */
            for (Stage stage = ORDERED; stage < end; stage++) {
                differences += check_override(layout, leaver, stage, TRUE, TRUE);
                differences += check_override(layout, leaver, stage, FALSE, stage < RELEASED);
            }
    }
    assert_int_equal(differences, 0);
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(overrides_hold),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
