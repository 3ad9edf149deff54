/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which VM can go to which host: each cell's words, and what many have in common said once. */
#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/migration/ha_refusal.h"
#include "agent/core/model/ha_note.h"
#include "agent/core/plan/ha_compat.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/plan_fixture.h"

static char *joined(const GPtrArray *texts)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < texts->len; i++)
        g_string_append_printf(text, "%s%s", i ? " " : "", (const char *)texts->pdata[i]);
    return g_string_free(text, FALSE);
}

/* "VMS @ HOSTS: REASON -> REMEDY", a line a case. */
static char *told(const HaCompat *compat)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < compat->cases->len; i++) {
        const HaCompatCase *one = compat->cases->pdata[i];
        g_autofree char *vms = joined(one->vms), *nodes = joined(one->nodes);
        g_string_append_printf(text, "%s%s @ %s: %s -> %s\n", one->block == HA_BLOCK_NONE ? "(note) " : "", vms, nodes,
            one->reason, one->remedy);
    }
    return g_string_free(text, FALSE);
}

static void expect(const HaView *view, const char *vm, const char *node, const char *want)
{
    g_autoptr(HaCompat) compat = ha_compat_new(view, &limits, vm, node);
    g_autofree char *text = told(compat);
    assert_string_equal(text, want);
}

static void add_storage(HaView *view, const char *vm, const char *node, const char *key, const char *lack)
{
    if (!ha_strings_find(fixture_needs(view, vm)->storage, key))
        g_ptr_array_add(fixture_needs(view, vm)->storage, g_strdup(key));
    g_ptr_array_add(fixture_report(view, node)->storage, ha_report_storage_new(key, lack == NULL, lack));
}

static void standby(HaView *view)
{
    fixture_node(view, "node2")->standby = TRUE;
}

static void no_bridge(HaView *view)
{
    g_ptr_array_set_size(fixture_report(view, "node2")->bridges, 0);
}

static void console(HaView *view)
{
    add_storage(view, "web1", "node2", HA_NEEDS_ADDRESS "10.0.0.1",
        "the VM listens on 10.0.0.1, another host's address; have it listen on 0.0.0.0");
}

static void machine(HaView *view)
{
    add_storage(view, "web1", "node2", HA_NEEDS_MACHINE "x86_64/pc-q35-10.0",
        "QEMU has no machine type pc-q35-10.0; upgrade QEMU, or give the VM an older type");
}

static void small(HaView *view)
{
    fixture_node(view, "node2")->mem_mib = 500;
}

static void processor(HaView *view)
{
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "web1"))->cpu = g_strdup("new");
    g_ptr_array_add(fixture_report(view, "node2")->cpu_lacks, ha_report_cpu_new("new", "missing features: avx512f"));
}

static void ports(HaView *view)
{
    g_ptr_array_add(fixture_report(view, "node1")->facts,
        ha_fact_new("migration-ports", "node2", "10.0.0.2 port 49215: no answer", 0));
}

static void busy(HaView *view)
{
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new("vm-busy", "web1", "a backup of it runs", 0));
}

