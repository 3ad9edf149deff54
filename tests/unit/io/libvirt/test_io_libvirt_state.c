/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_libvirt_state.h"

#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define NONE IO_LIBVIRT_JOB_NONE
#define UNKNOWN IO_LIBVIRT_JOB_UNKNOWN
#define OUT IO_LIBVIRT_JOB_OUTGOING
#define IN IO_LIBVIRT_JOB_INCOMING
#define OTHER IO_LIBVIRT_JOB_OTHER

static void test_table(void **state)
{
    static const struct {
        int state, reason;
        IoLibvirtJob job;
        HaVmState expected;
    } rows[] = {
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, NONE, HA_VM_RUNNING},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, UNKNOWN, HA_VM_RUNNING},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, OUT, HA_VM_MIGRATING},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, OTHER, HA_VM_RUNNING},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY, IN, HA_VM_RUNNING}, /* the target: the guest is here */
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY_FAILED, IN, HA_VM_POSTCOPY_BROKEN},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY_FAILED, NONE, HA_VM_POSTCOPY_BROKEN},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER, NONE, HA_VM_PAUSED},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER, OUT, HA_VM_MIGRATING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_WATCHDOG, NONE, HA_VM_PAUSED},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_SNAPSHOT, OTHER, HA_VM_PAUSED},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_IOERROR, NONE, HA_VM_IO_ERROR},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_CRASHED, NONE, HA_VM_CRASHED},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, OUT, HA_VM_MIGRATING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, IN, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, UNKNOWN, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, NONE, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_STARTING_UP, IN, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_STARTING_UP, UNKNOWN, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_STARTING_UP, OTHER, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_STARTING_UP, NONE, HA_VM_INCOMING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY, OUT, HA_VM_MIGRATING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY, NONE, HA_VM_MIGRATING},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY_FAILED, OUT, HA_VM_POSTCOPY_BROKEN},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY_FAILED, NONE, HA_VM_POSTCOPY_BROKEN},
        {VIR_DOMAIN_PAUSED, 9999, NONE, HA_VM_PAUSED},
        {VIR_DOMAIN_CRASHED, VIR_DOMAIN_CRASHED_PANICKED, NONE, HA_VM_CRASHED},
        {VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_CRASHED, NONE, HA_VM_ABSENT},
        {VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_MIGRATED, OUT, HA_VM_ABSENT},
        {VIR_DOMAIN_PMSUSPENDED, VIR_DOMAIN_PMSUSPENDED_UNKNOWN, NONE, HA_VM_PAUSED},
        {VIR_DOMAIN_BLOCKED, VIR_DOMAIN_BLOCKED_UNKNOWN, NONE, HA_VM_RUNNING},
        {VIR_DOMAIN_SHUTDOWN, VIR_DOMAIN_SHUTDOWN_USER, NONE, HA_VM_RUNNING},
        {VIR_DOMAIN_SHUTDOWN, VIR_DOMAIN_SHUTDOWN_USER, OUT, HA_VM_MIGRATING},
        {VIR_DOMAIN_NOSTATE, VIR_DOMAIN_NOSTATE_UNKNOWN, NONE, HA_VM_RUNNING},
        {4711, 0, NONE, HA_VM_RUNNING},
        {-1, -1, UNKNOWN, HA_VM_RUNNING},
    };

    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaVmState got = io_libvirt_state(rows[i].state, rows[i].reason, rows[i].job);

        if (got != rows[i].expected)
            fail_msg("row %u (state %d reason %d job %d): %s", i, rows[i].state, rows[i].reason, rows[i].job,
                ha_vm_state_word(got));
    }
}

/* Whatever libvirt says: never unknown, and absent only when it is shut off. */
static void test_sweep(void **state)
{
    for (int s = -2; s < 40; s++) {
        for (int reason = -2; reason < 40; reason++) {
            for (int job = IO_LIBVIRT_JOB_UNKNOWN; job <= IO_LIBVIRT_JOB_OTHER; job++) {
                HaVmState got = io_libvirt_state(s, reason, (IoLibvirtJob)job);

                assert_int_not_equal(got, HA_VM_UNKNOWN);
                assert_int_equal(got == HA_VM_ABSENT, s == VIR_DOMAIN_SHUTOFF);
            }
        }
    }
}

static void test_needs_job(void **state)
{
    assert_true(io_libvirt_state_needs_job(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION));
    assert_true(io_libvirt_state_needs_job(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_STARTING_UP));
    assert_false(io_libvirt_state_needs_job(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER));
    assert_false(io_libvirt_state_needs_job(VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATED));
}

/* What a migration may have left of a VM: by this hactld has it settled. */
static void test_doubt(void **state)
{
    static const struct {
        int state, reason;
        IoLibvirtJob job;
        IoLibvirtDoubt expected;
    } rows[] = {
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, NONE, IO_LIBVIRT_DOUBT_NONE},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, OUT, IO_LIBVIRT_DOUBT_LEAVES},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATED, IN, IO_LIBVIRT_DOUBT_NONE},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATION_CANCELED, NONE, IO_LIBVIRT_DOUBT_RETURNED},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATION_CANCELED, UNKNOWN, IO_LIBVIRT_DOUBT_RETURNED},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATION_CANCELED, OUT, IO_LIBVIRT_DOUBT_LEAVES},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, OUT, IO_LIBVIRT_DOUBT_HALF},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, NONE, IO_LIBVIRT_DOUBT_HALF},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER, NONE, IO_LIBVIRT_DOUBT_NONE},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY, OUT, IO_LIBVIRT_DOUBT_HALF},
        {VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_POSTCOPY_FAILED, NONE, IO_LIBVIRT_DOUBT_HALF},
        {VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY, NONE, IO_LIBVIRT_DOUBT_NONE},
    };

    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (io_libvirt_state_doubt(rows[i].state, rows[i].reason, rows[i].job) != rows[i].expected)
            fail_msg("row %u", i);
    }
}

static void test_is_aborted(void **state)
{
    assert_true(io_libvirt_state_is_aborted(VIR_DOMAIN_SHUTDOWN, HA_VM_INCOMING));
    assert_false(io_libvirt_state_is_aborted(VIR_DOMAIN_SHUTDOWN, HA_VM_RUNNING));
    assert_false(io_libvirt_state_is_aborted(VIR_DOMAIN_RUNNING, HA_VM_INCOMING));
}

/* The reasons of different states share their numbers, and post-copy may still fail. */
static void test_origin(void **state)
{
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED), HA_ORIGIN_BOOTED);
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATED), HA_ORIGIN_MIGRATED);
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_UNPAUSED), HA_ORIGIN_UNKNOWN);
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY), HA_ORIGIN_UNKNOWN);
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER), HA_ORIGIN_UNKNOWN);
    assert_int_equal(io_libvirt_state_origin(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION), HA_ORIGIN_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_table),
        cmocka_unit_test(test_sweep),
        cmocka_unit_test(test_needs_job),
        cmocka_unit_test(test_doubt),
        cmocka_unit_test(test_origin),
        cmocka_unit_test(test_is_aborted),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
