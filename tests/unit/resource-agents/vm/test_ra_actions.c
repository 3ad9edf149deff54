/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The actions without a hypervisor to speak of: libvirt's test driver, no libvirt at all, a made-up /proc. */
#include "resource-agents/common/ra_local.h"
#include "agent/core/migration/ha_refusal.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/migrate/mig_run.h"
#include "resource-agents/migrate/ra_refused.h"
#include "tests/unit/support/ra_reason.h"
#include "tests/unit/support/ra_world.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define NO_LIBVIRT "qemu+unix:///system?socket=/nowhere"
#define QEMU_WEB1 "/usr/bin/qemu-system-x86_64\0-name\0guest=web1\0"
#define QEMU "/usr/bin/qemu-system-x86_64\0-name\0guest=test\0"

/* These stand before libvirt's own, which they call. */
static gint failures_left, shutdowns;

int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned int flags)
{
    int (*real)(virDomainPtr, int *, int *, unsigned int) = dlsym(RTLD_NEXT, "virDomainGetState");

    if (g_atomic_int_get(&failures_left) == 0)
        return real(domain, state, reason, flags);
    g_atomic_int_add(&failures_left, -1);
    return -1;
}

int virDomainShutdownFlags(virDomainPtr domain, unsigned int flags)
{
    int (*real)(virDomainPtr) = dlsym(RTLD_NEXT, "virDomainShutdown"); /* the test driver knows no flags */

    (void)flags;
    g_atomic_int_inc(&shutdowns);
    return real(domain);
}

static void monitor_sees_what_libvirt_sees(void **state)
{
    g_auto(RaEnv) there = env_for(*state, "test:///default", "test", NULL);
    g_auto(RaEnv) absent = env_for(*state, "test:///default", "web1", NULL);

    assert_int_equal(ra_monitor(&there), RA_OK);
    assert_int_equal(ra_monitor(&absent), RA_NOT_RUNNING);
}

static void monitor_finds_a_lost_process(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", NULL);

    write_cmdline(*state, "9", QEMU_WEB1, sizeof QEMU_WEB1 - 1);
    assert_int_equal(ra_monitor(&env), RA_ERR_GENERIC);
}

static void monitor_without_libvirt_asks_the_processes(void **state)
{
    g_auto(RaEnv) env = env_for(*state, NO_LIBVIRT, "test", NULL);
    g_auto(RaEnv) blind = env_for(*state, NO_LIBVIRT, "test", NULL);

    assert_int_equal(ra_monitor(&env), RA_NOT_RUNNING);
    write_cmdline(*state, "9", QEMU, sizeof QEMU - 1);
    assert_int_equal(ra_monitor(&env), RA_OK);
    g_free(blind.proc_dir);
    blind.proc_dir = g_strdup("/nonexistent");
    assert_int_equal(ra_monitor(&blind), RA_ERR_GENERIC); /* unknown is never "not running" */
}

static void stop_of_nothing_is_success(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", NULL);
    g_auto(RaEnv) without = env_for(*state, NO_LIBVIRT, "web1", NULL);

    env.problem = g_strdup("a definition that makes no sense must not keep a stop from succeeding");
    assert_int_equal(ra_stop(&env), RA_OK);
    assert_int_equal(ra_stop(&without), RA_OK);
}

/* Off because hactld asked: no failure, except for a probe, which is to say what there is. */
static void a_guest_that_was_asked_may_be_off(void **state)
{
    const World *world = *state;
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", NULL);
    g_autofree char *dir = g_build_filename(world->dir, "off", NULL), *path = g_build_filename(dir, "web1", NULL);
    g_autofree char *text = g_strdup_printf("%" G_GINT64_FORMAT "\n", g_get_monotonic_time() + 60000000);

    g_mkdir_with_parents(dir, 0700);
    g_file_set_contents(path, text, -1, NULL);
    assert_int_equal(ra_monitor(&env), RA_OK);
    env.probe = TRUE;
    assert_int_equal(ra_monitor(&env), RA_NOT_RUNNING);
    env.probe = FALSE;
    assert_int_equal(ra_stop(&env), RA_OK); /* Pacemaker has been told */
    assert_int_equal(ra_monitor(&env), RA_NOT_RUNNING);
}