static void each_cell_has_its_words(void **state G_GNUC_UNUSED)
{
    static const struct {
        void (*spoil)(HaView *view);
        const char *want;
    } rows[] = {
        {standby, "web1 @ node2: the host is in standby -> run 'hactl undrain node2'\n"},
        {no_bridge, "web1 @ node2: a network bridge is missing: no bridge br0 -> create the bridge on the host\n"},
        {console, "web1 @ node2: storage or another resource that the VM needs is unavailable: address:10.0.0.1: the "
                  "VM listens "
                  "on 10.0.0.1, another host's address -> have it listen on 0.0.0.0\n"},
        {machine, "web1 @ node2: storage or another resource that the VM needs is unavailable: "
                  "machine:x86_64/pc-q35-10.0: QEMU "
                  "has no machine type pc-q35-10.0 -> upgrade QEMU, or give the VM an older type\n"},
        {small, "web1 @ node2: not enough free memory: needs 512 MiB, 500 of 500 MiB free -> free up memory on the "
                "host, or add a host\n"},
        {ports, "web1 @ node2: a live migration to the host would fail: node1 cannot reach the migration ports of "
                "node2, TCP "
                "49152-49215 (10.0.0.2 port 49215: no answer) -> open them in the firewall of node2 and in any "
                "firewall between the hosts\n"},
        {busy, "web1 @ : libvirt is running a backup or disk copy for the VM: a backup of it runs -> wait for the job "
               "to finish (a drain does so automatically), or cancel it with 'hactl storage cancel web1' or, for a "
               "backup, with 'virsh domjobabort web1' on the VM's host\n"},
        {processor,
            "web1 @ node2: the host's CPU lacks features that the running VM uses: missing features: avx512f -> set a "
            "CPU model that all hosts support with 'hactl vm set web1 --cpu=cluster', then restart the VM\n"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = fixture_new(2);
        fixture_add(view, "web1", "node1", 512);
        rows[i].spoil(view);
        expect(view, "web1", "node2", rows[i].want);
    }
}

static void what_works_is_not_named(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(32);
    for (guint i = 0; i < 100; i++) {
        g_autofree char *name = g_strdup_printf("vm%02u", i);
        fixture_add(view, name, "node1", 64);
    }
    g_autoptr(HaCompat) compat = ha_compat_new(view, &limits, NULL, NULL);
    assert_int_equal(compat->cases->len, 0);
    assert_int_equal(compat->n_vms, 100);
    assert_int_equal(compat->n_free, 100);
    assert_int_equal(compat->nodes->len, 32);
}

static void what_is_common_is_said_once(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(4);
    fixture_add(view, "web1", "node1", 512);
    fixture_add(view, "web2", "node1", 512);
    fixture_add(view, "db1", "node1", 4096);
    fixture_add(view, "spare", NULL, 512)->wanted_running = FALSE;
    fixture_node(view, "node3")->standby = fixture_node(view, "node4")->standby = TRUE;
    g_ptr_array_set_size(fixture_report(view, "node2")->bridges, 0);
    g_ptr_array_set_size(fixture_needs(view, "db1")->bridges, 0);
    expect(view, NULL, NULL,
        "db1 spare web1 web2 @ node3: the host is in standby -> run 'hactl undrain node3'\n"
        "db1 spare web1 web2 @ node4: the host is in standby -> run 'hactl undrain node4'\n"
        "spare web1 web2 @ node2: a network bridge is missing: no bridge br0 -> create the bridge on the host\n");
    g_autoptr(HaCompat) compat = ha_compat_new(view, &limits, NULL, "node1");
    assert_int_equal(compat->n_free, 4);
}

static void a_move_is_foretold(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "web1", "node1", 1000);
    fixture_node(view, "node3")->standby = TRUE;
    g_autoptr(HaCompat) compat = ha_compat_new(view, &limits, "web1", NULL);
    assert_string_equal(compat->from, "node1");
    assert_int_equal(compat->ways->len, 1);
    const HaCompatWay *way = &g_array_index(compat->ways, HaCompatWay, 0);
    assert_string_equal(way->node, "node2");
    assert_int_equal(way->outlook.likely_ms, 11000);
}

static void landed(GPtrArray *notes, const char *from, const char *to, guint64 ms)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_LANDED);
    note->vm = g_strdup("web1");
    note->from = g_strdup(from);
    note->to = g_strdup(to);
    note->value = ms;
    g_ptr_array_add(notes, note);
}

