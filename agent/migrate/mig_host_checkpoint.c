/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The calls for the checkpoints of incremental backups. */
#include "agent/migrate/mig_host_private.h"

#include "agent/base/io_xml.h"
#include "agent/migrate/mig_bitmap.h"
#include "agent/migrate/mig_error.h"

#include <libvirt/virterror.h>

/* Takes libvirt's error before freeing anything makes libvirt forget it. */
static gboolean conclude(gboolean ok, virDomainPtr domain, virDomainCheckpointPtr checkpoint, GError **error)
{
    if (!ok && !(error && *error))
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

static gboolean remove_bitmaps(virDomainPtr domain, const char *xml, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    gboolean ok = TRUE;

    for (xmlNode *disk = io_xml_path(io_xml_root(doc), "disks", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        if (io_xml_attr(disk, "bitmap"))
            ok &= mig_bitmap_remove(
                domain, io_xml_attr(disk, "name"), io_xml_attr(disk, "bitmap"), FALSE, ok ? error : NULL);
    return ok;
}

gboolean mig_host_call_checkpoint_delete(MigHost *host, MigHostArgs *args, GError **error)
{
    virDomainPtr domain = virDomainLookupByName(host->conn, args->vm);
    virDomainCheckpointPtr checkpoint = domain ? virDomainCheckpointLookupByName(domain, args->text, 0) : NULL;
    g_autofree char *xml =
        checkpoint ? virDomainCheckpointGetXMLDesc(checkpoint, VIR_DOMAIN_CHECKPOINT_XML_NO_DOMAIN) : NULL;

    /* libvirt removes no bitmap if one disk lacks it, as after a crash or a revert. So the disks go one by one. */
    gboolean ok = xml && virDomainCheckpointDelete(checkpoint, VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY) == 0 &&
                  remove_bitmaps(domain, xml, error);
    return conclude(ok, domain, checkpoint, error);
}
