/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What would find no place if hosts were lost. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "agent/core/plan/ha_capacity.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/core/plan/ha_suppose.h"
#include "tests/unit/support/core_fixture.h"

static const HaCapacityLoss *loss_of(const HaCapacity *capacity, const char *host)
{
    for (guint i = 0; i < capacity->losses->len; i++) {
        const HaCapacityLoss *loss = capacity->losses->pdata[i];
        if (g_strcmp0(loss->hosts->pdata[0], host) == 0)
            return loss;
    }
    fail_msg("no loss of %s", host);
    return NULL;
}

static gboolean is_down(const HaCapacityLoss *loss, const char *vm)
{
    for (guint i = 0; i < loss->down->len; i++)
        if (strcmp(((const HaCapacityVm *)loss->down->pdata[i])->vm, vm) == 0)
            return TRUE;
    return FALSE;
}

/* Three hosts of 16 GiB, each with two VMs of 4 GiB: any one can be lost. */
static HaView *half_full(void)
{
    HaView *view = fixture_new(3);
    for (guint i = 0; i < 6; i++) {
        g_autofree char *vm = g_strdup_printf("vm%u", i + 1), *node = g_strdup_printf("node%u", i % 3 + 1);
        fixture_add(view, vm, node, 4096);
    }
    return view;
}

static void a_half_full_cluster_survives(void **state)
{
    HaView *view = half_full();
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(capacity->n_sets, 3);
    assert_int_equal(capacity->n_bad, 0);
    assert_true(capacity->exhaustive);
    assert_null(ha_capacity_worst(capacity));
    assert_int_equal(loss_of(capacity, "node2")->n_vms, 2);
    assert_int_equal(loss_of(capacity, "node2")->mem_mib, 8192);
    ha_view_free(view);
}

/* Where they go is told of one host, and nobody is forgotten. */
static void a_lost_hosts_vms_have_places(void **state)
{
    HaView *view = half_full();
    g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, "node2");
    assert_int_equal(capacity->losses->len, 1);
    const HaCapacityLoss *loss = loss_of(capacity, "node2");
    assert_int_equal(loss->down->len, 0);
    assert_int_equal(loss->placed->len, 2);
    const HaCapacityPlace *first = loss->placed->pdata[0], *second = loss->placed->pdata[1];
    assert_string_equal(first->vm, "vm2");
    assert_string_equal(second->vm, "vm5");
    assert_int_equal(first->mem_mib, 4096);
    assert_string_not_equal(first->node, "node2");
    assert_string_not_equal(second->node, first->node); /* the emptiest host first */
    g_autoptr(HaCapacity) every = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(every, "node2")->placed->len, 0);

    fixture_add(view, "vm7", "node2", 14336);
    g_autoptr(HaCapacity) full = ha_capacity_check_node(view, "node2");
    loss = loss_of(full, "node2");
    assert_int_equal(loss->down->len + loss->placed->len, 3);
    assert_true(is_down(loss, "vm7"));
    ha_view_free(view);
}

/* Six hosts of 16 GiB with a VM of 6 GiB each: four of them in one site, more than --lose allows. */
static void a_site_is_lost_as_a_whole(void **state)
{
    HaView *view = fixture_new(6);
    for (guint i = 0; i < 6; i++) {
        HaConfigNode *node = view->config->nodes->pdata[i];
        g_autofree char *vm = g_strdup_printf("vm%u", i + 1);
        node->site = g_strdup(i < 4 ? "east" : "west");
        fixture_add(view, vm, node->node, 6144);
    }
    g_autoptr(HaCapacity) west = ha_capacity_check_site(view, "west");
    g_autofree char *fits = ha_capacity_sentence(west);
    assert_string_equal(fits, "the other hosts have capacity for all VMs if site west fails");
    const HaCapacityLoss *loss = loss_of(west, "node5");
    assert_int_equal(loss->hosts->len, 2);
    assert_int_equal(loss->placed->len, 2);
    for (guint i = 0; i < loss->placed->len; i++)
        assert_true(strcmp(((const HaCapacityPlace *)loss->placed->pdata[i])->node, "node5") < 0);

    g_autoptr(HaCapacity) east = ha_capacity_check_site(view, "east");
    g_autofree char *lacks = ha_capacity_sentence(east);
    assert_int_equal(east->lose, 4);
    assert_int_equal(east->n_bad, 1);
    assert_int_equal(loss_of(east, "node1")->placed->len, 2);
    assert_non_null(strstr(lacks, "a failure of site east would leave 2 of 4 VMs with no host to restart on: vm3, vm4"));
    ha_view_free(view);
}

