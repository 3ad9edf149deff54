/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_host.h"

#include "agent/io/libvirt/io_libvirt.h"
#include "agent/migrate/mig_busy.h"

#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>

static void on_error(void *data G_GNUC_UNUSED, virErrorPtr error G_GNUC_UNUSED)
{
}

void dk_host_close(DkHost *host)
{
    if (host->conn)
        virConnectClose(host->conn);
    host->conn = NULL;
}

static gboolean open_host(DkHost *host)
{
    const char *uri = g_getenv(IO_LIBVIRT_URI_ENV);

    if (host->conn && virConnectIsAlive(host->conn) == 1)
        return TRUE;
    dk_host_close(host);
    virSetErrorFunc(NULL, on_error);
    host->conn = virConnectOpen(uri ? uri : IO_LIBVIRT_URI);
    return host->conn != NULL;
}

static gboolean fail(const char *what, GError **error)
{
    const char *why = virGetLastErrorMessage();

    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s: %s", what, why);
    return FALSE;
}

/* Returns: NULL with @error. */
static virDomainPtr find(DkHost *host, const char *uuid, GError **error)
{
    virDomainPtr domain = open_host(host) ? virDomainLookupByUUIDString(host->conn, uuid) : NULL;

    if (domain == NULL)
        fail("libvirt cannot find the VM", error);
    return domain;
}

DkHostVm dk_host_look(DkHost *host, const char *uuid, char **ret_xml)
{
    if (!open_host(host))
        return DK_HOST_SILENT;
    virDomainPtr domain = virDomainLookupByUUIDString(host->conn, uuid);
    if (domain == NULL)
        return virGetLastErrorCode() == VIR_ERR_NO_DOMAIN ? DK_HOST_GONE : DK_HOST_SILENT;
    int active = virDomainIsActive(domain);
    char *xml = active == 1 ? virDomainGetXMLDesc(domain, 0) : NULL;
    virDomainFree(domain);
    if (active == 0)
        return DK_HOST_GONE;
    if (xml == NULL)
        return DK_HOST_SILENT;
    if (ret_xml)
        *ret_xml = g_strdup(xml);
    free(xml);
    return DK_HOST_HERE;
}

static char *refusal(virDomainPtr domain)
{
    virDomainJobInfo info = {0};
    const char *busy = mig_busy(domain, TRUE);
    int state = 0;

    if (busy)
        return g_strdup_printf("%s; wait for the job to finish", busy);
    if (virDomainSnapshotNum(domain, 0) > 0)
        return g_strdup("the VM has libvirt snapshots, which would not be copied; list them with 'virsh snapshot-list' "
                        "and delete them with 'virsh snapshot-delete'");
    if (virDomainGetJobInfo(domain, &info) == 0 && info.type != VIR_DOMAIN_JOB_NONE)
        return g_strdup("libvirt is migrating or saving the VM; wait for the job to finish");
    if (virDomainGetState(domain, &state, NULL, 0) == 0 && state != VIR_DOMAIN_RUNNING)
        return g_strdup("the VM is paused or suspended; resume it first with 'hactl vm resume'");
    return NULL;
}

char *dk_host_refusal(DkHost *host, const char *uuid)
{
    g_autoptr(GError) error = NULL;
    virDomainPtr domain = find(host, uuid, &error);

    if (domain == NULL)
        return g_strdup(error->message);
    char *why = refusal(domain);
    virDomainFree(domain);
    return why;
}

DkHostFacts dk_host_facts(DkHost *host, const char *uuid)
{
    virDomainPtr domain = find(host, uuid, NULL);
    unsigned long version = 0;

    if (domain == NULL)
        return (DkHostFacts){0};
    DkHostFacts facts = {.checkpoints = virDomainListAllCheckpoints(domain, NULL, 0) > 0};
    if (virConnectGetVersion(host->conn, &version) == 0)
        facts.qemu_version = version;
    virDomainFree(domain);
    return facts;
}

/* The target is there already, made in the right size. */
gboolean dk_host_copy(DkHost *host, const DkCopy *copy, GError **error)
{
    virTypedParameterPtr params = NULL;
    int n = 0, max = 0;
    virDomainPtr domain = find(host, copy->uuid, error);

    if (domain == NULL)
        return FALSE;
    if (copy->bandwidth_mibps)
        virTypedParamsAddULLong(&params, &n, &max, VIR_DOMAIN_BLOCK_COPY_BANDWIDTH, copy->bandwidth_mibps << 20);
    unsigned int flags = VIR_DOMAIN_BLOCK_COPY_REUSE_EXT | VIR_DOMAIN_BLOCK_COPY_TRANSIENT_JOB |
                         (copy->in_step ? VIR_DOMAIN_BLOCK_COPY_SYNCHRONOUS_WRITES : 0);
    gboolean ok = virDomainBlockCopy(domain, copy->disk, copy->xml, params, n, flags) == 0 ||
                  fail("libvirt cannot start the disk copy", error);
    virTypedParamsFree(params, n);
    virDomainFree(domain);
    return ok;
}

gboolean dk_host_abort(DkHost *host, const DkCopy *copy, gboolean pivot, GError **error)
{
    virDomainPtr domain = find(host, copy->uuid, error);

    if (domain == NULL)
        return FALSE;
    gboolean ok =
        virDomainBlockJobAbort(domain, copy->disk, pivot ? VIR_DOMAIN_BLOCK_JOB_ABORT_PIVOT : 0) == 0 ||
        fail(pivot ? "libvirt cannot switch the VM to the copy" : "libvirt cannot abort the disk copy", error);
    virDomainFree(domain);
    return ok;
}

/* virtlockd holds the copy's lease for this QEMU since the copy began, and refuses it to the same one that lets its
 * guest go on (libvirt 9.0: "Lockspace resource is locked"). The lease is right; the monitor asks for none. */
static gboolean resume(virDomainPtr domain)
{
    char *answer = NULL;

    if (virDomainResume(domain) == 0)
        return TRUE;
    if (virGetLastErrorCode() != VIR_ERR_RESOURCE_BUSY ||
        virDomainQemuMonitorCommand(domain, "{\"execute\":\"cont\"}", &answer, 0) != 0)
        return FALSE;
    free(answer);
    return TRUE;
}

gboolean dk_host_stop(DkHost *host, const char *uuid, gboolean stop, GError **error)
{
    virDomainPtr domain = find(host, uuid, error);
    int state = 0;

    if (domain == NULL)
        return FALSE;
    gboolean known = virDomainGetState(domain, &state, NULL, 0) == 0;
    gboolean is_so = known && (state == VIR_DOMAIN_PAUSED) == stop;
    gboolean ok = is_so || (stop ? virDomainSuspend(domain) == 0 : resume(domain)) ||
                  fail(stop ? "libvirt cannot pause the VM for the switchover" : "libvirt cannot resume the VM", error);
    virDomainFree(domain);
    return ok;
}

gboolean dk_host_progress(DkHost *host, const DkCopy *copy, guint64 *ret_done, guint64 *ret_total)
{
    virDomainBlockJobInfo info = {0};
    virDomainPtr domain = find(host, copy->uuid, NULL);
    gboolean known = domain && virDomainGetBlockJobInfo(domain, copy->disk, &info, 0) == 1;

    if (domain)
        virDomainFree(domain);
    *ret_done = info.cur;
    *ret_total = info.end;
    return known && info.end > 0;
}
