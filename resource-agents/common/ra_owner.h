/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_owner - keep a VM's images on shared storage owned by QEMU's user, whichever instance of the VM exits.
 *
 * An instance that hactl has started or migrated has a security label that keeps libvirt from changing the owner
 * (io_definition_owner.h). Others lack it: one that was taken over or started by an earlier release and has not
 * migrated since, or one that has a new image from a snapshot. After such an instance has exited, the owner is set
 * again.
 */
#ifndef RA_OWNER_H
#define RA_OWNER_H

#include "resource-agents/common/ra_env.h"

/** ra_owner_start - prepare the images for a start. Returns: (transfer full) the XML to start; NULL with @error. */
char *ra_owner_start(const RaEnv *env, const char *xml, gint64 until_us, GError **error);

/**
 * ra_owner_move - label the disks of the running domain that have no label yet, for the target of a migration.
 * @xml: (transfer full) nullable: the XML that the target is to get already.
 * Returns: (transfer full) the XML for the target; NULL when it is to get the domain as it is.
 */
char *ra_owner_move(const RaEnv *env, char *xml);

/** ra_owner_mend - give the images back to QEMU's user. Takes a few seconds at most; failures are logged. */
void ra_owner_mend(const RaEnv *env);

/** ra_owner_mend_after_end - the same, once libvirt has cleaned up after this host's copy, which was killed. */
void ra_owner_mend_after_end(const RaEnv *env);

#endif