static void a_rule_about_sites_gives_way_to_a_sites_failure(void **state)
{
    HaView *view = fixture_new(4);
    for (guint i = 0; i < 4; i++)
        ((HaConfigNode *)view->config->nodes->pdata[i])->site = g_strdup(i < 2 ? "east" : "west");
    HaGroup *group = ha_group_new("db");
    group->affinity = HA_AFFINITY_APART;
    group->affinity_strength = HA_RULE_HARD;
    assert_true(ha_apart_by_parse("site", &group->apart_by));
    g_ptr_array_add(view->config->groups, group);
    fixture_add(view, "db1", "node1", 1024);
    fixture_add(view, "db2", "node3", 1024);
    for (guint i = 0; i < 2; i++) {
        HaConfigVm *vm = view->config->vms->pdata[i];
        g_free(vm->group);
        vm->group = g_strdup("db");
    }
    ha_config_sort(view->config);
    g_autoptr(HaCapacity) hosts = ha_capacity_check(view, 2), site = ha_capacity_check_site(view, "east");
    assert_int_equal(hosts->n_bad, 0);
    assert_int_equal(hosts->compromised[HA_COMPROMISE_SITE]->len, 2);
    assert_int_equal(site->n_bad, 0);
    assert_string_equal(((const HaCapacityPlace *)loss_of(site, "node1")->placed->pdata[0])->node, "node4");
    ha_view_free(view);
}

static void two_at_once_are_too_many(void **state)
{
    HaView *view = half_full();
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 2);
    assert_int_equal(capacity->n_sets, 3);
    assert_int_equal(capacity->n_bad, 3);
    const HaCapacityLoss *worst = ha_capacity_worst(capacity);
    assert_int_equal(worst->hosts->len, 2);
    assert_int_equal(worst->down->len, 2); /* 8 of 16 GiB are free, 16 are needed */
    assert_false(worst->could_fit);
    g_autofree char *text = ha_capacity_sentence(capacity);
    assert_non_null(strstr(text, "a failure of node1 and node2 would leave 2 of 4 VMs with no host to restart on"));
    ha_view_free(view);
}

static void what_hactl_does_not_manage_takes_memory_too(void **state)
{
    HaView *view = half_full();
    fixture_says(view, "node1", "stranger", HA_VM_RUNNING, 7000);
    fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, 7000);
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    const HaCapacityLoss *loss = loss_of(capacity, "node3");
    assert_int_equal(loss->down->len, 2);
    assert_non_null(strstr(((const HaCapacityVm *)loss->down->pdata[0])->why, "needs 4096 MiB"));
    assert_int_equal(loss_of(capacity, "node1")->down->len, 0); /* node3 takes both; the stranger is not recovered */
    ha_view_free(view);
}

static void hard_limits_count(void **state)
{
    HaView *view = half_full();
    g_ptr_array_add(fixture_vm(view, "vm1")->banned, ha_config_tie_new("node2", "cli-ban-vm1-on-node2"));
    g_ptr_array_add(fixture_vm(view, "vm1")->banned, ha_config_tie_new("node3", "cli-ban-vm1-on-node3"));
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_true(is_down(loss_of(capacity, "node1"), "vm1"));
    assert_int_equal(loss_of(capacity, "node1")->down->len, 1);
    ha_view_free(view);
}

static void a_host_that_takes_nothing_is_no_refuge(void **state)
{
    HaView *view = half_full();
    fixture_node(view, "node2")->standby = TRUE;
    fixture_says(view, "node3", "stranger", HA_VM_RUNNING, 4096);
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->down->len, 1);
    ha_view_free(view);
}

static void what_is_not_wanted_is_not_recovered(void **state)
{
    HaView *view = half_full();
    fixture_vm(view, "vm1")->wanted_running = FALSE;
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->n_vms, 1);
    ha_view_free(view);
}

/* The emptiest host first leaves 6 GiB and 5 GiB for an 8 GiB VM that comes later in no packing: only the tight one
 * fits. */
