/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_secret.h"

#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <libvirt/virterror.h>
#include <string.h>

#define VALUES "/etc/libvirt/secrets"

virSecretPtr io_secret_find(virConnectPtr conn, const char *name)
{
    static const struct {
        const char *word;
        int type;
    } types[] = {{"volume", VIR_SECRET_USAGE_TYPE_VOLUME}, {"ceph", VIR_SECRET_USAGE_TYPE_CEPH},
        {"iscsi", VIR_SECRET_USAGE_TYPE_ISCSI}};
    const char *slash = strchr(name, '/');

    for (gsize i = 0; slash && i < G_N_ELEMENTS(types); i++)
        if (strncmp(name, types[i].word, (gsize)(slash - name)) == 0)
            return virSecretLookupByUsage(conn, types[i].type, slash + 1);
    return virSecretLookupByUUIDString(conn, name);
}

static gboolean find_uuid(const char *name, char *ret_uuid, GError **error)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(IO_LIBVIRT_URI, &reason);

    if (conn == NULL) {
        g_set_error(
            error, G_FILE_ERROR, G_FILE_ERROR_FAILED, "cannot query libvirt for the secret %s: %s", name, reason);
        return FALSE;
    }
    virSecretPtr secret = io_secret_find(conn, name);
    gboolean found = secret && virSecretGetUUIDString(secret, ret_uuid) == 0;
    if (secret)
        virSecretFree(secret);
    virConnectClose(conn);
    if (!found)
        g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_NOENT,
            "libvirt has no secret %s; define it on every host with 'virsh secret-define' and 'virsh secret-set-value'",
            name);
    return found;
}

char *io_secret_file(const char *name, GError **error)
{
    char uuid[VIR_UUID_STRING_BUFLEN];

    if (!find_uuid(name, uuid, error))
        return NULL;
    g_autofree char *path = g_strdup_printf(VALUES "/%s.base64", uuid);
    if (g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return g_steal_pointer(&path);
    g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_NOENT,
        "libvirt has no stored value for the secret %s; define it with ephemeral='no', then run 'virsh "
        "secret-set-value'",
        name);
    return NULL;
}

/* @unless: nullable: a secret with this UUID stays. */
static gboolean undefine_ceph(virConnectPtr conn, const char *usage, const char *unless, char **ret_reason)
{
    char uuid[VIR_UUID_STRING_BUFLEN] = "";
    virSecretPtr secret = virSecretLookupByUsage(conn, VIR_SECRET_USAGE_TYPE_CEPH, usage);
    gboolean ok = secret ? virSecretGetUUIDString(secret, uuid) == 0 &&
                               (g_strcmp0(uuid, unless) == 0 || virSecretUndefine(secret) == 0)
                         : virGetLastErrorCode() == VIR_ERR_NO_SECRET;

    if (!ok)
        *ret_reason = g_strdup(virGetLastErrorMessage());
    if (secret)
        virSecretFree(secret);
    return ok;
}

static void define_ceph(virConnectPtr conn, const char *usage, const char *uuid, const char *key, char **ret_reason)
{
    g_autofree char *xml = g_markup_printf_escaped("<secret ephemeral='no' private='yes'><uuid>%s</uuid>"
                                                   "<usage type='ceph'><name>%s</name></usage></secret>",
        uuid, usage);
    gsize len = 0;
    g_autofree guchar *value = g_base64_decode(key, &len);
    virSecretPtr secret = virSecretDefineXML(conn, xml, 0);

    if (secret == NULL || virSecretSetValue(secret, value, len, 0) != 0)
        *ret_reason = g_strdup(virGetLastErrorMessage());
    if (secret)
        virSecretFree(secret);
}

gboolean io_secret_store_ceph(const char *usage, const char *uuid, const char *key, GError **error)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(IO_LIBVIRT_URI, &reason);

    if (conn && undefine_ceph(conn, usage, uuid, &reason) && uuid)
        define_ceph(conn, usage, uuid, key, &reason);
    if (conn)
        virConnectClose(conn);
    if (reason)
        g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_FAILED, "cannot %s libvirt's secret %s: %s",
            uuid ? "store" : "delete", usage, reason);
    return reason == NULL;
}

gboolean io_secret_is_stored(virSecretPtr secret)
{
    char uuid[VIR_UUID_STRING_BUFLEN];

    if (virSecretGetUUIDString(secret, uuid) < 0)
        return FALSE;
    g_autofree char *path = g_strdup_printf(VALUES "/%s.base64", uuid);
    return g_file_test(path, G_FILE_TEST_IS_REGULAR);
}