/* libvirt's answers fail at first: that is no reason to cut the guest off. */
static void stop_outlasts_a_libvirt_that_fails(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "test", NULL);
    g_autoptr(MigHost) holds = mig_host_open("test:///default", MIG_HOST_OPEN_MS, NULL); /* the driver's state */
    MigLook look = {0};

    env.end_us += 20000000;
    failures_left = 3;
    shutdowns = 0;
    assert_int_equal(ra_stop(&env), RA_OK);
    assert_int_equal(failures_left, 0);
    assert_true(shutdowns > 0);
    assert_true(mig_host_look(holds, "test", &look, MIG_HOST_CALL_MS, NULL));
    assert_true(!look.present || look.state == VIR_DOMAIN_SHUTOFF);
}

static void start_of_what_runs_is_success(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "test", NULL);

    assert_int_equal(ra_start(&env), RA_OK);
}

static void start_refuses(void **state)
{
    g_autofree char *stranger = store(*state, "<domain type='test'><name>test</name>"
                                              "<uuid>00000000-0000-0000-0000-000000000001</uuid></domain>");
    g_autofree char *other_name = store(*state, "<domain type='test'><name>other</name>"
                                                "<uuid>00000000-0000-0000-0000-000000000001</uuid></domain>");
    g_autofree char *no_uuid = store(*state, "<domain type='test'><name>web1</name></domain>");
    g_autofree char *garbage = store(*state, "garbage");
    g_autofree char *missing = g_compute_checksum_for_string(G_CHECKSUM_SHA256, "missing", -1);
    g_autofree char *damaged = g_compute_checksum_for_string(G_CHECKSUM_SHA256, "damaged", -1);
    g_autofree char *damaged_path = g_strdup_printf("%s/%s.xml", ((World *)*state)->dir, damaged);
    const struct {
        const char *vm, *definition;
        RaExit want;
    } rows[] = {
        {"test", stranger, RA_ERR_GENERIC},
        {"web1", other_name, RA_ERR_ARGS},
        {"web1", no_uuid, RA_ERR_ARGS},
        {"web1", garbage, RA_ERR_ARGS},
        {"web1", "nonsense", RA_ERR_ARGS},
        {"web1", missing, RA_ERR_INSTALLED},
        {"web1", damaged, RA_ERR_GENERIC},
    };

    g_file_set_contents(damaged_path, "not what its name says", -1, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = env_for(*state, "test:///default", rows[i].vm, rows[i].definition);
        RaExit got = ra_start(&env);

        if (got != rows[i].want)
            fail_msg("row %zu: %d", i, (int)got);
    }
}

static void start_refuses_another_pci_device(void **state)
{
    g_autofree char *id = store(*state,
        "<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid><memory>1024</memory>"
        "<metadata><p:devices xmlns:p='urn:hactl:pci:1'><device address='0000:65:00.0' id='10de:2204'/></p:devices>"
        "</metadata><os><type>hvm</type></os><devices><hostdev mode='subsystem' type='pci'><source>"
        "<address bus='0x65' slot='0' function='0'/></source></hostdev></devices></domain>");
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);
    g_autofree char *dir = g_build_filename(env.sys_root, "sys/bus/pci/devices/0000:65:00.0", NULL), *reason = NULL;
    g_autofree char *vendor = g_build_filename(dir, "vendor", NULL), *device = g_build_filename(dir, "device", NULL);

    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents(vendor, "0x10de\n", -1, NULL) && g_file_set_contents(device, "0x0097\n", -1, NULL));
    assert_int_equal(run_action(ra_start, &env, &reason), RA_ERR_INSTALLED);
    assert_string_equal(
        reason, HA_ROOM_MISSING "the PCI device at 0000:65:00.0 is 10de:0097, but the VM needs 10de:2204");
    assert_true(g_file_set_contents(device, "0x2204\n", -1, NULL));
    assert_int_equal(ra_start(&env), RA_OK);
}

static void start_never_makes_a_second(void **state)
{
    g_autofree char *id =
        store(*state, "<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001"
                      "</uuid><memory>1024</memory><os><type>hvm</type></os></domain>");
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);

    assert_int_equal(ra_start(&env), RA_OK); /* the driver forgets it with the connection */
    write_cmdline(*state, "9", QEMU_WEB1, sizeof QEMU_WEB1 - 1);
    assert_int_equal(ra_start(&env), RA_ERR_GENERIC);
}

