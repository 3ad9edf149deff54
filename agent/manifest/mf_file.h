/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mf_file - a manifest from the disk, with the definitions that it names.
 */
#ifndef MF_FILE_H
#define MF_FILE_H

#include "agent/manifest/mf_read.h"

typedef struct {
    char *hash; /* first: sorted by it */
    char *vm;   /* the first VM that has it */
    GBytes *xml;
} MfDefinition;

typedef struct {
    char *name;             /* as problems call it: the path, or "standard input" */
    MfText *text;           /* every VM that has a source has its hash now */
    GPtrArray *definitions; /* MfDefinition*, ascending hash, no doubles */
} MfFile;

void mf_file_free(MfFile *file);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(MfFile, mf_file_free)

/**
 * mf_file_read - read @path and what it names; paths in it are relative to its directory.
 * @path: "-" is standard input, whose paths are relative to the working directory.
 *
 * Of a file that is too large nothing is read. The definitions' XML is not parsed here: hactld does it. Returns:
 * (transfer full); NULL when a problem was added.
 */
MfFile *mf_file_read(const char *path, MfProblems *problems);

/** MfAdopt - complete a definition that hactld would not accept as it is. Returns: (transfer full); NULL with
 * "WHY; REMEDY". */
typedef GBytes *(*MfAdopt)(const HaManifest *manifest, const HaManifestVm *vm, GBytes *xml, GError **error);

/** mf_file_adopt - pass the definitions that came with the file through @adopt. Returns: FALSE if a problem was added. */
gboolean mf_file_adopt(MfFile *file, MfAdopt adopt, MfProblems *problems);

/** MfMachine - the full name of the machine type that @vm's definition gives as an alias, or not at all. Returns:
 * (transfer full); NULL: it stays as it is. */
typedef char *(*MfMachine)(const char *vm, GBytes *xml);

/** mf_file_machines - have @find name the machine types of the definitions that came with the file
 * (io_definition_fill). */
void mf_file_machines(MfFile *file, MfMachine find);

/** mf_file_name - how problems call the file at @path. Returns: @path, or "standard input". */
const char *mf_file_name(const char *path);

#endif
