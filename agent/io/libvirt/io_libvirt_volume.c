/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_libvirt_volume.h"

#include "agent/base/io_xml.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition_adopt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <stdlib.h>

G_DEFINE_AUTOPTR_CLEANUP_FUNC(virStoragePool, virStoragePoolFree)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virStorageVol, virStorageVolFree)

static virStorageVolPtr find(virConnectPtr conn, const char *pool_name, const char *name, GError **error)
{
    g_autoptr(virStoragePool) pool = virStoragePoolLookupByName(conn, pool_name);
    g_autofree char *typed = ha_vm_name_typed(pool_name);
    if (!pool) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
            "cannot find the libvirt storage pool %s on this host: %s; run the command on a host where 'virsh "
            "pool-list' shows it, or give the disk by its path",
            pool_name, io_libvirt_why());
        return NULL;
    }
    if (virStoragePoolIsActive(pool) == 0) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "the libvirt storage pool %s is not active on this host; run 'virsh pool-start %s'", pool_name, typed);
        return NULL;
    }
    virStorageVolPtr volume = virStorageVolLookupByName(pool, name);
    if (!volume && virStoragePoolRefresh(pool, 0) == 0) /* another host may have created it */
        volume = virStorageVolLookupByName(pool, name);
    if (!volume)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
            "cannot find the volume %s in the libvirt storage pool %s: %s; run 'virsh vol-list %s' to see its volumes",
            name, pool_name, io_libvirt_why(), typed);
    return volume;
}

static gboolean lookup(
    const char *pool, const char *name, IoDefinitionVolume *ret_volume, gpointer conn, GError **error)
{
    g_autoptr(virStorageVol) volume = find(conn, pool, name, error);
    if (!volume)
        return FALSE;
    char *text = virStorageVolGetXMLDesc(volume, 0);
    if (!text) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "cannot read the volume %s of the libvirt storage pool %s: %s; give the disk by its path", name, pool,
            io_libvirt_why());
        return FALSE;
    }
    g_autoptr(xmlDoc) doc = io_xml_parse(text, -1, NULL);
    free(text);
    const xmlNode *root = io_xml_root(doc), *target = io_xml_child(root, "target");
    g_autofree char *path = io_xml_copy_content(io_xml_child(target, "path"));
    gboolean block = io_xml_attr_is(root, "type", "block");
    if (!path || *path != '/' || !(block || io_xml_attr_is(root, "type", "file"))) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
            "the volume %s of the libvirt storage pool %s is neither a file nor a block device; use a disk of type "
            "network that names the server",
            name, pool);
        return FALSE;
    }
    *ret_volume = (IoDefinitionVolume){.path = g_steal_pointer(&path),
        .block = block,
        .format = io_xml_copy_attr(io_xml_child(target, "format"), "type")};
    return TRUE;
}

GBytes *io_libvirt_volumes_resolve(virConnectPtr conn, GBytes *xml, GError **error)
{
    return io_definition_resolve_volumes(xml, lookup, conn, error);
}