/* The test driver's "default" is a host that runs the domain `test` and no other. */
static void start_asks_the_other_hosts(void **state)
{
    g_autofree char *id =
        store(*state, "<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001"
                      "</uuid><memory>1024</memory><os><type>hvm</type></os></domain>");
    g_autofree char *empty = store(*state, "<node></node>"); /* for the driver: a host without domains */
    g_autofree char *here = g_strdup_printf("test://%s/%s.xml", ((World *)*state)->dir, empty);
    g_autofree char *twin =
        store(*state, "<domain type='test'><name>test</name><memory>1024</memory>"
                      "<uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid><os><type>hvm</type></os></domain>");
    g_autofree char *other =
        store(*state, "<domain type='test'><name>test</name><memory>1024</memory>"
                      "<uuid>00000000-0000-0000-0000-000000000009</uuid><os><type>hvm</type></os></domain>");
    const struct {
        const char *vm, *definition, *peers;
        RaExit want;
    } rows[] = {
        {"web1", id, "default", RA_OK}, {"test", twin, "default", RA_ERR_GENERIC},
        {"test", twin, "default-", RA_ERR_GENERIC}, {"test", twin, "", RA_OK},
        {"test", other, "default", RA_OK}, /* a machine of that name, persistent, with another uuid */
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = env_for(*state, here, rows[i].vm, rows[i].definition);
        g_free(env.peers);
        env.peers = g_strdup(rows[i].peers);
        RaExit got = ra_start(&env);

        if (got != rows[i].want)
            fail_msg("row %zu: %d", i, (int)got);
    }
}

#define WEB1                                                                                                           \
    "<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid><memory>1024</memory>"      \
    "<os><type>hvm</type></os></domain>"

static gpointer write_torn_then_whole(gpointer path)
{
    FILE *file = fopen(path, "w");

    fwrite(WEB1, 1, 10, file);
    fflush(file);
    g_usleep(300000); /* a writer slower than one look */
    fwrite(WEB1 + 10, 1, strlen(WEB1) - 10, file);
    fclose(file);
    return NULL;
}

/* What is to be started bears its hash; one that arrives late is waited for, one that never comes is given up in time.
 */
static void a_late_definition_is_waited_for_and_marked(void **state)
{
    g_autofree char *id = g_compute_checksum_for_string(G_CHECKSUM_SHA256, WEB1, -1);
    g_autofree char *path = g_strdup_printf("%s/%s.xml", ((World *)*state)->dir, id);
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);
    g_autofree char *xml = NULL;
    gint64 until_us = g_get_monotonic_time() + 100000;

    assert_int_equal(ra_local_definition(&env, until_us, &xml, NULL), RA_ERR_INSTALLED);
    assert_true(g_get_monotonic_time() >= until_us);
    GThread *writer = g_thread_new("writer", write_torn_then_whole, path);
    assert_int_equal(ra_local_definition(&env, g_get_monotonic_time() + 10000000, &xml, NULL), RA_OK);
    g_thread_join(writer);
    g_autofree char *mark = g_strdup_printf("xmlns:hactl=\"urn:hactl:domain:1\" sha256=\"%s\"/>", id);
    assert_non_null(strstr(xml, mark));
}

static void migrate_to_refuses(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "test", NULL);
    g_autofree char *cancel_dir = g_build_filename(env.run_dir, "cancel", NULL);
    g_autofree char *cancel = g_build_filename(cancel_dir, "test", NULL);

    assert_int_equal(ra_migrate_to(&env), RA_ERR_ARGS);
    env.migrate_target = g_strdup("a/b");
    assert_int_equal(ra_migrate_to(&env), RA_ERR_ARGS);
    g_free(env.migrate_target);
    env.migrate_target = g_strdup("default");
    g_mkdir(cancel_dir, 0700);
    g_file_set_contents(cancel, "", 0, NULL);
    assert_int_equal(ra_migrate_to(&env), RA_ERR_GENERIC);
}

