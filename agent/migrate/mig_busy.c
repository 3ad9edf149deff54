/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_busy.h"

#include "agent/core/util/ha_block_words.h"
#include "agent/migrate/mig_domain.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* libvirtd logs every call that fails as an error, and hactld asks every 10 s: so nothing is asked here that fails for
 * a VM in order. */

#define DISK_COPIED "one of its disks is being copied or merged"

static gboolean has_block_job(virDomainPtr domain, const char *xml)
{
    g_autoptr(MigDomain) parsed = mig_domain_parse(xml, strlen(xml), NULL);

    for (guint i = 0; parsed && i < parsed->disks->len; i++) {
        const MigDisk *disk = parsed->disks->pdata[i];
        virDomainBlockJobInfo info;

        if (disk->target && virDomainGetBlockJobInfo(domain, disk->target, &info, 0) == 1)
            return TRUE;
    }
    return FALSE;
}

/* libvirt refuses job statistics on the target of a migration, and has them wait for the end of a start. */
static gboolean is_starting(virDomainPtr domain)
{
    int state = 0, reason = 0;

    return virDomainGetState(domain, &state, &reason, 0) == 0 && state == VIR_DOMAIN_PAUSED &&
           (reason == VIR_DOMAIN_PAUSED_STARTING_UP || reason == VIR_DOMAIN_PAUSED_MIGRATION);
}

/* They would also wait for a QEMU that does not answer an earlier question. */
static gboolean is_occupied(virDomainPtr domain)
{
    virDomainControlInfo control;

    return virDomainGetControlInfo(domain, &control, 0) == 0 &&
           (control.state == VIR_DOMAIN_CONTROL_OCCUPIED || control.state == VIR_DOMAIN_CONTROL_ERROR);
}

static gboolean has_backup_job(virDomainPtr domain)
{
    virTypedParameterPtr params = NULL;
    int type = VIR_DOMAIN_JOB_NONE, n_params = 0, operation = VIR_DOMAIN_JOB_OPERATION_UNKNOWN;

    if (virDomainGetJobStats(domain, &type, &params, &n_params, 0) < 0)
        return FALSE;
    virTypedParamsGetInt(params, n_params, VIR_DOMAIN_JOB_OPERATION, &operation);
    virTypedParamsFree(params, n_params);
    return operation == VIR_DOMAIN_JOB_OPERATION_BACKUP;
}

const char *mig_busy(virDomainPtr domain, int whole)
{
    if (!is_starting(domain) && (whole || !is_occupied(domain)) && has_backup_job(domain))
        return HA_BLOCK_BACKUP;
    char *xml = virDomainGetXMLDesc(domain, 0);
    gboolean copied = xml && (strstr(xml, "<mirror") || (whole && has_block_job(domain, xml)));

    free(xml);
    return copied ? DISK_COPIED : NULL;
}