static void a_tighter_packing_is_tried(void **state)
{
    HaView *view = fixture_new(4);
    fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, 6 * 1024);  /* 10 GiB free */
    fixture_says(view, "node3", "stranger3", HA_VM_RUNNING, 10 * 1024); /* 6 GiB free */
    fixture_says(view, "node4", "stranger4", HA_VM_RUNNING, 16 * 1024); /* full */
    fixture_add(view, "big1", "node1", 6 * 1024); /* emptiest first: on node2; tightly: on node3 */
    fixture_add(view, "mid1", "node1", 5 * 1024);
    fixture_add(view, "mid2", "node1", 5 * 1024);
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->down->len, 0);
    ha_view_free(view);
}

static const char *uncertain(const HaCapacity *capacity)
{
    const GPtrArray *names = capacity->compromised[HA_COMPROMISE_ORDER];
    assert_in_range(names->len, 0, 1);
    return names->len ? names->pdata[0] : "";
}

/* Pacemaker spreads the VMs by their number, in any order. */
static void a_vm_that_others_could_crowd_out_is_named(void **state)
{
    static const struct {
        guint64 free_gib[2], small_gib[2], waiting_gib;
        const char *named;
    } table[] = {
        {{8, 8}, {2, 2}, 0, "big"}, /* a small one on each host */
        {{8, 10}, {2, 2}, 0, ""},   /* both are needed to fill node3, and then node2 is free */
        {{8, 10}, {2, 2}, 2, "big"},
        {{8, 16}, {8, 8}, 0, ""}, /* full to the brim, but any order fits */
    };
    for (guint i = 0; i < G_N_ELEMENTS(table); i++) {
        HaView *view = fixture_new(3);
        fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, (16 - table[i].free_gib[0]) * 1024);
        fixture_says(view, "node3", "stranger3", HA_VM_RUNNING, (16 - table[i].free_gib[1]) * 1024);
        fixture_add(view, "big", "node1", 8 * 1024);
        fixture_add(view, "small1", "node1", table[i].small_gib[0] * 1024);
        fixture_add(view, "small2", "node1", table[i].small_gib[1] * 1024);
        if (table[i].waiting_gib)
            fixture_add(view, "down", NULL, table[i].waiting_gib * 1024);
        g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, "node1");
        assert_int_equal(capacity->n_bad, 0);
        assert_string_equal(uncertain(capacity), table[i].named);
        g_autofree char *sentence = ha_capacity_sentence(capacity);
        assert_int_equal(strstr(sentence, "big may stay down") != NULL, *table[i].named != 0);
        ha_view_free(view);
    }
}

static void memory_in_pieces_is_said(void **state)
{
    HaView *view = fixture_new(3);
    fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, 10 * 1024);
    fixture_says(view, "node3", "stranger3", HA_VM_RUNNING, 10 * 1024);
    fixture_add(view, "big", "node1", 8 * 1024);
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->down->len, 1);
    assert_true(loss_of(capacity, "node1")->could_fit); /* 6 GiB here, 6 GiB there */
    ha_view_free(view);
}

/* No room helps it: it is named, and hides no shortage of room. */
static void a_disk_of_one_host_goes_down_with_it(void **state)
{
    HaView *view = half_full();
    fixture_needs(view, "vm1")->local_disk = g_strdup("/srv/vm1.qcow2");
    g_autoptr(HaCapacity) one = ha_capacity_check_node(view, "node1");
    const HaCapacityLoss *loss = loss_of(one, "node1");
    assert_int_equal(one->n_bad, 0);
    assert_int_equal(loss->down->len, 1);
    assert_int_equal(loss->placed->len, 1);
    const HaCapacityVm *down = loss->down->pdata[0];
    assert_true(down->tied);
    assert_string_equal(down->why, "its disk is only on node1, so it stays down until node1 is back");
    g_autoptr(HaCapacity) every = ha_capacity_check(view, 1);
    assert_int_equal(every->n_bad, 0);
    assert_int_equal(loss_of(every, "node2")->down->len, 0);
    g_autofree char *text = ha_capacity_sentence(every);
    assert_string_equal(text, "all VMs can be restarted if any 1 host fails; one VM stays down while its host is down, "
                              "because no other host has its disk: vm1");

    fixture_add(view, "vm7", "node1", 14336);
    g_autoptr(HaCapacity) full = ha_capacity_check(view, 1);
    assert_int_equal(full->n_bad, 1);
    assert_int_equal(loss_of(full, "node1")->down->len, 2);
    assert_int_equal(loss_of(full, "node1")->n_short, 1);
    g_autofree char *lacking = ha_capacity_sentence(full), *kept = ha_capacity_kept(full);
    assert_non_null(strstr(lacking, "a failure of node1 would leave 1 of 3 VMs with no host to restart on: vm7"));
    assert_null(kept);
    ha_view_free(view);
}

