/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_address.h"

#include <string.h>

gboolean mig_address_certified(void)
{
    const char *dir = g_getenv("HACTL_MEMORY_DIR");
    g_autofree char *cert = g_build_filename(dir ? dir : MIG_MEMORY_DIR, "client-cert.pem", NULL);
    return g_file_test(cert, G_FILE_TEST_EXISTS);
}

char *mig_address_uri(const char *form, const char *host)
{
    const char *percent = strstr(form, "%s");
    gboolean v6 = strchr(host, ':') != NULL;
    return g_strdup_printf(
        "%.*s%s%s%s%s", (int)(percent - form), form, v6 ? "[" : "", host, v6 ? "]" : "", percent + 2);
}

char *mig_address_libvirt(const char *form, const char *node, const char *address)
{
    if (form)
        return mig_address_uri(form, node);
    return mig_address_certified() ? mig_address_uri(MIG_URI_TLS, address ? address : node)
                                   : mig_address_uri(MIG_URI_TCP, node);
}

gboolean mig_address_is_tls(const char *uri)
{
    return g_str_has_prefix(uri, "qemu+tls:") || g_str_has_prefix(uri, "qemu://");
}
