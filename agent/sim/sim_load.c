/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_load.h"

#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/model/ha_mover.h"
#include "agent/sim/sim_host.h"

#define SYSTEM_MIB 2048  /* that the host itself uses */
#define LINK_SHARE 0.9   /* of a link's speed, which a migration gets */
#define QUEUED_US 200U   /* the storage itself is always quick */
#define IDLE_PERMILLE 50 /* of a core */

static void add_vm(Sim *sim, guint node, gboolean database)
{
    const SimReference *reference = sim->reference;
    g_autofree char *name = g_strdup_printf("%s%02u", database ? "db" : "vm", sim->n_vms + 1);
    SimVm *vm = &sim->vms[sim_add_vm(sim, name, node, database ? 0 : reference->vm_gib * 1024ULL)];
    vm->vcpus = reference->vcpus;
    vm->cpu_permille = IDLE_PERMILLE;
    vm->load.pages_mib = database ? reference->database_gib * 1024ULL : 0;
    vm->load.member = (guint)sim_draw(sim, 0, SIM_MEMBERS_MAX - 1);
}

static guint64 total_bytes(const Sim *sim, guint node)
{
    return (guint64)sim_reference_host(sim->reference, node)->mem_gib << 30;
}

Sim *sim_load_cluster(guint64 seed, const SimReference *reference)
{
    Sim *sim = sim_new(seed, sim_reference_hosts(reference));
    sim->reference = reference;
    sim->uncounted = TRUE;
    for (guint node = 0; node < sim->n_nodes; node++) {
        const SimHostKind *kind = sim_reference_host(reference, node);
        guint64 total = total_bytes(sim, node);
        sim->nodes[node].cores = kind->cores;
        sim->nodes[node].mem_mib = ((total - ha_report_reserve_default(total)) >> 20) - kind->pages_gib * 1024ULL;
        for (guint i = 0; i < kind->vms + kind->databases; i++)
            add_vm(sim, node, i >= kind->vms);
    }
    return sim;
}

/* ---- the hosts ---- */

static guint64 resident_mib(const SimVm *vm)
{
    return vm->mem_mib + SIM_LOAD_QEMU_MIB;
}

gint64 sim_load_available_mib(const Sim *sim, guint node)
{
    const SimHostKind *kind = sim_reference_host(sim->reference, node);
    gint64 left = (gint64)(kind->mem_gib - kind->pages_gib) * 1024 - SYSTEM_MIB - sim->nodes[node].service_mib;
    for (guint i = 0; i < sim->n_vms; i++)
        left -= sim_host_has(sim, node, i) ? (gint64)resident_mib(&sim->vms[i]) : 0;
    return MAX(left, 1);
}

gint64 sim_load_free_pages_mib(const Sim *sim, guint node)
{
    gint64 left = (gint64)sim_reference_host(sim->reference, node)->pages_gib * 1024;
    for (guint i = 0; i < sim->n_vms; i++)
        left -= sim->nodes[node].domains[i] != HA_VM_ABSENT ? (gint64)sim->vms[i].load.pages_mib : 0;
    return left;
}

/* NFS has one connection, which takes the first member. */
double sim_load_asked_mibps(const Sim *sim, guint node, const SimCard *card, guint member)
{
    double asked = card == sim->reference->cards && !member ? sim->nodes[node].backup_mibps : 0;
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVmLoad *load = &sim->vms[i].load;
        if (!sim_host_has(sim, node, i))
            continue;
        asked += card == sim_reference_uplink(sim->reference) && load->member % card->members == member
                     ? load->net_mibps
                     : 0;
        asked += card->storage && !member ? load->disk_mibps : 0;
    }
    return asked;
}

gint64 sim_load_migration_ms(const Sim *sim, guint vm)
{
    double mib = (double)(sim->vms[vm].mem_mib + sim->vms[vm].load.pages_mib);
    return (gint64)(1000 * mib / (LINK_SHARE * sim_card_mibps(sim_reference_migrations(sim->reference))));
}

guint sim_load_slots(const Sim *sim)
{
    if (!sim->reference)
        return ha_mover_slots(0, 0);
    return ha_mover_slots(
        sim->reference->hosts[0].cores, (guint64)sim_card_mibps(sim_reference_migrations(sim->reference)));
}

/* ---- what hactld learns ---- */

static char *pages_key(guint64 mib)
{
    return g_strdup_printf(HA_NEEDS_HUGE_PAGES "0:%" G_GUINT64_FORMAT, mib);
}