/* ---- rules of groups ---- */

static HaGroup *group_with(HaView *view, const char *name, HaAffinity affinity)
{
    HaGroup *group = ha_group_new(name);
    group->affinity = affinity;
    group->affinity_strength = group->only_on_strength = HA_RULE_HARD;
    ha_sorted_put(view->config->groups, group);
    return group;
}

static void member(HaView *view, const char *vm, const char *group)
{
    HaConfigVm *known = fixture_vm(view, vm);
    g_free(known->group);
    known->group = g_strdup(group);
}

static void hard_rules_count(void **state)
{
    HaView *view = half_full(); /* vm1, vm4 on node1; vm2, vm5 on node2; vm3, vm6 on node3 */
    HaGroup *group = group_with(view, "web", HA_AFFINITY_NONE);
    g_ptr_array_add(group->only_on, g_strdup("node1"));
    member(view, "vm1", "web");
    g_autoptr(HaCapacity) only = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(only, "node1")->down->len, 1);
    assert_true(is_down(loss_of(only, "node1"), "vm1"));
    assert_non_null(strstr(((const HaCapacityVm *)loss_of(only, "node1")->down->pdata[0])->why, "only on node1"));
    group->only_on_strength = HA_RULE_SOFT;
    g_autoptr(HaCapacity) soft = ha_capacity_check(view, 1);
    assert_int_equal(soft->n_bad, 0);
    ha_view_free(view);
}

/* Three VMs apart on three hosts: whichever host is lost, its one has no place, though there is memory. */
static void apart_is_kept_where_possible(void **state)
{
    HaView *view = half_full();
    group_with(view, "db", HA_AFFINITY_APART);
    member(view, "vm1", "db");
    member(view, "vm2", "db");
    g_autoptr(HaCapacity) two = ha_capacity_check(view, 1);
    assert_int_equal(two->n_bad, 0);
    assert_int_equal(two->compromised[HA_COMPROMISE_HOST]->len, 0);
    member(view, "vm3", "db");
    g_autoptr(HaCapacity) three = ha_capacity_check(view, 1);
    assert_int_equal(three->n_bad, 0);
    assert_int_equal(loss_of(three, "node2")->compromised->len, 1);
    assert_string_equal(((const HaCapacityVm *)loss_of(three, "node2")->compromised->pdata[0])->vm, "vm2");
    ha_view_free(view);
}

/* The others of its group are not brought down with it. */
static void together_but_for_a_disk_of_one_host(void **state)
{
    HaView *view = half_full();
    group_with(view, "pair", HA_AFFINITY_TOGETHER);
    member(view, "vm1", "pair");
    member(view, "vm4", "pair");
    fixture_needs(view, "vm4")->local_disk = g_strdup("/srv/vm4.qcow2");
    g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, "node1");
    assert_true(is_down(loss_of(capacity, "node1"), "vm4"));
    assert_int_equal(loss_of(capacity, "node1")->placed->len, 1);
    ha_view_free(view);
}

/* 4 GiB here, 8 GiB there: two of 4 GiB that go together need the second host, whatever is emptier for the first. */
static void together_is_placed_as_one(void **state)
{
    HaView *view = fixture_new(4);
    fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, 11 * 1024);
    fixture_says(view, "node3", "stranger3", HA_VM_RUNNING, 8 * 1024);
    fixture_says(view, "node4", "stranger4", HA_VM_RUNNING, 16 * 1024);
    fixture_add(view, "lone", "node1", 5 * 1024);
    fixture_add(view, "pair1", "node1", 4 * 1024);
    fixture_add(view, "pair2", "node1", 4 * 1024);
    group_with(view, "pair", HA_AFFINITY_TOGETHER);
    member(view, "pair1", "pair");
    member(view, "pair2", "pair");
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->down->len, 0); /* tightly: lone fills node2, the pair node3 */
    fixture_says(view, "node3", "stranger3", HA_VM_RUNNING, 9 * 1024);
    g_autoptr(HaCapacity) fuller = ha_capacity_check(view, 1);
    assert_true(is_down(loss_of(fuller, "node1"), "pair1") != is_down(loss_of(fuller, "node1"), "pair2"));
    ha_view_free(view);
}

