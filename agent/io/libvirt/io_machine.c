/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_machine.h"

#include "agent/definition/io_definition_fill.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <libvirt/virterror.h>
#include <stdlib.h>
#include <string.h>

char *io_machine_name(const char *uri, const char *xml, GError **error)
{
    g_autofree char *reason = NULL, *arch = NULL, *virt = NULL, *machine = NULL, *name = NULL;

    if (!io_definition_machine(xml, &arch, &virt, &machine, error) || !io_definition_is_alias(machine))
        return NULL;
    virConnectPtr conn = io_libvirt_open(uri, &reason);
    if (conn == NULL) {
        g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return NULL;
    }
    char *capabilities = virConnectGetDomainCapabilities(conn, NULL, arch, machine, virt, 0);
    if (capabilities)
        name = io_definition_machine_read(capabilities);
    else
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "libvirt at %s did not return the versioned name of %s: %s",
            uri, machine ? machine : "its default machine type", io_libvirt_why());
    free(capabilities);
    virConnectClose(conn);
    return g_steal_pointer(&name);
}

/* The newest type of the same board. Returns: (transfer full) nullable. */
static char *successor(virConnectPtr conn, const char *arch, const char *machine)
{
    const char *alias = strstr(machine, "q35") ? "q35" : strstr(machine, "i440fx") ? "pc" : NULL;
    char *capabilities = alias ? virConnectGetDomainCapabilities(conn, NULL, arch, alias, NULL, 0) : NULL;
    char *name = capabilities ? io_definition_machine_read(capabilities) : NULL;

    free(capabilities);
    return name;
}

char *io_machine_lack(const char *uri, const char *wish)
{
    g_autofree char *reason = NULL;
    g_auto(GStrv) words = g_strsplit(wish, "/", 2);
    virConnectPtr conn = g_strv_length(words) == 2 ? io_libvirt_open(uri, &reason) : NULL;

    if (conn == NULL)
        return NULL; /* that libvirt is away is said elsewhere */
    char *capabilities = virConnectGetDomainCapabilities(conn, NULL, *words[0] ? words[0] : NULL, words[1], NULL, 0);
    gboolean lacks = capabilities == NULL && virGetLastErrorCode() == VIR_ERR_INVALID_ARG;
    g_autofree char *other = lacks ? successor(conn, *words[0] ? words[0] : NULL, words[1]) : NULL;
    free(capabilities);
    virConnectClose(conn);
    if (other)
        return g_strdup_printf("QEMU has no machine type %s; upgrade QEMU if a newer version has it, or, if the type "
                               "is from another distribution, set machine='%s' with 'hactl vm edit'",
            words[1], other);
    return lacks ? g_strdup_printf("QEMU has no machine type %s; upgrade QEMU, or give the VM an older type", words[1])
                 : NULL;
}