/* It is refused before the other host is asked for anything, unless it has arrived there already. */
static void migrate_to_obeys_hactld(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "test", NULL);
    g_autofree char *path = g_build_filename(env.run_dir, "refused", NULL);
    g_autoptr(GString) text = ha_refusal_new(g_get_monotonic_time() / 1000);

    ha_refusal_add(text, "test", "nowhere", "its bridge is missing there");
    g_file_set_contents(path, text->str, -1, NULL);
    g_autofree char *refused = ra_refused(&env, "nowhere");
    assert_string_equal(refused, "its bridge is missing there");
    assert_null(ra_refused(&env, "default"));

    MigRequest request = {.vm = "test",
        .local_uri = "test:///default",
        .target_uri = "test:///nowhere", /* a file that is not there: asking it would give another reason */
        .against = refused,
        .end_us = env.end_us};
    MigReport report = {0};
    mig_run(&request, &report);
    assert_int_equal(report.outcome, MIG_OUTCOME_ON_SOURCE);
    assert_false(report.begun);
    assert_non_null(strstr(report.reason, "its bridge is missing there"));
    mig_report_clear(&report);
}

/* The test driver keeps no state between connections and names its one domain alike on "both hosts": a VM that is not
 * here but there has arrived already. */
static void migrate_to_again_is_success(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test+unix:///default?socket=/nowhere", "test", NULL);

    env.migrate_target = g_strdup("default");
    assert_int_equal(ra_migrate_to(&env), RA_OK);
}

static void migrate_from(void **state)
{
    g_autofree char *stranger = store(*state, "<domain type='test'><name>test</name>"
                                              "<uuid>00000000-0000-0000-0000-000000000001</uuid></domain>");
    g_auto(RaEnv) arrived = env_for(*state, "test:///default", "test", NULL);
    g_auto(RaEnv) absent = env_for(*state, "test:///default", "web1", NULL);
    g_auto(RaEnv) wrong = env_for(*state, "test:///default", "test", stranger);

    assert_int_equal(ra_migrate_from(&arrived), RA_OK);
    assert_int_equal(ra_migrate_from(&wrong), RA_ERR_GENERIC);

    /* Pacemaker recovers nothing meanwhile, so a guest that has ended is not waited for. */
    absent.end_us = g_get_monotonic_time() + (gint64)120 * G_USEC_PER_SEC;
    assert_int_equal(ra_migrate_from(&absent), RA_ERR_GENERIC);
    assert_true(ra_env_left_ms(absent.end_us) > 60000);
}

/* The guest runs: a failure here would have Pacemaker restart it. */
static void migrate_from_outlasts_a_libvirt_that_fails(void **state)
{
    g_auto(RaEnv) env = env_for(*state, "test:///default", "test", NULL);

    env.end_us += 60000000;
    failures_left = 2;
    assert_int_equal(ra_migrate_from(&env), RA_OK);
    assert_int_equal(failures_left, 0);
}

static void validation(void **state)
{
    g_autofree char *id = store(*state, "<domain><name>web1</name>"
                                        "<uuid>00000000-0000-0000-0000-000000000001</uuid></domain>");
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);

    assert_int_equal(ra_validate_all(&env), RA_OK);
    env.check_level = 10;
    assert_int_equal(ra_validate_all(&env), RA_OK);
    g_free(env.vm);
    env.vm = g_strdup("web2");
    assert_int_equal(ra_validate_all(&env), RA_ERR_ARGS);
    assert_int_equal(ra_reload_agent(&env), RA_OK);
    env.problem = g_strdup("nonsense");
    assert_int_equal(ra_validate_all(&env), RA_ERR_ARGS);
    assert_int_equal(ra_reload_agent(&env), RA_ERR_ARGS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(monitor_sees_what_libvirt_sees),
        WORLD_TEST(monitor_finds_a_lost_process),
        WORLD_TEST(monitor_without_libvirt_asks_the_processes),
        WORLD_TEST(stop_of_nothing_is_success),
        WORLD_TEST(start_of_what_runs_is_success),
        WORLD_TEST(start_refuses),
        WORLD_TEST(start_refuses_another_pci_device),
        WORLD_TEST(start_never_makes_a_second),
        WORLD_TEST(start_asks_the_other_hosts),
        WORLD_TEST(a_late_definition_is_waited_for_and_marked),
        WORLD_TEST(migrate_to_refuses),
        WORLD_TEST(migrate_to_obeys_hactld),
        WORLD_TEST(migrate_to_again_is_success),
        WORLD_TEST(migrate_from),
        WORLD_TEST(migrate_from_outlasts_a_libvirt_that_fails),
        WORLD_TEST(validation),
        WORLD_TEST(a_guest_that_was_asked_may_be_off),
        WORLD_TEST(stop_outlasts_a_libvirt_that_fails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
