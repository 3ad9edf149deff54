/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/collect/chk_collect_rbd.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/disk/dk_address.h"
#include "agent/io/libvirt/io_secret.h"
#include "agent/io/storage/io_rados.h"

#include <string.h>

static char *monitors_of(const xmlNode *source)
{
    GString *list = g_string_new(NULL);

    for (const xmlNode *host = io_xml_child(source, "host"); host; host = io_xml_next(host, "host")) {
        const char *name = io_xml_attr(host, "name"), *port = io_xml_attr(host, "port");
        if (name)
            g_string_append_printf(list, strchr(name, ':') ? "%s[%s]%s%s" : "%s%s%s%s", list->len ? "," : "", name,
                port ? ":" : "", port ? port : "");
    }
    return g_string_free(list, list->len == 0);
}

static void ask(const xmlNode *disk, const xmlNode *source, ChkFacts *facts)
{
    const char *user = dk_address_user(disk), *conf = io_xml_attr(io_xml_child(source, "config"), "file");
    g_autofree char *monitors = monitors_of(source), *secret = dk_address_secret(disk);
    g_autofree char *name = g_strdup_printf("client.%s at %s", user ? user : "admin",
        monitors ? monitors
        : conf   ? conf
                 : "ceph.conf");
    g_autoptr(GError) error = NULL;
    gboolean may = FALSE;

    if (ha_sorted_find(facts->rbd_clients, name))
        return;
    g_autofree char *key_file = secret ? io_secret_file(secret, &error) : NULL;
    if (!error && io_rados_may_blocklist(&(IoRadosLogin){user, key_file, monitors, conf}, &may, &error))
        chk_probe_put(facts->rbd_clients, name, may ? CHK_GOOD : CHK_BAD, NULL);
    else
        chk_probe_put(facts->rbd_clients, name, CHK_UNKNOWN, error->message);
}

void chk_collect_rbd(const char *xml, ChkFacts *facts)
{
    g_autoptr(xmlDoc) doc = strstr(xml, "rbd") ? io_xml_parse(xml, -1, NULL) : NULL;

    for (const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk")) {
        const xmlNode *source = io_xml_child(disk, "source");
        if (io_xml_attr_is(source, "protocol", "rbd") && !io_xml_child(disk, "readonly") &&
            !io_xml_attr_is(disk, "device", "cdrom"))
            ask(disk, source, facts);
    }
}