static void a_follower_goes_only_where_it_may_run(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "pair1", "node1", 2048);
    fixture_add(view, "pair2", "node1", 1024)->threshold = 1;
    fixture_place(view, "pair2", "node2")->failures = 1;
    group_with(view, "pair", HA_AFFINITY_TOGETHER);
    member(view, "pair1", "pair");
    member(view, "pair2", "pair");
    g_autoptr(HaCapacity) capacity = ha_capacity_check_node(view, "node1");
    assert_false(is_down(loss_of(capacity, "node1"), "pair1"));
    assert_true(is_down(loss_of(capacity, "node1"), "pair2"));
    ha_view_free(view);
}

/* Two VMs of node1 and one of node2 want the same port, or huge pages; each host has as many MiB of them. */
static HaView *in_each_others_way(const char *port, guint64 pool_mib)
{
    static const char *const vms[] = {"vm1", "vm2", "vm4"};
    HaView *view = half_full();
    for (guint i = 0; i < 3; i++) {
        HaReportStorage *pool = ha_report_storage_new("hugepages:2048:4096", TRUE, NULL);
        pool->total_bytes = pool_mib << 20;
        g_ptr_array_add(fixture_report(view, ((HaConfigNode *)view->config->nodes->pdata[i])->node)->storage, pool);
        HaNeeds *needs = fixture_needs(view, vms[i]);
        needs->huge_pages = !port;
        g_ptr_array_add(port ? needs->ports : needs->storage, g_strdup(port ? port : pool->key));
    }
    return view;
}

static void ports_and_huge_pages_count(void **state)
{
    static const struct {
        const char *port;
        guint64 pool_mib;
        guint down; /* when node1 is lost */
    } rows[] = {{NULL, 8192, 0}, {NULL, 8191, 1}, {NULL, 4095, 2}, {"5901", 0, 1}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaView *view = in_each_others_way(rows[i].port, rows[i].pool_mib);
        g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
        const HaCapacityLoss *loss = loss_of(capacity, "node1");
        assert_int_equal(loss->down->len, rows[i].down);
        for (guint j = 0; j < loss->down->len; j++)
            assert_non_null(strstr(((const HaCapacityVm *)loss->down->pdata[j])->why, "huge pages"));
        ha_view_free(view);
    }
    HaView *view = in_each_others_way(NULL, 8192);
    guint64 before = ha_capacity_fingerprint(view, 1);
    ((HaReportStorage *)fixture_report(view, "node2")->storage->pdata[0])->total_bytes /= 2;
    assert_true(before != ha_capacity_fingerprint(view, 1));
    ha_view_free(view);
}

/* vm1 moves from node1 to node2: it takes memory once, there. */
static void a_move_is_counted_once(void **state)
{
    HaView *view = half_full();
    fixture_vm(view, "vm1")->pin = g_strdup("node2");
    g_autoptr(HaCapacity) capacity = ha_capacity_check(view, 1);
    assert_int_equal(loss_of(capacity, "node1")->n_vms, 1);
    assert_int_equal(loss_of(capacity, "node2")->n_vms, 3); /* 12 GiB, and 12 + 8 are free */
    assert_int_equal(capacity->n_bad, 0);
    ha_view_free(view);
}

static void what_matters_changes_the_fingerprint(void **state)
{
    HaView *view = half_full();
    guint64 before = ha_capacity_fingerprint(view, 1);
    assert_true(before == ha_capacity_fingerprint(view, 1));
    assert_true(before != ha_capacity_fingerprint(view, 2));
    fixture_report(view, "node1")->cpu_permille++; /* does not matter */
    assert_true(before == ha_capacity_fingerprint(view, 1));
    fixture_says(view, "node1", "stranger", HA_VM_RUNNING, 1);
    guint64 fuller = ha_capacity_fingerprint(view, 1);
    assert_true(before != fuller);
    fixture_node(view, "node2")->standby = TRUE;
    guint64 standby = ha_capacity_fingerprint(view, 1);
    assert_true(fuller != standby);
    view->config->epoch++;
    assert_true(standby != ha_capacity_fingerprint(view, 1));
    ha_view_free(view);
}

