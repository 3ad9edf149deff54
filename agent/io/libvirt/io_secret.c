/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_secret.h"

#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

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

gboolean io_secret_is_stored(virSecretPtr secret)
{
    char uuid[VIR_UUID_STRING_BUFLEN];

    if (virSecretGetUUIDString(secret, uuid) < 0)
        return FALSE;
    g_autofree char *path = g_strdup_printf(VALUES "/%s.base64", uuid);
    return g_file_test(path, G_FILE_TEST_IS_REGULAR);
}
