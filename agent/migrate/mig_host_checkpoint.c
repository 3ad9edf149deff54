/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The calls for the checkpoints of incremental backups. */
#include "agent/migrate/mig_host_private.h"

#include "agent/migrate/mig_error.h"

#include <libvirt/virterror.h>

/* Takes libvirt's error before freeing anything makes libvirt forget it. */
static gboolean conclude(gboolean ok, virDomainPtr domain, virDomainCheckpointPtr checkpoint, GError **error)
{
    if (!ok)
        g_set_error_literal(error, MIG_ERROR, MIG_ERROR_FAILED, virGetLastErrorMessage());
    if (checkpoint)
        virDomainCheckpointFree(checkpoint);
    if (domain)
        virDomainFree(domain);
    return ok;
}

gboolean mig_host_call_checkpoint_define(MigHost *host, MigHostArgs *args, GError **error)
{
    const unsigned int again = VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE;
    virDomainPtr domain = virDomainLookupByName(host->conn, args->vm);
    virDomainCheckpointPtr checkpoint = domain ? virDomainCheckpointCreateXML(domain, args->text,
                                                     again | VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE_VALIDATE)
                                               : NULL;

    args->ret_there = checkpoint != NULL;
    if (domain && checkpoint == NULL && virGetLastErrorCode() == VIR_ERR_CHECKPOINT_INCONSISTENT)
        checkpoint = virDomainCheckpointCreateXML(domain, args->text, again);
    return conclude(checkpoint != NULL, domain, checkpoint, error);
}

gboolean mig_host_call_checkpoint_delete(MigHost *host, MigHostArgs *args, GError **error)
{
    virDomainPtr domain = virDomainLookupByName(host->conn, args->vm);
    virDomainCheckpointPtr checkpoint = domain ? virDomainCheckpointLookupByName(domain, args->text, 0) : NULL;

    /* libvirt insists on a bitmap to delete. After a revert to an earlier snapshot there is none. */
    gboolean ok =
        checkpoint && (virDomainCheckpointDelete(checkpoint, 0) == 0 ||
                          virDomainCheckpointDelete(checkpoint, VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY) == 0);
    return conclude(ok, domain, checkpoint, error);
}