void sim_load_needs(const Sim *sim, const SimVm *vm, HaNeeds *needs)
{
    if (!sim->reference)
        return;
    g_ptr_array_set_size(needs->bridges, 0);
    g_ptr_array_add(needs->bridges, g_strdup(sim->reference->bridge));
    g_ptr_array_add(needs->storage, g_strdup(sim->reference->pool));
    g_ptr_array_add(needs->disk_pools, g_strdup(sim->reference->pool));
    if (!vm->load.pages_mib)
        return;
    needs->huge_pages = TRUE;
    needs->mem_mib = vm->load.pages_mib;
    g_ptr_array_add(needs->storage, pages_key(vm->load.pages_mib));
}

static guint64 bytes(double mib)
{
    return (guint64)(mib * (1 << 20));
}

/* Returns: the share of its traffic that gets through. */
static double granted(const Sim *sim, guint node, const SimCard *card, guint member)
{
    return sim_card_mibps(card) / MAX(sim_load_asked_mibps(sim, node, card, member), sim_card_mibps(card));
}

static void report_vm(const Sim *sim, guint node, HaReportVm *said)
{
    const SimVm *vm = &sim->vms[sim_find_vm(sim, said->name)];
    const SimCard *uplink = sim_reference_uplink(sim->reference);
    double disk_mibps = vm->load.disk_mibps;
    for (const SimCard *card = sim->reference->cards; card->name; card++)
        disk_mibps *= card->storage ? granted(sim, node, card, 0) : 1;
    said->mem_bytes = (vm->mem_mib + vm->load.pages_mib) << 20;
    if (said->state == HA_VM_INCOMING)
        return;
    said->rss_bytes = resident_mib(vm) << 20;
    said->written_known = TRUE;
    said->disk_bytes_per_s = MAX(bytes(disk_mibps), 1);
    said->net_in_bytes_per_s = 1;
    said->net_out_bytes_per_s =
        MAX(bytes(vm->load.net_mibps * granted(sim, node, uplink, vm->load.member % uplink->members)), 1);
}

static void report_card(const Sim *sim, guint node, const SimCard *card, HaReport *report)
{
    HaReportCard *said = ha_report_card_new(card->name);
    said->speed_bytes_per_s = card->mbit * 125000ULL;
    for (guint member = 0; member < card->members; member++)
        said->out_bytes_per_s = MAX(
            said->out_bytes_per_s, MIN(bytes(sim_load_asked_mibps(sim, node, card, member)), said->speed_bytes_per_s));
    said->guests = card == sim_reference_uplink(sim->reference) && report->vms->len;
    said->addressed = card->storage;
    said->migrations = card->migrations;
    if (card->storage)
        g_ptr_array_add(said->pools, g_strdup(sim->reference->pool));
    if (card->bridge) {
        g_ptr_array_add(said->bridges, g_strdup(card->bridge));
        g_ptr_array_add(report->bridges, g_strdup(card->bridge));
    }
    g_ptr_array_add(report->cards, said);
}

static void report_storage(const Sim *sim, guint node, HaReport *report)
{
    const SimHostKind *kind = sim_reference_host(sim->reference, node);
    HaReportStorage *pool = ha_report_storage_new(sim->reference->pool, TRUE, NULL);
    pool->queued_us = QUEUED_US;
    pool->shared = TRUE;
    g_ptr_array_add(report->storage, pool);
    if (!kind->pages_gib)
        return;
    g_autofree char *key = pages_key(sim->reference->database_gib * 1024ULL);
    HaReportStorage *pages = ha_report_storage_new(key, TRUE, NULL);
    pages->total_bytes = (guint64)kind->pages_gib << 30;
    pages->free_bytes = (guint64)MAX(sim_load_free_pages_mib(sim, node), 0) << 20;
    g_ptr_array_add(report->storage, pages);
}

void sim_load_report(const Sim *sim, guint node, HaReport *report)
{
    if (!sim->reference)
        return;
    report->mem_total_bytes = total_bytes(sim, node);
    report->mem_available_bytes = (guint64)sim_load_available_mib(sim, node) << 20;
    report->mem_reserve_bytes = ha_report_reserve_default(report->mem_total_bytes) +
                                ((guint64)MAX(sim_load_free_pages_mib(sim, node), 0) << 20);
    for (guint i = 0; i < report->vms->len; i++)
        report_vm(sim, node, report->vms->pdata[i]);
    g_ptr_array_set_size(report->bridges, 0);
    for (const SimCard *card = sim->reference->cards; card->name; card++)
        report_card(sim, node, card, report);
    report_storage(sim, node, report);
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_SPEED, HA_GROUND_SPEED_LINK, NULL,
                                       (gint64)sim_card_mibps(sim_reference_migrations(sim->reference))));
}
