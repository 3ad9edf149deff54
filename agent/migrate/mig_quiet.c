/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_quiet.h"

#include "agent/base/io_xml.h"
#include "agent/migrate/mig_qemu.h"

#include <stdlib.h>
#include <string.h>

gboolean mig_quiet_has_no_agent(virDomainPtr domain)
{
    char *xml = virDomainGetXMLDesc(domain, 0);
    g_autoptr(xmlDoc) doc = xml ? io_xml_parse(xml, -1, NULL) : NULL;
    const xmlNode *root = doc ? io_xml_root(doc) : NULL;

    free(xml);
    if (!io_xml_attr_is(root, "type", "kvm") && !io_xml_attr_is(root, "type", "qemu"))
        return FALSE;
    for (const xmlNode *channel = io_xml_path(root, "devices", "channel", NULL); channel;
         channel = io_xml_next(channel, "channel")) {
        const xmlNode *target = io_xml_child(channel, "target");
        if (io_xml_attr_is(target, "name", "org.qemu.guest_agent.0"))
            return io_xml_attr_is(target, "state", "disconnected");
    }
    return TRUE;
}

gboolean mig_quiet_is_arriving(virDomainPtr domain, const char *dir)
{
    const char *name = virDomainGetName(domain);
    g_autofree char *path = name ? g_strdup_printf("%s/%s.xml", dir ? dir : MIG_QEMU_DIR, name) : NULL, *status = NULL;

    if (!path || !g_file_get_contents(path, &status, NULL, NULL))
        return FALSE;
    const char *job = strstr(status, "<job "), *own = strstr(status, "<domain ");
    return job && own && job < own && g_strstr_len(job, (gssize)strcspn(job, ">"), " async='migration in'");
}
