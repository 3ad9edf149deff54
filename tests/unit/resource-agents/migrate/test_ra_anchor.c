/* SPDX-License-Identifier: GPL-2.0-or-later */
/* db migrates from node1 to node2, where libvirt does not answer. The real cibadmin reads a CIB in a file. */
#include "resource-agents/migrate/ra_anchor.h"

#include "agent/base/io_xml.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/vm/ra_adopt.h"
#include "resource-agents/vm/ra_front.h"
#include "tests/unit/support/ra_world.h"

#define NO_LIBVIRT "qemu+unix:///system?socket=/nowhere"
#define BOOTED "/usr/bin/qemu-system-x86_64\0-name\0guest=db\0-S"
#define INCOMING BOOTED "\0-incoming\0defer"
#define PID "99999999" /* above the kernel's limit, so that no signal reaches a real process */
#define MARK "7 node1 node2 anchored"
#define RECORD(operation, rc, more)                                                                                    \
    "<lrm_rsc_op id='db_last_0' on_node='node1' operation='" operation "' op-status='0' rc-code='" rc                  \
    "' call-id='3' interval='0' transition-key='1:1:0:x' " more "/>"
#define STARTED RECORD("start", "0", "")

static void put_file(const World *world, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(world->dir, name, NULL);

    assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* @history: of node1. @expected: Pacemaker's word for node2, which has declared two marks void. */
static void put_cib(const World *world, const char *mark, const char *history, const char *expected)
{
    g_autofree char *path = g_build_filename(world->dir, "cib.xml", NULL);
    g_autofree char *text = g_strdup_printf(
        "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.8'><configuration><crm_config/>"
        "<nodes><node id='1' uname='node1'/><node id='2' uname='node2'><instance_attributes id='n'>"
        "<nvpair id='v' name='" RA_CIB_VOID "' value='5 61'/></instance_attributes></node></nodes><resources>"
        "<primitive id='db' class='ocf' provider='hactl' type='vm'><meta_attributes id='m'>"
        "<nvpair id='k' name='hactl-moving' value='%s'/></meta_attributes></primitive></resources><constraints/>"
        "</configuration><status><node_state id='1' uname='node1'><lrm id='1'><lrm_resources><lrm_resource id='db'>%s"
        "</lrm_resource></lrm_resources></lrm></node_state><node_state id='2' uname='node2' expected='%s'/>"
        "</status></cib>",
        mark, history, expected);

    put_file(world, "cib.xml", text);
    g_setenv("CIB_file", path, TRUE);
}

/* @phase: nullable: libvirt has no job. */
static void put_domain(const World *world, const char *pid, const char *phase)
{
    g_autofree char *job =
        phase ? g_strdup_printf("<job type='none' async='migration in' phase='%s' flags='0x2'/>", phase) : g_strdup("");
    g_autofree char *text = g_strdup_printf(
        "<domstatus state='paused' reason='migration' pid='%s'>%s<domain type='kvm'/></domstatus>", pid, job);

    write_cmdline(world, PID, INCOMING, sizeof INCOMING);
    put_file(world, "db.xml", text);
    g_setenv("HACTL_QEMU_STATUS_DIR", world->dir, TRUE);
}

static RaEnv probe_on(const World *world, const char *node)
{
    RaEnv env = env_for(world, NO_LIBVIRT, "db", NULL);

    env.node = g_strdup(node);
    env.probe = TRUE;
    env.end_us += (gint64)60 * G_USEC_PER_SEC;
    return env;
}

static void the_target_has_the_vm_only_when_the_source_has_given_it_up(void **state)
{
    static const struct {
        const char *mark, *history, *phase;
        RaExit probe;
        gboolean spared;
    } rows[] = {
        {MARK, STARTED, "prepare", RA_NOT_RUNNING, TRUE}, {MARK, STARTED, "finish3", RA_NOT_RUNNING, TRUE},
        {MARK, STARTED, NULL, RA_NOT_RUNNING, TRUE}, {MARK, "", "prepare", RA_NOT_RUNNING, FALSE},
        {MARK, "", "finish3", RA_NOT_RUNNING, FALSE}, {MARK, "", NULL, RA_OK, FALSE},
        {MARK, RECORD("stop", "0", ""), NULL, RA_OK, FALSE}, {MARK, RECORD("start", "1", ""), NULL, RA_OK, FALSE},
        {MARK, RECORD("migrate_to", "1", ""), NULL, RA_OK, FALSE},
        {MARK, RECORD("migrate_from", "0", "migrate_source='node2'"), NULL, RA_OK, FALSE},
        {"7 node1 node3", STARTED, NULL, RA_OK, FALSE}, {"", STARTED, "prepare", RA_NOT_RUNNING, FALSE},
        {"", STARTED, "finish3", RA_OK, FALSE}, /* only a mark makes the start guard strict enough */
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = probe_on(*state, "node2");
        put_cib(*state, rows[i].mark, rows[i].history, "member");
        put_domain(*state, PID, rows[i].phase);
        if (ra_monitor(&env) != rows[i].probe || ra_anchor_spares(&env) != rows[i].spared)
            fail_msg("row %zu", i);
    }
}

static void the_stop_after_a_failed_probe_leaves_the_arrived_vm_alone(void **state)
{
    g_auto(RaEnv) env = probe_on(*state, "node2");

    put_cib(*state, MARK, STARTED, "member");
    put_domain(*state, PID, NULL);
    assert_int_equal(ra_stop(&env), RA_OK); /* a real stop cannot end this process, and would fail */
}

static void a_second_copy_is_not_hidden(void **state)
{
    g_auto(RaEnv) env = probe_on(*state, "node2");

    put_cib(*state, "", STARTED, "member");
    put_domain(*state, "12", "prepare"); /* the status file of an earlier process */
    assert_int_equal(ra_monitor(&env), RA_OK);
    put_cib(*state, MARK, STARTED, "member");
    write_cmdline(*state, PID, BOOTED, sizeof BOOTED);
    assert_int_equal(ra_monitor(&env), RA_OK);
    assert_false(ra_anchor_spares(&env));
}

static int probe_that_hangs(const World *world)
{
    g_autofree char *program = g_build_filename(world->dir, "agent", NULL);
    gint64 now_us = g_get_monotonic_time();
    RaFront front = {
        .program = program,
        .proc_dir = world->proc,
        .action = "monitor",
        .vm = "db",
        .end_us = now_us + G_USEC_PER_SEC,
        .run_dir = world->dir,
        .late_us = now_us + 200000,
        .probe = TRUE,
    };

    put_file(world, "agent", "#!/bin/sh\nkill -STOP $$\n");
    assert_int_equal(g_chmod(program, 0755), 0);
    return ra_front_run(&front);
}

static void a_probe_that_hangs_is_answered_in_time(void **state)
{
    assert_int_equal(probe_that_hangs(*state), RA_NOT_RUNNING);
    put_domain(*state, PID, "prepare");
    assert_int_equal(probe_that_hangs(*state), RA_NOT_RUNNING);
    put_domain(*state, PID, NULL);
    assert_int_equal(probe_that_hangs(*state), RA_OK);
}

static void a_mark_is_void_only_by_its_id_and_while_the_target_is_down(void **state)
{
    put_cib(*state, MARK, STARTED, "down");
    g_autoptr(xmlDoc) down = ra_cib_read_history("db", 60000);
    assert_true(ra_cib_is_void(down, "node2", 5) && ra_cib_is_void(down, "node2", 61));
    assert_false(ra_cib_is_void(down, "node2", 6) || ra_cib_is_void(down, "node1", 5));
    put_cib(*state, MARK, STARTED, "member");
    g_autoptr(xmlDoc) back = ra_cib_read_history("db", 60000);
    assert_non_null(back);
    assert_false(ra_cib_is_void(back, "node2", 5));
}

/* @stopped: the leader has written the target-role since the start first read the CIB. */
static gboolean stays_off(const World *world, const char *node, gboolean stopped)
{
    g_auto(RaEnv) env = probe_on(world, node);

    put_cib(world, MARK, STARTED, "member");
    g_autoptr(xmlDoc) cib = ra_cib_read_primitive("db", 60000);
    if (stopped)
        put_cib(world, MARK "'/><nvpair id='r' name='target-role' value='Stopped", STARTED, "member");
    return ra_adopt_stays_off(&env, cib);
}

static void an_adoption_does_not_boot_a_guest_that_is_to_stay_off(void **state)
{
    assert_true(stays_off(*state, "node2", TRUE));
    assert_false(stays_off(*state, "node2", FALSE));
    assert_false(stays_off(*state, "node1", TRUE));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(the_target_has_the_vm_only_when_the_source_has_given_it_up),
        WORLD_TEST(the_stop_after_a_failed_probe_leaves_the_arrived_vm_alone),
        WORLD_TEST(a_second_copy_is_not_hidden),
        WORLD_TEST(a_probe_that_hangs_is_answered_in_time),
        WORLD_TEST(a_mark_is_void_only_by_its_id_and_while_the_target_is_down),
        WORLD_TEST(an_adoption_does_not_boot_a_guest_that_is_to_stay_off),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
