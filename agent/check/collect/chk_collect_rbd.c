/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/collect/chk_collect_rbd.h"

#include "agent/core/settings/ha_pool_spec.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/probe/io_rados.h"

#include <string.h>

/* A pool's marker is written again, which shows that the client may write. */
static void ask(const IoRbd *rbd, ChkFacts *facts)
{
    const char *place = rbd->conf ? rbd->conf : "ceph.conf";
    g_autofree char *name =
        g_strdup_printf("client.%s at %s", rbd->user ? rbd->user : "admin", rbd->monitors ? rbd->monitors : place);
    g_autoptr(GError) error = NULL;
    IoRadosFound found = {0}, written = {0};

    if (ha_sorted_find(facts->rbd_clients, name) || ha_sorted_find(facts->rbd_logins, name))
        return;
    if (io_rados_visit(&(IoRadosVisit){rbd, rbd->id ? IO_RADOS_READ : IO_RADOS_LOGIN, TRUE}, &found, &error) &&
        (!rbd->id || found.missing || io_rados_visit(&(IoRadosVisit){rbd, IO_RADOS_WRITE}, &written, &error)))
        chk_probe_put(facts->rbd_clients, name, found.may_blocklist ? CHK_GOOD : CHK_BAD, NULL);
    else
        chk_probe_put(facts->rbd_logins, name, CHK_BAD, error->message);
}

static void ask_for_disk(const xmlNode *disk, ChkFacts *facts)
{
    g_autofree char *pooled = io_definition_rbd_path(io_xml_child(disk, "source"));
    g_autoptr(GError) error = NULL;
    g_autoptr(IoRbd) rbd = pooled ? NULL : io_rbd_of_disk(disk, &error);

    if (rbd)
        ask(rbd, facts);
    else if (error)
        chk_probe_put(facts->rbd_clients, "the client of an RBD disk", CHK_UNKNOWN, error->message);
}

void chk_collect_rbd(const char *xml, ChkFacts *facts)
{
    g_autoptr(xmlDoc) doc = strstr(xml, "rbd") ? io_xml_parse(xml, -1, NULL) : NULL;

    for (const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk"))
        if (io_xml_attr_is(io_xml_child(disk, "source"), "protocol", "rbd") && !io_xml_child(disk, "readonly") &&
            !io_xml_attr_is(disk, "device", "cdrom"))
            ask_for_disk(disk, facts);
}

/* hactld reports a pool that is not set up here. */
void chk_collect_rbd_pools(ChkFacts *facts)
{
    g_autoptr(GPtrArray) pools = ha_pool_specs_read(facts->config);

    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        g_autoptr(IoRbd) rbd = pool->kind == HA_POOL_KIND_RBD ? io_rbd_of_path(pool->path, NULL) : NULL;
        if (rbd)
            ask(rbd, facts);
    }
}
