/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_inbound.h"

#include "agent/migrate/mig_qemu.h"

#include <string.h>

static gboolean has_incoming_option(const RaQemu *qemu, pid_t pid)
{
    g_autofree char *path = g_strdup_printf("%s/%d/cmdline", qemu->proc_dir, (int)pid), *cmdline = NULL;
    gsize len = 0;

    if (!g_file_get_contents(path, &cmdline, &len, NULL))
        return FALSE;
    for (const char *argument = cmdline; argument < cmdline + len; argument += strlen(argument) + 1)
        if (g_str_equal(argument, "-incoming"))
            return TRUE;
    return FALSE;
}

/* @tag: how the element begins. The domain's own XML comes last, and may contain anything in its metadata. */
static gboolean has_attribute(const char *status, const char *tag, const char *attribute)
{
    const char *element = strstr(status, tag), *domain = strstr(status, "<domain ");

    return element && domain && element < domain && g_strstr_len(element, (gssize)strcspn(element, ">"), attribute);
}

RaInbound ra_inbound_find(const RaQemu *qemu)
{
    const char *dir = g_getenv("HACTL_QEMU_STATUS_DIR");
    pid_t pid = 0;

    if (ra_qemu_find(qemu, &pid) != RA_QEMU_ALIVE || !has_incoming_option(qemu, pid))
        return RA_INBOUND_NONE;
    g_autofree char *path = g_strdup_printf("%s/%s.xml", dir ? dir : MIG_QEMU_DIR, qemu->vm), *status = NULL;
    g_autofree char *process = g_strdup_printf(" pid='%d'", (int)pid);
    if (!g_file_get_contents(path, &status, NULL, NULL) || !has_attribute(status, "<domstatus ", process) ||
        !has_attribute(status, "<job ", " async='migration in'"))
        return RA_INBOUND_ENDED;
    return has_attribute(status, "<job ", " phase='prepare'") ? RA_INBOUND_COPYING : RA_INBOUND_SWITCHING;
}