/* ---- what would be ---- */

static void a_start_is_supposed_where_there_is_room(void **state)
{
    HaView *view = half_full();
    fixture_add(view, "vm7", NULL, 4096)->wanted_running = FALSE;
    g_autoptr(HaSuppose) one = ha_suppose_new(view);
    assert_true(ha_suppose_start(one, "vm7"));
    assert_null(ha_spare_breach(view, ha_suppose_view(one), NULL)); /* 24 + 4 of 32 GiB */
    assert_false(fixture_vm(view, "vm7")->wanted_running);
    assert_null(fixture_vm(view, "vm7")->pin);

    fixture_add(view, "vm8", NULL, 6144)->wanted_running = FALSE;
    g_autoptr(HaSuppose) two = ha_suppose_new(view);
    assert_true(ha_suppose_start(two, "vm7"));
    assert_true(ha_suppose_start(two, "vm8"));
    g_autofree char *breach = ha_spare_breach(view, ha_suppose_view(two), NULL);
    assert_non_null(breach);
    assert_non_null(strstr(breach, "after this change, a failure of node"));
    assert_non_null(strstr(breach, "hactl-spare-hosts"));
    ha_view_free(view);
}

/* Of the first VM on a storage no host has a word about it yet; of later ones it has. */
static void a_new_vm_may_bring_new_storage(void **state)
{
    HaView *view = half_full();
    HaNeeds *needs = ha_needs_new();
    needs->hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, "vm7", -1);
    needs->name = g_strdup("vm7");
    needs->mem_mib = 1024;
    g_ptr_array_add(needs->storage, g_strdup("iscsi://10.0.0.9:3260"));
    g_autoptr(HaSuppose) unknown = ha_suppose_new(view);
    ha_suppose_add(unknown, needs, HA_GROUP_DEFAULT);
    assert_true(ha_suppose_start(unknown, "vm7"));
    assert_null(ha_spare_breach(view, ha_suppose_view(unknown), NULL));

    g_ptr_array_add(fixture_report(view, "node1")->storage, ha_report_storage_new("iscsi://10.0.0.9:3260", TRUE, NULL));
    g_autoptr(HaSuppose) one_host = ha_suppose_new(view);
    ha_suppose_add(one_host, needs, HA_GROUP_DEFAULT);
    assert_true(ha_suppose_start(one_host, "vm7"));
    assert_null(ha_spare_breach(view, ha_suppose_view(one_host), NULL)); /* the others have not looked yet */

    for (guint i = 2; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_add(
            fixture_report(view, node)->storage, ha_report_storage_new("iscsi://10.0.0.9:3260", FALSE, "no route"));
    }
    g_autofree char *breach = ha_spare_breach(view, ha_suppose_view(one_host), NULL);
    assert_non_null(strstr(breach, "a failure of node1"));
    ha_needs_free(needs);
    ha_view_free(view);
}

static void what_is_short_already_is_not_warned_of_again(void **state)
{
    HaView *view = half_full();
    fixture_says(view, "node1", "stranger", HA_VM_RUNNING, 7000);
    fixture_says(view, "node2", "stranger2", HA_VM_RUNNING, 7000);
    fixture_add(view, "vm7", NULL, 4096)->wanted_running = FALSE;
    g_autoptr(HaSuppose) suppose = ha_suppose_new(view);
    assert_true(ha_suppose_start(suppose, "vm7"));
    assert_null(ha_spare_breach(view, ha_suppose_view(suppose), NULL));
    ha_view_free(view);
}

static void a_vm_may_start_before_its_storage_is_probed(void **state)
{
    HaView *view = half_full();
    HaConfigVm *vm = fixture_add(view, "new", NULL, 1024);
    vm->wanted_running = FALSE;
    g_ptr_array_add(((HaNeeds *)ha_view_needs(view, vm->definition))->storage, g_strdup("iscsi://10.0.0.9:3260"));
    g_autoptr(HaSuppose) suppose = ha_suppose_new(view);
    assert_true(ha_suppose_start(suppose, "new"));
    ha_view_free(view);
}

