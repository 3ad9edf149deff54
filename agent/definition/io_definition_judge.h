/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_judge - validate a definition: can the VM be added to the cluster, and what will it lose or lack there?
 * Pure: uses neither libvirt nor the cluster. `hactl vm add --check` prints the result, and `hactl vm add` takes its
 * warnings from it (docs/vms.md has the tables).
 */
#ifndef IO_DEFINITION_JUDGE_H
#define IO_DEFINITION_JUDGE_H

#include "agent/core/problem/ha_finding.h"
#include "agent/definition/io_definition.h"

/* A disk, a network interface or another device, as the definition has it. */
typedef struct {
    char *kind;   /* "disk", "cdrom", "bridge", "network", "pci", "tpm", ... */
    char *target; /* nullable: what the guest sees: vda; a MAC */
    char *source; /* nullable: a path, a server, a bridge; NULL for an empty drive */
} IoDefinitionItem;

typedef struct {
    char *name;                 /* nullable: it has none, or is no XML */
    HaFindingSeverity severity; /* of the worst finding; with an error the definition is refused */
    gboolean live;              /* it may move live between hosts that have what it needs */
    GPtrArray *disks;           /* IoDefinitionItem* */
    GPtrArray *networks;        /* IoDefinitionItem* */
    GPtrArray *devices;         /* IoDefinitionItem* */
    GPtrArray *findings;        /* HaFinding*, the worst first */
} IoDefinitionVerdict;

/* What can be asked of the host where the definition is judged. */
typedef struct {
    IoDefinitionShared is_shared;
    IoDefinitionShared is_trusted;      /* nullable: does libvirt take the shared filesystem for one? */
    char *(*lasting)(const char *path); /* nullable: io_device_lasting */
    char *(*lack)(const char *key);     /* nullable: why this host has not what a key of ha_needs_is_hosts asks for */
} IoDefinitionHost;

/**
 * io_definition_judge - the verdict.
 * @xml: @len bytes, as io_definition_parse takes them.
 * @allow_local: the admin accepts a disk that only one host has.
 *
 * Never fails: what can't be read is refused, with the reason. Returns: (transfer full).
 */
IoDefinitionVerdict *io_definition_judge(
    const char *xml, gsize len, const IoDefinitionHost *host, gboolean allow_local);
void io_definition_verdict_free(IoDefinitionVerdict *verdict);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoDefinitionVerdict, io_definition_verdict_free)

/** io_definition_verdict_refuse - replace the findings with this reason, "WHAT; REMEDY". */
void io_definition_verdict_refuse(IoDefinitionVerdict *verdict, const GError *error);

/** io_definition_untrusted - the directory of a disk that libvirt would not move live: shared, and not taken for it.
 * Returns: (transfer none) nullable. */
const char *io_definition_untrusted(const HaNeeds *needs, const IoDefinitionHost *host);

/** io_definition_blocks_live - does this finding of a verdict keep the VM from migrating live? */
gboolean io_definition_blocks_live(const HaFinding *finding);

#endif
