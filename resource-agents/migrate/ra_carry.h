/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_carry - storage migration: live-migrate a VM together with its local disks.
 *
 * This module creates the images on the target, thin, of the exact size and under the same path; libvirt copies into
 * them. Once the VM runs there, its old images are renamed (mig_moved.h), so that no start finds them. Until then each
 * host has a marker file (ra_carry_rule.h), which tells a start after a host failure which host's image is the valid
 * disk.
 */
#pragma once

#include "agent/migrate/mig_outcome.h"
#include "agent/migrate/mig_options.h"
#include "agent/migrate/mig_room_guard.h"
#include "resource-agents/common/ra_env.h"

/** What goes along with one migration. */
typedef struct {
    GPtrArray *disks;    /* (element char*) vda, vdb, and a NULL at the end; NULL: none */
    char *xml;           /* nullable: the VM as it is to run there, where its disks are based on others here */
    MigRoomGuard *guard; /* nullable: for a target outside the cluster */
} RaCarry;

void ra_carry_clear(RaCarry *carry);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaCarry, ra_carry_clear)

/**
 * ra_carry_begin - make the images on env->migrate_target, before the migration.
 * @uri: libvirt there. @xml: nullable: the VM as it is to run there.
 * Returns: (transfer full) why it can't be, and nothing is left; NULL: they are there, or no disk is this host's alone.
 */
char *ra_carry_begin(const RaEnv *env, const char *uri, const char *xml, RaCarry *carry);

/** ra_carry_wish - borrows from @carry. */
void ra_carry_wish(const RaCarry *carry, MigWish *wish);

/** ra_carry_end - on the source, when it is known where the VM is. Costs next to nothing for one that took no disk.
 * @switched: MigReport.switched. Returns: (transfer full) the new names of the old images; NULL: there are none. */
char *ra_carry_end(const RaEnv *env, MigOutcome outcome, gboolean switched);

/** ra_carry_clear_earlier - before another move to @node: remove what the last one has left there. */
void ra_carry_clear_earlier(const RaEnv *env, const char *node);

/** ra_carry_runs - the VM runs here, and doesn't migrate: its images here are its disks. */
void ra_carry_runs(const RaEnv *env);

/** ra_carry_stops - the same just before it is stopped, perhaps before any monitor has seen it. Asks no other host. */
void ra_carry_stops(const RaEnv *env);

/**
 * ra_carry_check - the VM runs nowhere: may it start from the images here? Clears up what is no disk.
 * @xml: its definition; nullable: of this host.
 * Returns: (transfer full) why not; NULL: it may.
 */
char *ra_carry_check(const RaEnv *env, const char *xml);

/** ra_carry_tidy - the VM doesn't run here, and nobody wants it to: clear up what is no disk. */
void ra_carry_tidy(const RaEnv *env);
