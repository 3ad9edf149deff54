/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_bitmap.h"

#include "agent/image/io_apparmor.h"
#include "agent/migrate/mig_error.h"

#include <libvirt/virterror.h>
#include <string.h>

G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomainCheckpoint, virDomainCheckpointFree)

static gboolean fail(const char *disk, const char *name, GError **error)
{
    g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED, "cannot remove the backup bitmap %s of disk %s: %s", name, disk,
        virGetLastErrorMessage());
    return FALSE;
}

static virDomainCheckpointPtr define(virDomainPtr domain, const char *disk, const char *name, unsigned int flags)
{
    g_autofree char *xml =
        g_markup_printf_escaped("<domaincheckpoint><name>%s</name><creationTime>1</creationTime><disks>"
                                "<disk name='%s' checkpoint='bitmap' bitmap='%s'/></disks></domaincheckpoint>",
            name, disk, name);

    return virDomainCheckpointCreateXML(domain, xml, VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE | flags);
}

static gboolean undefine(virDomainCheckpointPtr checkpoint)
{
    return virDomainCheckpointDelete(checkpoint, VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY) == 0;
}

static gboolean remove_now(virDomainPtr domain, const char *disk, const char *name, GError **error)
{
    g_autoptr(virDomainCheckpoint) checkpoint = define(domain, disk, name, 0);

    if (checkpoint == NULL)
        return fail(disk, name, error);
    if (virDomainCheckpointDelete(checkpoint, 0) == 0)
        return TRUE;
    gboolean absent = strstr(virGetLastErrorMessage(), "not found in backing chain") || fail(disk, name, error);
    gboolean undefined = undefine(checkpoint);
    return absent && (undefined || fail(disk, name, error));
}

gboolean mig_bitmap_remove(
    virDomainPtr domain, const char *disk, const char *name, gboolean only_broken, GError **error)
{
    g_autoptr(virDomainCheckpoint) checkpoint = virDomainCheckpointLookupByName(domain, name, 0);
    char uuid[VIR_UUID_STRING_BUFLEN];

    if (checkpoint)
        return TRUE;
    if (only_broken)
        checkpoint = define(domain, disk, name, VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE_VALIDATE);
    if (checkpoint)
        return undefine(checkpoint) || fail(disk, name, error);
    if (virGetLastErrorCode() != (only_broken ? VIR_ERR_CHECKPOINT_INCONSISTENT : VIR_ERR_NO_DOMAIN_CHECKPOINT) ||
        virDomainGetUUIDString(domain, uuid) != 0)
        return fail(disk, name, error);
    return io_apparmor_undeny_snapshots(IO_APPARMOR_DIR, uuid, error) && remove_now(domain, disk, name, error);
}