/* 1000 MiB at 100 MiB/s are 10 s; the rest is what moves between these hosts take besides. */
static void moves_before_are_learned_from(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "web1", "node1", 1000);
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits learned = limits;
    learned.notes = notes;
    landed(notes, "node1", "node3", 90000);
    assert_int_equal(ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000).likely_ms, 11000);
    landed(notes, "node1", "node2", 60000); /* it waited for its turn */
    landed(notes, "node2", "node1", 18000);
    HaOutlook outlook = ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000);
    assert_int_equal(outlook.prepare_ms, 8000);
    assert_int_equal(outlook.likely_ms, 18000);
    landed(notes, "node2", "node1", 5000); /* quicker than reckoned: no less than the usual */
    assert_int_equal(ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000).prepare_ms, 1000);
    HaNote *measured = notes->pdata[notes->len - 1]; /* at 200 MiB/s, and 1 s of its 5 s went by before */
    measured->value = 7000;
    measured->transfer = ha_transfer_new(NULL, NULL);
    measured->transfer->took_ms = 5000;
    measured->transfer->setup_ms = 1000;
    measured->transfer->bandwidth_bytes_per_s = 200ull << 20;
    outlook = ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000);
    assert_int_equal(outlook.prepare_ms, 3000);
    assert_int_equal(outlook.likely_ms, 8000);
}

static void measured(GPtrArray *notes, const char *from, const char *to, guint64 mibps, guint64 used_mib)
{
    landed(notes, from, to, 6000);
    HaNote *note = notes->pdata[notes->len - 1];
    note->time_s = 5000; /* as the fixture has it */
    note->transfer = ha_transfer_new(NULL, NULL);
    note->transfer->took_ms = 4000;
    note->transfer->bandwidth_bytes_per_s = mibps << 20;
    note->transfer->used_bytes = used_mib << 20;
}

/* Two hosts that had no move between them yet: the slower of their links counts, and what moves take elsewhere besides.
 */
static void other_hosts_are_learned_from(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(4);
    fixture_add(view, "web1", "node1", 1000);
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits learned = limits;
    learned.notes = notes;
    measured(notes, "node1", "node3", 500, 0);
    HaOutlook outlook = ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000);
    assert_int_equal(outlook.prepare_ms, 2000);
    assert_int_equal(outlook.likely_ms, 4000);
    measured(notes, "node2", "node4", 50, 0);
    outlook = ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000);
    assert_int_equal(outlook.likely_ms, 22000);
    assert_true(outlook.low_ms < 20000 && outlook.high_ms > 60000); /* and is less sure */
}

static void what_was_not_empty_lately_is_sent_again(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(3);
    fixture_add(view, "web1", "node1", 1000);
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaLimits learned = limits;
    learned.notes = notes;
    measured(notes, "node2", "node1", 100, 400);
    assert_int_equal(ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000).likely_ms, 6000);
    view->now_s += 3600; /* it may have grown since */
    assert_int_equal(ha_plan_outlook(view, &learned, "web1", "node1", "node2", 1000).likely_ms, 12000);
}

/* ---- deadlines ---- */

static void say_speed(HaView *view, const char *node, const char *subject, gint64 mibps)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_GROUND_SPEED, subject, NULL, mibps));
    ha_facts_sort(fixture_report(view, node)->facts);
}

/* A guest of 256 GiB on node1. */
static HaView *with_big_guest(void)
{
    HaView *view = fixture_new(2);
    fixture_node(view, "node1")->mem_mib = fixture_node(view, "node2")->mem_mib = 1 << 20;
    fixture_add(view, "db1", "node1", 256 << 10);
    return view;
}

static void expect_drain(const HaView *view, const char *policy, HaBlock block, const char *words)
{
    HaLimits asked = limits;
    asked.instead = policy;
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &asked, "node1", NULL, NULL);
    const HaPlanMove *move = plan->moves->pdata[0];
    g_autofree char *said = g_strdup_printf("%s -> %s", move->detail, move->remedy ? move->remedy : "");
    assert_int_equal(move->block, block);
    if (!strstr(said, words))
        fail_msg("no '%s' in '%s'", words, said);
}

