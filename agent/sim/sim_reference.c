/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_reference.h"

static const SimReference references[] = {
    {"small", "file:/srv/vms", "br0", .vcpus = 8, .vm_gib = 8, .hosts = {{2, 16, 64, .vms = 3}},
        .cards = {{"eno1", 1, 1000, .bridge = "br0", .addressed = TRUE, .storage = TRUE, .migrations = TRUE}}},
    {"large", "file:/srv/vms", "br1", .vcpus = 24, .vm_gib = 32, .database_gib = 64,
        .hosts = {{5, 64, 512, 256, .vms = 3, .databases = 2}},
        .cards = {{"eno1", 1, 1000, .bridge = "br0", .addressed = TRUE}, {"bond0", 2, 10000, 100, "br1"},
            {"bond1", 2, 25000, .addressed = TRUE, .storage = TRUE, .migrations = TRUE}}},
    {"unequal", "block:/dev/mapper/vms", "br1", .vcpus = 24, .vm_gib = 32,
        .hosts = {{4, 24, 128, .vms = 2}, {8, 48, 256, .vms = 3}, {4, 96, 1024, .vms = 5}},
        .cards = {{"eno1", 1, 1000, .bridge = "br0", .addressed = TRUE},
            {"ens1", 1, 25000, .bridge = "br1", .addressed = TRUE, .migrations = TRUE}}},
    {NULL},
};

const SimReference *sim_references(void)
{
    return references;
}

const SimReference *sim_reference_find(const char *word)
{
    for (const SimReference *reference = references; reference->word; reference++)
        if (g_str_equal(reference->word, word))
            return reference;
    return NULL;
}

guint sim_reference_hosts(const SimReference *reference)
{
    guint n = 0;
    for (const SimHostKind *kind = reference->hosts; kind->n; kind++)
        n += kind->n;
    return n;
}

const SimHostKind *sim_reference_host(const SimReference *reference, guint node)
{
    const SimHostKind *kind = reference->hosts;
    for (; node >= kind->n; kind++)
        node -= kind->n;
    return kind;
}

const SimCard *sim_reference_uplink(const SimReference *reference)
{
    const SimCard *card = reference->cards;
    while (g_strcmp0(card->bridge, reference->bridge) != 0)
        card++;
    return card;
}

const SimCard *sim_reference_migrations(const SimReference *reference)
{
    const SimCard *card = reference->cards;
    while (!card->migrations)
        card++;
    return card;
}

double sim_card_mibps(const SimCard *card)
{
    return card->mbit * 125000.0 / (1 << 20);
}
