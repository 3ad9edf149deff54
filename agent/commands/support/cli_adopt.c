/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_adopt.h"

#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "agent/definition/io_definition_adopt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"
#include "agent/io/libvirt/io_libvirt_volume.h"

static GBytes *with_paths(GBytes *xml, GError **error)
{
    g_autofree char *reason = NULL;
    if (!io_definition_has_volumes(xml))
        return g_bytes_ref(xml);
    virConnectPtr conn = io_libvirt_open(cli_vm_libvirt_uri(), &reason);
    if (!conn) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "a disk is a volume of a libvirt storage pool, and its path cannot be looked up: %s", reason);
        return NULL;
    }
    GBytes *resolved = io_libvirt_volumes_resolve(conn, xml, error);
    virConnectClose(conn);
    return resolved;
}

/* A running domain is not adopted by its name alone: hactld refuses the new UUID and suggests --from-libvirt. */
static char *uuid_in_libvirt(const char *name)
{
    g_autofree char *reason = NULL;
    char uuid[VIR_UUID_STRING_BUFLEN];
    virConnectPtr conn = io_libvirt_open(cli_vm_libvirt_uri(), &reason);
    virDomainPtr domain = conn ? virDomainLookupByName(conn, name) : NULL;
    gboolean found = domain && virDomainIsActive(domain) == 0 && virDomainGetUUIDString(domain, uuid) == 0;
    if (domain)
        virDomainFree(domain);
    if (conn)
        virConnectClose(conn);
    return found ? g_strdup(uuid) : NULL;
}

/* If hactld cannot be asked, the next call says so. If it can by then, it refuses to change a VM's UUID. */
static char *uuid_in_cluster(const char *name)
{
    g_autoptr(GBytes) stored = cli_definition_fetch(name, CLI_DEFINITION_WANTED, name, NULL, NULL);
    return stored ? io_definition_uuid(stored) : NULL;
}

static GBytes *with_uuid(GBytes *xml, CliAdoptUuid from)
{
    g_autofree char *name = NULL;
    if (!io_definition_lacks_uuid(xml, &name))
        return g_bytes_ref(xml);
    g_autofree char *uuid = from == CLI_ADOPT_CLUSTER ? uuid_in_cluster(name) : NULL;
    if (!uuid && from != CLI_ADOPT_RANDOM)
        uuid = uuid_in_libvirt(name);
    if (!uuid)
        uuid = g_uuid_string_random();
    /* Only here: a definition with a UUID may be one that the cluster has, and applying it again must not change it. */
    g_autoptr(GBytes) headless = io_definition_without_window(xml);
    return io_definition_put_uuid(headless, uuid);
}

GBytes *cli_adopt(GBytes *xml, CliAdoptUuid uuid, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(GBytes) single = io_definition_single(xml, &why);
    g_autoptr(GBytes) resolved = single ? with_paths(single, &why) : NULL;
    if (resolved)
        return with_uuid(resolved, uuid);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why->message);
    return NULL;
}
