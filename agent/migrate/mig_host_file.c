/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files on a hypervisor's host, by libvirt's storage driver: it is there also where no hactl is. It knows a file only
 * in the pool of its directory; where there is none, one is made for the moment. */
#include "agent/migrate/mig_host_private.h"

#include "agent/migrate/mig_error.h"

#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>

#define TRIES 3 /* somebody else's pool of that directory may go while it is used */

typedef struct {
    virStoragePoolPtr pool;
    gboolean made;
    virStorageVolPtr volume; /* freed with the pool: that makes libvirt forget its last error */
} Pool;

static void pool_clear(Pool *pool)
{
    if (pool->volume)
        virStorageVolFree(pool->volume);
    if (pool->pool && pool->made)
        virStoragePoolDestroy(pool->pool); /* the pool, not its files */
    if (pool->pool)
        virStoragePoolFree(pool->pool);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Pool, pool_clear)

static gboolean fail(GError **error, const char *what, const char *path)
{
    const virError *last = virGetLastError();

    g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED, "%s %s: %s", what, path,
        last && last->message ? last->message : "libvirt gave no reason");
    return FALSE;
}

/* What was made or removed behind libvirt's back it learns by a refresh alone. */
static gboolean open_pool(virConnectPtr conn, const char *dir, gboolean build, Pool *pool)
{
    pool->pool = virStoragePoolLookupByTargetPath(conn, dir);
    if (pool->pool)
        return virStoragePoolRefresh(pool->pool, 0) == 0;
    g_autofree char *id = g_uuid_string_random();
    g_autofree char *xml = g_markup_printf_escaped(
        "<pool type='dir'><name>hactl-%s</name><target><path>%s</path></target></pool>", id, dir);
    pool->pool = virStoragePoolCreateXML(conn, xml, build ? VIR_STORAGE_POOL_CREATE_WITH_BUILD : 0);
    pool->made = TRUE;
    return pool->pool != NULL;
}

typedef gboolean (*Act)(Pool *pool, const char *name, MigHostArgs *args);

static gboolean act(MigHost *host, MigHostArgs *args, Act function, const char *what, GError **error)
{
    g_autofree char *dir = g_path_get_dirname(args->text), *name = g_path_get_basename(args->text);

    for (guint tries = 1;; tries++) {
        g_auto(Pool) pool = {0};
        if (open_pool(host->conn, dir, args->flag, &pool) && function(&pool, name, args))
            return TRUE;
        int code = virGetLastErrorCode();
        if (tries == TRIES || (code != VIR_ERR_NO_STORAGE_POOL && code != VIR_ERR_OPERATION_FAILED))
            return fail(error, what, args->text);
    }
}

static gboolean make(Pool *pool, const char *name, MigHostArgs *args)
{
    const char *compat = g_str_equal(args->format, "qcow2") ? "<compat>1.1</compat>" : "";
    g_autofree char *head = g_markup_printf_escaped("<volume><name>%s</name><capacity unit='bytes'>%" G_GUINT64_FORMAT
                                                    "</capacity><allocation>0</allocation><target><format type='%s'/>",
        name, args->number, args->format);
    g_autofree char *xml = g_strconcat(head, compat, args->layout, "</target></volume>", NULL);

    pool->volume = virStorageVolCreateXML(pool->pool, xml, 0);
    return pool->volume != NULL;
}

gboolean mig_host_call_file_make(MigHost *host, MigHostArgs *args, GError **error)
{
    return act(host, args, make, "cannot create the file", error);
}

static gboolean find(Pool *pool, const char *name, MigHostArgs *args)
{
    pool->volume = virStorageVolLookupByName(pool->pool, name);
    args->ret_there = pool->volume != NULL;
    return pool->volume || virGetLastErrorCode() == VIR_ERR_NO_STORAGE_VOL;
}

gboolean mig_host_call_file_find(MigHost *host, MigHostArgs *args, GError **error)
{
    return act(host, args, find, "cannot look up the file", error);
}

static gboolean describe(Pool *pool, const char *name, MigHostArgs *args)
{
    pool->volume = virStorageVolLookupByName(pool->pool, name);
    args->ret_text = pool->volume ? virStorageVolGetXMLDesc(pool->volume, 0) : NULL;
    return args->ret_text != NULL;
}

gboolean mig_host_call_file_xml(MigHost *host, MigHostArgs *args, GError **error)
{
    return act(host, args, describe, "cannot read the options of", error);
}

static gboolean drop(Pool *pool, const char *name, MigHostArgs *args)
{
    return find(pool, name, args) && (pool->volume == NULL || virStorageVolDelete(pool->volume, 0) == 0);
}

gboolean mig_host_call_file_drop(MigHost *host, MigHostArgs *args, GError **error)
{
    return act(host, args, drop, "cannot remove the file", error);
}

static gboolean room(Pool *pool, const char *name G_GNUC_UNUSED, MigHostArgs *args)
{
    virStoragePoolInfo info = {0};
    gboolean ok = virStoragePoolGetInfo(pool->pool, &info) == 0;

    args->ret_room = (MigRoom){info.available, info.capacity};
    return ok;
}

gboolean mig_host_call_file_room(MigHost *host, MigHostArgs *args, GError **error)
{
    return act(host, args, room, "cannot determine the free space for", error);
}

gboolean mig_host_call_disk_size(MigHost *host, MigHostArgs *args, GError **error)
{
    virDomainPtr domain = virDomainLookupByName(host->conn, args->vm);
    virDomainBlockInfo info = {0};
    gboolean ok = (domain && virDomainGetBlockInfo(domain, args->text, &info, 0) == 0) ||
                  fail(error, "cannot read the size of disk", args->text);

    if (domain)
        virDomainFree(domain);
    args->ret_size = (MigDiskSize){info.capacity, info.allocation};
    return ok;
}

gboolean mig_host_call_query(MigHost *host, MigHostArgs *args, GError **error)
{
    virDomainPtr domain = virDomainLookupByName(host->conn, args->vm);
    gboolean ok = (domain && virDomainQemuMonitorCommand(domain, args->text, &args->ret_text, 0) == 0) ||
                  fail(error, "cannot query the QEMU process of", args->vm);

    if (domain)
        virDomainFree(domain);
    return ok;
}
