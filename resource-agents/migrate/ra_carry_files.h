/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_carry_files - the record of a storage migration, and all code that deletes or renames an image because of one.
 *
 * The record lists the images of the running domain that the migration copies. The source writes it before anything is
 * created, and keeps it in its marker file. Only the images that it lists are deleted on the target, or renamed on the
 * source.
 */
#pragma once

#include "agent/migrate/mig_domain.h"
#include "agent/migrate/mig_host.h"
#include "resource-agents/common/ra_env.h"

typedef struct {
    GPtrArray *paths;      /* char*; empty: an earlier version began the move, and recorded nothing */
    GPtrArray *identities; /* char*: of each on the source (io_local_images.h) */
    char *proof;           /* nullable: ra_disk_host_proof on the target */
} RaCarryFiles;

/** ra_carry_files_new - @disks: those that go along. @disk_host: nullable: the cluster's record. Returns: (transfer
 * full). */
RaCarryFiles *ra_carry_files_new(const RaEnv *env, const MigDomain *disks, const char *disk_host);
void ra_carry_files_free(RaCarryFiles *files);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(RaCarryFiles, ra_carry_files_free)

/** ra_carry_files_format, ra_carry_files_parse - pure. Returns: (transfer full), never NULL. */
char *ra_carry_files_format(const RaCarryFiles *files);
RaCarryFiles *ra_carry_files_parse(const char *text);

/* On the source. @node: the target's name or URI. @there: its libvirt. */

/** ra_carry_files_announce - make the target's marks, before its images. */
gboolean ra_carry_files_announce(
    const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there, GError **error);

/** ra_carry_files_release - the copies have become the disks: remove the target's marks. @first: the path of the first
 * disk. */
gboolean ra_carry_files_release(
    const RaEnv *env, const RaCarryFiles *files, const char *first, const char *node, MigHost *there);

/** ra_carry_files_withdraw - nothing was created: remove the target's marks and its proof. */
gboolean ra_carry_files_withdraw(const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there);

/** ra_carry_files_drop - the VM has stayed, and is not on the target: delete the copies there, and then withdraw.
 * Without a record nothing is touched, and the target's mark keeps its images from being started. */
gboolean ra_carry_files_drop(const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there);

/** ra_carry_files_set_aside - the VM has left: rename the old images here. @defined: char*: used only without a record.
 * Returns: (transfer full) their new names; NULL: there were none. */
char *ra_carry_files_set_aside(const RaEnv *env, const RaCarryFiles *files, const GPtrArray *defined);

/* On the target. */

/** ra_carry_files_discard - those of @defined that hactl made here are not the VM's disks: rename them, since the guest
 * may have written to them. Returns: FALSE if some file is there, but the source (an earlier version) marked none. */
gboolean ra_carry_files_discard(const RaEnv *env, const GPtrArray *defined);
