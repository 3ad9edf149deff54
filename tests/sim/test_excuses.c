/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checker's excuses for a restart end with their cause. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"

#define SETTLE_MS 60000

static Sim *running(void)
{
    Sim *sim = sim_new(1, 3);
    for (guint i = 0; i < sim->n_nodes; i++)
        sim->nodes[i].mem_mib = 4096;
    sim_add_vm(sim, "vm1", 0, 1024);
    sim_start(sim);
    assert_true(sim_run_until(sim, SETTLE_MS));
    return sim;
}

static void a_harmless_standby_excuses_no_later_stop(void **state)
{
    (void)state;
    g_autoptr(Sim) sim = running();
    SimVm *vm = &sim->vms[0];
    sim_pacemaker_standby(sim, 0, TRUE);
    while (!sim_pacemaker_in_flight(vm)) {
        assert_true(sim->now_ms < 2 * (gint64)SETTLE_MS);
        assert_true(sim_run_until(sim, sim->now_ms + 10));
    }
    sim_pacemaker_standby(sim, 0, FALSE);
    sim_pacemaker_standby(sim, 0, TRUE);
    assert_true(vm->excused);
    assert_true(sim_run_until(sim, sim->now_ms + SETTLE_MS));
    assert_int_equal(vm->boots, 0);

    sim_host_stop(sim, sim_host_where(sim, 0), 0);
    assert_int_equal(sim->failed, SIM_RESTARTED);
}

static void a_crash_excuses_the_start_that_follows(void **state)
{
    (void)state;
    g_autoptr(Sim) sim = running();
    sim_host_crash(sim, 0);
    sim_pacemaker_changed(sim); /* a pass before the monitor has noticed */
    assert_true(sim_run_until(sim, sim->now_ms + SETTLE_MS));
    assert_int_equal(sim->vms[0].boots, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_harmless_standby_excuses_no_later_stop),
        cmocka_unit_test(a_crash_excuses_the_start_that_follows),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