static void memory_that_cannot_make_its_deadline_is_refused(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = with_big_guest();
    /* 100 MiB/s are assumed, and nothing says that the link is no faster. */
    expect_drain(view, "deadline_s=600", HA_BLOCK_NONE, "but it may miss its deadline of 10 min");
    expect_drain(view, "deadline_s=600 bandwidth_mibps=200", HA_BLOCK_NODE_MOVE, "at 200 MiB/s takes at least 21 min");
    say_speed(view, "node1", HA_GROUND_SPEED_LINK, 1192);
    expect_drain(view, "deadline_s=600", HA_BLOCK_NONE, "may miss");
    say_speed(view, "node2", HA_GROUND_SPEED_LINK, 119);
    expect_drain(view, "deadline_s=600", HA_BLOCK_NODE_MOVE,
        "sending 256.0 GiB of memory at 119 MiB/s takes at least 36 min, but the deadline of its migration policy is "
        "10 min -> raise or remove deadline_s in that policy, or allow more bandwidth");
    expect_drain(view, "deadline_s=600 transport=zstd", HA_BLOCK_NONE, "may miss");
    expect_drain(view, "deadline_s=7200", HA_BLOCK_NONE, "after migration -> ");
    expect_drain(view, NULL, HA_BLOCK_NONE, "after migration -> ");
    say_speed(view, "node1", HA_GROUND_SPEED_OUT, 2);
    expect_drain(view, NULL, HA_BLOCK_NODE_MOVE, "at least 36.4 h, but a migration is limited to 24.0 h");
}

/* It is shut down in time instead of losing its power half-way. */
static void no_migration_begins_that_its_host_does_not_outlast(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = with_big_guest();
    fixture_report(view, "node1")->leaving_s = view->now_s + 600;
    expect_drain(view, "bandwidth_mibps=200", HA_BLOCK_NONE, "after migration -> ");
    expect_drain(view, "bandwidth_mibps=100", HA_BLOCK_NODE_MOVE, "its host is off in 30 min at the latest");
}

/* ---- for the resource agent ---- */

static void the_agent_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(GString) text = ha_refusal_new(5000);
    ha_refusal_add(text, "web 1", "node2", "no way;\nopen it");
    ha_refusal_add(text, "web 1", "node3", "another");
    g_autofree char *why = ha_refusal_find(text->str, 5000 + HA_REFUSAL_OLD_MS, "web 1", "node2");
    assert_string_equal(why, "no way; open it");
    assert_null(ha_refusal_find(text->str, 6000, "web 1", "node4"));
    assert_null(ha_refusal_find(text->str, 6000, "web", "node2"));
    assert_null(ha_refusal_find(text->str, 5001 + HA_REFUSAL_OLD_MS, "web 1", "node2"));
    assert_null(ha_refusal_find(text->str, 4999, "web 1", "node2")); /* of another boot */
    assert_null(ha_refusal_find(NULL, 0, "web 1", "node2"));
    assert_null(ha_refusal_find("garbage", 0, "web 1", "node2"));
}

/* What is merely unwise is no reason to refuse what Pacemaker does. */
static void only_what_would_fail_is_refused(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    fixture_node(view, "node2")->standby = TRUE;
    fixture_node(view, "node2")->mem_mib = 1024;
    g_ptr_array_add(fixture_needs(view, "web1")->storage, g_strdup("nbd://s:1")); /* not looked at yet */
    assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), HA_BLOCK_NONE);
    ((HaConfigVm *)view->config->vms->pdata[0])->pin = g_strdup("node2"); /* it does not count twice */
    assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), HA_BLOCK_NONE);
    fixture_node(view, "node2")->mem_mib = 1023;
    assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), HA_BLOCK_NODE_MEMORY);
    fixture_report(view, "node2")->libvirt = HA_LIBVIRT_AWAY;
    assert_int_equal(ha_place_check_live(view, "web1", "node2", NULL), HA_BLOCK_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_cell_has_its_words),
        cmocka_unit_test(what_works_is_not_named),
        cmocka_unit_test(memory_that_cannot_make_its_deadline_is_refused),
        cmocka_unit_test(no_migration_begins_that_its_host_does_not_outlast),
        cmocka_unit_test(what_is_common_is_said_once),
        cmocka_unit_test(a_move_is_foretold),
        cmocka_unit_test(moves_before_are_learned_from),
        cmocka_unit_test(other_hosts_are_learned_from),
        cmocka_unit_test(what_was_not_empty_lately_is_sent_again),
        cmocka_unit_test(the_agent_is_told),
        cmocka_unit_test(only_what_would_fail_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
