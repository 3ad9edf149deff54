/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a VM on a node that is drained, and what is said of it. */
#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/plan/ha_compat.h"
#include "tests/unit/support/plan_fixture.h"

typedef struct {
    const char *what;
    void (*spoil)(HaView *view);
    HaBlock want, want_with_restart;
} BlockRow;

static void no_definition(HaView *view)
{
    g_ptr_array_set_size(view->needs, 0);
}

static void local_disk(HaView *view)
{
    fixture_needs(view, "vm1")->local_disk = g_strdup("/srv/a.img");
}

static void host_device(HaView *view)
{
    fixture_needs(view, "vm1")->host_device = g_strdup("PCI 0000:01:00.0");
}

static void snapshots(HaView *view)
{
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "vm1"))->snapshots = 2;
}

static void paused(HaView *view)
{
    fixture_says(view, "node1", "vm1", HA_VM_PAUSED, 512);
}

static void io_error(HaView *view)
{
    fixture_says(view, "node1", "vm1", HA_VM_IO_ERROR, 512);
}

static void unmanaged(HaView *view)
{
    fixture_vm(view, "vm1")->managed = FALSE;
}

static void cluster_maintenance(HaView *view)
{
    view->config->maintenance = TRUE;
}

static void failed_action(HaView *view)
{
    fixture_place(view, "vm1", "node1")->failed = TRUE;
}

static void two_copies(HaView *view)
{
    fixture_says(view, "node2", "vm1", HA_VM_RUNNING, 512);
}

static void half_way(HaView *view)
{
    fixture_place(view, "vm1", "node1")->active = FALSE; /* migrate_to succeeded, migrate_from has not begun */
}

/* Pacemaker has not stopped it yet, or does not know that it runs: a pin would be taken back at once, for ever. */
static void libvirt_away(HaView *view)
{
    fixture_silent(view, "node1", "vm1");
    fixture_report(view, "node1")->libvirt = HA_LIBVIRT_AWAY;
}

static void to_be_stopped(HaView *view)
{
    fixture_vm(view, "vm1")->wanted_running = FALSE;
}

/* Its host says that it is not there. */
static void down(HaView *view)
{
    ((HaReportVm *)ha_report_find_vm(fixture_report(view, "node1"), "vm1"))->state = HA_VM_ABSENT;
    fixture_place(view, "vm1", "node1")->active = FALSE;
}

static void off(HaView *view)
{
    to_be_stopped(view);
    down(view);
}

static void no_room(HaView *view)
{
    fixture_node(view, "node2")->mem_mib = 100;
    fixture_node(view, "node3")->standby = TRUE;
}

static void backup(HaView *view)
{
    g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new(HA_GROUND_BUSY, "vm1", "a backup of it runs", 0));
}

static void hactld_down_there(HaView *view)
{
    fixture_age(view, "node1", HA_REPORT_STALE_MS + 1);
}