static void a_vm_that_fits_nowhere_is_named(void **state)
{
    HaView *view = half_full();
    fixture_add(view, "huge", NULL, 20000)->wanted_running = FALSE;
    g_autoptr(HaSuppose) suppose = ha_suppose_new(view);
    assert_false(ha_suppose_start(suppose, "huge"));
    g_autofree char *breach = ha_spare_breach(view, ha_suppose_view(suppose), "huge");
    assert_non_null(strstr(breach, "no host can run huge, even without a host failure"));
    ha_config_add_setting(view->config->properties, "hactl-spare-hosts", "0");
    assert_null(ha_spare_breach(view, ha_suppose_view(suppose), "huge"));
    ha_view_free(view);
}

static void the_setting_is_read(void **state)
{
    static const struct {
        const char *value;
        guint hosts;
    } rows[] = {{"0", 0}, {"1", 1}, {"2", 2}, {"3", 3}, {"17", 3}, {"-1", 1}, {"two", 1}, {"", 1}};
    HaConfig *none = ha_config_new();
    assert_int_equal(ha_spare_hosts(none), 1);
    ha_config_free(none);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaConfig *config = ha_config_new();
        ha_config_add_setting(config->properties, "hactl-spare-hosts", rows[i].value);
        assert_int_equal(ha_spare_hosts(config), rows[i].hosts);
        ha_config_free(config);
    }
}

/* 32 hosts with 1,000 VMs: cheap enough to be looked at every few seconds. */
static void it_is_cheap(void **state)
{
    HaView *view = fixture_new(32);
    for (guint i = 0; i < 1000; i++) {
        g_autofree char *vm = g_strdup_printf("vm%04u", i), *node = g_strdup_printf("node%u", i % 32 + 1);
        fixture_add(view, vm, node, 256 + 64 * (i % 5));
    }
    for (guint k = 1; k <= 3; k++) {
        clock_t begun = clock();
        g_autoptr(HaCapacity) capacity = ha_capacity_check(view, k);
        double ms = (double)(clock() - begun) * 1000 / CLOCKS_PER_SEC;
        print_message(
            "32 hosts, 1000 VMs, %u lost: %u sets, %u bad, %.0f ms\n", k, capacity->n_sets, capacity->n_bad, ms);
        assert_true(capacity->exhaustive);
        assert_true(ms < (k < 3 ? 2000 : 20000));
    }
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_half_full_cluster_survives),
        cmocka_unit_test(a_lost_hosts_vms_have_places),
        cmocka_unit_test(a_site_is_lost_as_a_whole),
        cmocka_unit_test(a_rule_about_sites_gives_way_to_a_sites_failure),
        cmocka_unit_test(two_at_once_are_too_many),
        cmocka_unit_test(what_hactl_does_not_manage_takes_memory_too),
        cmocka_unit_test(hard_limits_count),
        cmocka_unit_test(a_host_that_takes_nothing_is_no_refuge),
        cmocka_unit_test(what_is_not_wanted_is_not_recovered),
        cmocka_unit_test(a_tighter_packing_is_tried),
        cmocka_unit_test(a_vm_that_others_could_crowd_out_is_named),
        cmocka_unit_test(a_follower_goes_only_where_it_may_run),
        cmocka_unit_test(memory_in_pieces_is_said),
        cmocka_unit_test(a_disk_of_one_host_goes_down_with_it),
        cmocka_unit_test(hard_rules_count),
        cmocka_unit_test(apart_is_kept_where_possible),
        cmocka_unit_test(together_is_placed_as_one),
        cmocka_unit_test(together_but_for_a_disk_of_one_host),
        cmocka_unit_test(ports_and_huge_pages_count),
        cmocka_unit_test(a_move_is_counted_once),
        cmocka_unit_test(what_matters_changes_the_fingerprint),
        cmocka_unit_test(a_start_is_supposed_where_there_is_room),
        cmocka_unit_test(a_new_vm_may_bring_new_storage),
        cmocka_unit_test(what_is_short_already_is_not_warned_of_again),
        cmocka_unit_test(a_vm_may_start_before_its_storage_is_probed),
        cmocka_unit_test(a_vm_that_fits_nowhere_is_named),
        cmocka_unit_test(the_setting_is_read),
        cmocka_unit_test(it_is_cheap),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
