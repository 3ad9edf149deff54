/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a VM counts as arrived before libvirt says so: its test driver is the target, and a shell is in QEMU's place. */
#include "agent/migrate/mig_witness.h"
#include "tests/unit/support/tree.h"

#include <gio/gio.h>
#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define UUID "6695eb01-f6a4-8304-79aa-97f2502e193f" /* of the driver's domain */

typedef struct {
    const char *vm, *uuid;
    int state, reason;
    gboolean arrived;
} Row;

static const Row *row;
static GMutex asleep; /* who holds it keeps libvirt from answering */

/* It stands before libvirt's own. */
int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned int flags)
{
    g_mutex_lock(&asleep);
    g_mutex_unlock(&asleep);
    *state = row->state;
    *reason = row->reason;
    return 0;
}

static GSubprocess *start_qemu(const char *dir)
{
    GSubprocess *qemu = g_subprocess_new(G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL, "sh",
        "-c", "echo; read -r line", row->uuid, NULL);
    g_autofree char *path = g_strdup_printf("%s/%s.pid", dir, row->vm);

    assert_int_equal(g_input_stream_skip(g_subprocess_get_stdout_pipe(qemu), 1, NULL, NULL), 1);
    assert_true(g_file_set_contents(path, g_subprocess_get_identifier(qemu), -1, NULL));
    return qemu;
}

static void test_both_ends(void **state)
{
    static const Row rows[] = {
        {"test", UUID, VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATED, TRUE},
        {"test", UUID, VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY, FALSE},
        {"test", UUID, VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_POSTCOPY_FAILED, FALSE},
        {"test", UUID, VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION, FALSE},
        {"test", UUID, VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_CRASHED, FALSE},
        {"test", "c7a5fdbd-cdaf-9455-926a-d65c16db1809", VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, FALSE},
        {"nowhere", UUID, VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_MIGRATED, FALSE},
    };
    g_autoptr(MigHost) target = mig_host_open("test:///default", MIG_HOST_OPEN_MS, NULL);
    g_autofree char *dir = g_dir_make_tmp("test_mig_witness.XXXXXX", NULL);

    for (row = rows; row < rows + G_N_ELEMENTS(rows); row++) {
        g_autoptr(GSubprocess) qemu = start_qemu(dir);
        g_auto(MigWitness) witness = {.qemu.fd = -1}, late = {.qemu.fd = -1};

        mig_witness_init(&witness, row->vm, row->uuid, target, dir);
        assert_false(mig_witness_look(&witness, 0)); /* it may run twice */
        g_subprocess_force_exit(qemu);
        assert_true(g_subprocess_wait(qemu, NULL, NULL));
        assert_int_equal(mig_witness_look(&witness, 0), row->arrived);
        mig_witness_init(&late, row->vm, row->uuid, target, dir);
        assert_false(mig_witness_look(&late, 0)); /* a process that was not found is none that has ended */
    }
    remove_tree(dir);
}

static gboolean at_the_third_time(gpointer asked)
{
    return ++*(guint *)asked == 3;
}

static void test_a_moot_answer_is_not_waited_for(void **state)
{
    static const Row runs = {"test", UUID, VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED, FALSE};
    g_autoptr(MigHost) host = mig_host_open("test:///default", MIG_HOST_OPEN_MS, NULL);
    MigLook look = {0};
    guint asked = 0;

    row = &runs;
    mig_host_leave_when(host, at_the_third_time, &asked);
    g_mutex_lock(&asleep);
    assert_false(mig_host_look(host, "test", &look, G_MAXINT, NULL));
    g_mutex_unlock(&asleep);
    assert_int_equal(asked, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_both_ends),
        cmocka_unit_test(test_a_moot_answer_is_not_waited_for),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