static void blocked_ones_come_last_with_reason_and_remedy(void **state)
{
    static const BlockRow rows[] = {
        {"local disk", local_disk, HA_BLOCK_LOCAL_DISK, HA_BLOCK_LOCAL_DISK},
        {"host device", host_device, HA_BLOCK_HOST_DEVICE, HA_BLOCK_NONE},
        {"snapshots", snapshots, HA_BLOCK_SNAPSHOT, HA_BLOCK_NONE},
        {"backup", backup, HA_BLOCK_BUSY, HA_BLOCK_BUSY}, /* it is waited for: nobody ends it, nor the VM */
        {"paused", paused, HA_BLOCK_NOT_RUNNING, HA_BLOCK_NONE},
        {"I/O error", io_error, HA_BLOCK_NOT_RUNNING, HA_BLOCK_NONE},
        {"unmanaged", unmanaged, HA_BLOCK_UNMANAGED, HA_BLOCK_UNMANAGED},
        {"maintenance", cluster_maintenance, HA_BLOCK_UNMANAGED, HA_BLOCK_UNMANAGED},
        {"failed action", failed_action, HA_BLOCK_PACEMAKER, HA_BLOCK_PACEMAKER},
        {"two copies", two_copies, HA_BLOCK_UNKNOWN, HA_BLOCK_UNKNOWN},
        {"half-way elsewhere", half_way, HA_BLOCK_UNKNOWN, HA_BLOCK_UNKNOWN},
        {"libvirt away", libvirt_away, HA_BLOCK_NODE_LIBVIRT, HA_BLOCK_NODE_LIBVIRT},
        {"to be stopped", to_be_stopped, HA_BLOCK_UNKNOWN, HA_BLOCK_UNKNOWN},
        {"no definition", no_definition, HA_BLOCK_UNKNOWN, HA_BLOCK_UNKNOWN},
        {"no room", no_room, HA_BLOCK_NO_TARGET, HA_BLOCK_NO_TARGET},
        {"hactld down", hactld_down_there, HA_BLOCK_NONE, HA_BLOCK_NONE}, /* Pacemaker and the agent are there */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        static const HaPermit all = {.restart = TRUE};
        for (guint restart = 0; restart < 2; restart++) {
            HaView *view = fixture_new(3);
            fixture_add(view, "vm1", "node1", 512);
            rows[i].spoil(view);
            g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", restart ? &all : NULL, NULL);
            const HaPlanMove *move = at(plan, 0);
            HaBlock want = restart ? rows[i].want_with_restart : rows[i].want;
            if (move->block != want)
                fail_msg("%s: got %s, not %s", rows[i].what, ha_block_word(move->block), ha_block_word(want));
            assert_int_equal(plan->n_blocked, want != HA_BLOCK_NONE);
            assert_int_equal(move->wave, want == HA_BLOCK_NONE);
            assert_non_null(move->detail);
            if (want != HA_BLOCK_NONE) {
                assert_null(move->to);
                assert_non_null(move->remedy);
            } else {
                assert_int_equal(move->mode, rows[i].want == HA_BLOCK_NONE ? HA_MOVE_LIVE : HA_MOVE_RESTART);
            }
            ha_view_free(view);
        }
    }
}

