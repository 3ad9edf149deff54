/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_reference - three clusters of ordinary servers. The simulator runs them (sim_load.h), and the adapters' tests
 * build their /sys, /proc and libvirt statistics from the same tables.
 */
#pragma once

#include <glib.h>

#define SIM_MEMBERS_MAX 2U

typedef struct {
    const char *name;
    guint members, mbit; /* more than one member: an LACP bond. The speed is that of each */
    guint vlan;          /* between the card and its bridge; 0: none */
    const char *bridge;  /* nullable */
    gboolean addressed, storage, migrations;
} SimCard;

typedef struct {
    guint n, cores, mem_gib;
    guint pages_gib;      /* of that, set aside as huge pages */
    guint vms, databases; /* on each; databases use the huge pages */
} SimHostKind;

typedef struct {
    const char *word;
    const char *pool;   /* its key */
    const char *bridge; /* of all VMs */
    guint vcpus, vm_gib, database_gib;
    SimHostKind hosts[4]; /* the smallest first; ends with n == 0 */
    SimCard cards[4];     /* the first is for management; ends with a NULL name */
} SimReference;

/** sim_references - Returns: static; ends with a NULL word. */
const SimReference *sim_references(void);
/** sim_reference_find - Returns: static; NULL for an unknown word. */
const SimReference *sim_reference_find(const char *word);

guint sim_reference_hosts(const SimReference *reference);
const SimHostKind *sim_reference_host(const SimReference *reference, guint node);
/** sim_reference_uplink - the card under the VMs' bridge. sim_reference_migrations - the one that migrations take. */
const SimCard *sim_reference_uplink(const SimReference *reference);
const SimCard *sim_reference_migrations(const SimReference *reference);
/** sim_card_mibps - the speed of one member. */
double sim_card_mibps(const SimCard *card);
