/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_lineage - read a VM's backing chains and overlays from the storage, as input for the decisions in ha_lineage.h.
 * The calls block while the storage of the VM's disks hangs. */
#ifndef IO_LINEAGE_H
#define IO_LINEAGE_H

#include "agent/core/storage/ha_lineage.h"

typedef struct {
    HaLineage model;
    GHashTable *files, *listings; /* private */
    char *uuid;                   /* private, nullable */
    char *former;                 /* private */
} IoLineage;

/** io_lineage_read - the chains of a domain's disks, and hactl's overlays beside them. Disks that are no files count
 * only if the VM has former disks (io_former.h).
 * @xml: a definition with its record of snapshots, or a running domain's. Returns: (transfer full) never NULL. */
IoLineage *io_lineage_read(const char *xml);
void io_lineage_free(IoLineage *lineage);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoLineage, io_lineage_free)

/** io_lineage_has_strays - opens no image. Returns: FALSE if ha_lineage_refusal has certainly nothing to say about the
 * definition @xml of the running domain @live. */
gboolean io_lineage_has_strays(const char *xml, const char *live);

/** io_lineage_image - the qcow2 file @path, which is read unless it is known. Returns: borrowed, never NULL. */
const HaImage *io_lineage_image(IoLineage *lineage, const char *path);

/** io_lineage_file - the same for any @format, which is nullable. Only a qcow2 file has a header that can be trusted.
 */
const HaImage *io_lineage_file(IoLineage *lineage, const char *path, const char *format);

/** io_lineage_end_trail - judge from now on as if the VM had never left @path. Writes nothing. */
void io_lineage_end_trail(IoLineage *lineage, const char *path);

/** io_lineage_check_unneeded - ha_lineage_dependent, after every file in the directory of @path has been read.
 * Returns: (transfer full) "WHAT; REMEDY" if @path must not be changed, renamed or deleted; otherwise NULL. */
char *io_lineage_check_unneeded(IoLineage *lineage, const char *path);

/**
 * io_lineage_spell_out - @xml with a <backingStore> for each image below its disks. Reads nothing.
 *
 * libvirt's AppArmor helper reads headers as root, which root_squash forbids, and reads none of a disk that has any
 * <backingStore>. A chain that is not made of plain qcow2 and raw images is left to libvirt.
 * Returns: (transfer full).
 */
char *io_lineage_spell_out(const IoLineage *lineage, const char *xml);

/** io_lineage_same - ha_disk_same, or one file by its identity. That is asked only if the paths have the same directory
 * or the same file name, because unrelated storage may hang. */
gboolean io_lineage_same(const char *a, const char *b);

#endif