/* What passes by itself, or was told to be so, needs no repair. */
static void who_only_has_to_wait_is_told_so(void **state)
{
    static const struct {
        void (*spoil)(HaView *view);
        const char *detail, *remedy;
    } rows[] = {
        {half_way, "Pacemaker is currently migrating or starting the VM", "wait a few seconds, then run the command again"},
        {to_be_stopped, "it should be stopped, but Pacemaker has not stopped it yet", "run 'hactl vm start vm1' to start it"},
        {off, "the VM's current state does not allow live migration: it is stopped", "run 'hactl vm start vm1' to start it"},
        {down, "the VM's current state does not allow live migration: it is not running", "run 'hactl status' to see why"},
        {snapshots, "libvirt cannot migrate a VM that has snapshots: it has 2 snapshots",
            "on the VM's host, run 'virsh snapshot-list vm1', then 'virsh snapshot-delete vm1 SNAPSHOT' "
            "(add --metadata to leave the images unchanged)"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = fixture_new(3);
        fixture_add(view, "vm1", "node1", 512);
        rows[i].spoil(view);
        g_autoptr(HaPlan) plan = ha_plan_migrate(view, &limits, "vm1", "node2", NULL);
        assert_string_equal(at(plan, 0)->detail, rows[i].detail);
        assert_string_equal(at(plan, 0)->remedy, rows[i].remedy);
    }
}

/* A leftover of `crm_resource --ban` or `--move`, or a start that failed, is named with the command that ends it. */
static void a_barred_node_is_named_with_its_way_out(void **state)
{
    for (guint i = 0; i < 3; i++) {
        HaView *view = fixture_new(2);
        HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
        HaConfigPlace *place = fixture_place(view, "vm1", "node2");
        if (i == 0)
            g_ptr_array_add(vm->banned, ha_config_tie_new("node2", "cli-ban-vm1-on-node2"));
        else if (i == 1)
            g_ptr_array_add(vm->tied, ha_config_tie_new("node1", "cli-prefer-vm1"));
        else
            place->failures = HA_FAILURES_MAX, place->start_refusal = g_strdup("no such machine type");
        static const char *const names[] = {"cli-ban-vm1-on-node2", "cli-prefer-vm1", "no such machine type"};
        static const char *const commands[] = {
            "crm_resource --clear -r vm1", "crm_resource --clear -r vm1", "crm_resource --cleanup -r vm1 -N node2"};
        g_autoptr(HaPlan) drain = ha_plan_drain(view, &limits, "node1", NULL, NULL);
        g_autoptr(HaPlan) migrate = ha_plan_migrate(view, &limits, "vm1", "node2", NULL);
        assert_int_equal(at(drain, 0)->block, HA_BLOCK_NO_TARGET);
        assert_non_null(strstr(at(drain, 0)->remedy, commands[i]));
        assert_int_equal(at(migrate, 0)->block, i == 2 ? HA_BLOCK_NODE_BARRED : HA_BLOCK_NODE_BANNED);
        assert_non_null(strstr(at(migrate, 0)->detail, names[i]));
        assert_non_null(strstr(at(migrate, 0)->remedy, commands[i]));
        ha_view_free(view);
    }
}

/* A constraint of another tool's is removed by that; one whose time is over, or that ties the VM to a node that can't
 * have it, is none. */
static void only_what_holds_now_bars(void **state)
{
    HaView *view = fixture_new(2);
    HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
    HaConfigTie *ban = ha_config_tie_new("node2", "not-there");
    g_ptr_array_add(vm->banned, ban);
    g_autoptr(HaPlan) banned = ha_plan_migrate(view, &limits, "vm1", "node2", NULL);
    assert_non_null(strstr(at(banned, 0)->remedy, "pcs constraint delete not-there"));
    ban->until_s = view->now_s;
    g_ptr_array_add(vm->tied, ha_config_tie_new("node1", "cli-prefer-vm1"));
    fixture_node(view, "node1")->standby = TRUE;
    g_autoptr(HaPlan) free = ha_plan_migrate(view, &limits, "vm1", "node2", NULL);
    assert_int_equal(at(free, 0)->block, HA_BLOCK_NONE);
    ha_view_free(view);
}

/* `hactl drain node2`, and at once `hactl drain node1 --dry-run`. */
static void who_is_on_the_way_leaves_as_well(void **state)
{
    HaView *view = fixture_new(3);
    HaConfigVm *vm = fixture_add(view, "vm1", "node2", 512);
    vm->pin = g_strdup("node1");
    fixture_node(view, "node2")->wish.kind = HA_WISH_DRAIN;
    fixture_place(view, "vm1", "node2")->active = FALSE; /* half-way */
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
    assert_int_equal(plan->moves->len, 1);
    assert_string_equal(at(plan, 0)->from, "node1");
    assert_string_equal(at(plan, 0)->to, "node3");
    fixture_node(view, "node1")->wish.kind = HA_WISH_DRAIN; /* once it has begun the move is waited for */
    g_autoptr(HaPlan) begun = ha_plan_drain(view, &limits, "node1", NULL, NULL);
    assert_int_equal(begun->moves->len, 0);
    ha_view_free(view);
}

static void who_cannot_move_is_named_after_who_can(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 128);
    local_disk(view);
    fixture_add(view, "vm2", "node1", 2048);
    fixture_says(view, "node1", "guest", HA_VM_RUNNING, 256);
    fixture_says(view, "node1", "arriving", HA_VM_INCOMING, 256); /* not there yet */
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
    assert_int_equal(plan->moves->len, 3);
    assert_int_equal(plan->n_blocked, 2);
    assert_string_equal(at(plan, 0)->vm, "vm2");
    assert_string_equal(at(plan, 1)->vm, "guest");
    assert_int_equal(at(plan, 1)->block, HA_BLOCK_NOT_MANAGED);
    assert_string_equal(at(plan, 2)->vm, "vm1");
    assert_non_null(strstr(at(plan, 2)->detail, "/srv/a.img"));
    ha_view_free(view);
}

static void no_target_names_each_candidate(void **state)
{
    HaView *view = fixture_new(3);
    fixture_add(view, "vm1", "node1", 512);
    no_room(view);
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, NULL);
    const char *detail = at(plan, 0)->detail;
    assert_non_null(strstr(detail, "node2: not enough free memory (needs 512 MiB, 100 of 100 MiB free)"));
    assert_non_null(strstr(detail, "node3: the host is in standby"));
    assert_null(strstr(detail, "node1"));
    ha_view_free(view);
}

static void a_tried_node_is_passed_over_while_there_is_another(void **state)
{
    HaView *view = fixture_new(3);
    g_autoptr(GHashTable) tried = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    fixture_add(view, "vm1", "node1", 512);
    g_ptr_array_add(nodes, (gpointer) "node2");
    g_hash_table_insert(tried, (gpointer) "vm1", nodes);
    g_autoptr(HaPlan) plan = ha_plan_drain(view, &limits, "node1", NULL, tried);
    assert_string_equal(at(plan, 0)->to, "node3");
    g_ptr_array_add(nodes, (gpointer) "node3"); /* all were tried: then again any */
    g_autoptr(HaPlan) again = ha_plan_drain(view, &limits, "node1", NULL, tried);
    assert_string_equal(at(again, 0)->to, "node2");
    ha_view_free(view);
}

/* With the wish for it, and only where there is room for a copy. */
static void a_disk_goes_along(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    fixture_needs(view, "vm1")->local_disk = g_strdup("/srv/a.img");
    GPtrArray *facts = fixture_report(view, "node1")->facts, *storage = fixture_report(view, "node2")->storage;
    HaReportStorage *there = ha_report_storage_new("file:/srv", TRUE, NULL);
    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_LOCAL, "vm1", NULL, 2048));
    there->total_bytes = 10ull << 30;
    there->free_bytes = 3ull << 30;
    g_ptr_array_add(storage, there);
    HaLimits with_disks = limits;
    with_disks.copies = TRUE;
    HaPlan *plan = ha_plan_migrate(view, &with_disks, "vm1", "node2", NULL);
    const HaPlanMove *move = plan->moves->pdata[0];
    assert_int_equal(move->block, HA_BLOCK_NONE);
    assert_true(move->copies);
    assert_int_equal(move->outlook.disk_bytes, 2ull << 30);
    assert_true(move->outlook.low_ms >= (2ull << 30) * 1000 / limits.bandwidth_bytes_per_s);
    ha_plan_free(plan);

    there->free_bytes = 1ull << 30;
    plan = ha_plan_migrate(view, &with_disks, "vm1", "node2", NULL);
    move = plan->moves->pdata[0];
    assert_int_equal(move->block, HA_BLOCK_NODE_STORAGE);
    assert_non_null(strstr(move->detail, "1024 MiB free"));
    ha_plan_free(plan);

    there->free_bytes = there->total_bytes = 8000ull << 30;
    ((HaFact *)ha_facts_find(facts, HA_GROUND_LOCAL, "vm1"))->value = 4000 << 10;
    with_disks.cap_mibps = 10; /* five days */
    plan = ha_plan_migrate(view, &with_disks, "vm1", "node2", NULL);
    move = plan->moves->pdata[0];
    assert_int_equal(move->block, HA_BLOCK_NODE_MOVE);
    assert_null(move->to);
    assert_non_null(strstr(move->remedy, "hactl storage move"));
    HaCompat *check = ha_compat_new(view, &with_disks, "vm1", "node2");
    assert_int_equal(check->ways->len, 0);
    assert_string_equal(((const HaCompatCase *)check->cases->pdata[0])->reason, move->detail);
    ha_compat_free(check);
    ha_plan_free(plan);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(blocked_ones_come_last_with_reason_and_remedy),
        cmocka_unit_test(who_cannot_move_is_named_after_who_can),
        cmocka_unit_test(who_only_has_to_wait_is_told_so),
        cmocka_unit_test(a_barred_node_is_named_with_its_way_out),
        cmocka_unit_test(only_what_holds_now_bars),
        cmocka_unit_test(who_is_on_the_way_leaves_as_well),
        cmocka_unit_test(no_target_names_each_candidate),
        cmocka_unit_test(a_disk_goes_along),
        cmocka_unit_test(a_tried_node_is_passed_over_while_there_is_another),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
