/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_incoming.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/io/cib/io_cib_xml.h"
#include "agent/io/corosync/io_cmap.h"
#include "resource-agents/ra_cib.h"
#include "resource-agents/ra_peers.h"
#include "resource-agents/ra_qemu.h"

#include <gio/gio.h>

#define CIB_MS 10000
#define QUIET_S 5U /* a mover that has not seen the attribute yet may be starting its QEMU here */
#define WAIT_S 600U

typedef enum { NOTHING, MARKED, HERE } Incoming;

static Incoming look(const char *self)
{
    g_autofree char *node = io_xml_quote(self);
    g_autofree char *path =
        g_strdup_printf("/cib/configuration/resources/primitive[meta_attributes/nvpair[@name='" HA_MARK_META "']]"
                        "[not(@id=/cib/status/node_state[@uname=%s]/lrm/lrm_resources/lrm_resource[lrm_rsc_op"
                        "[@id=concat(../@id, '_last_0') and @rc-code='0' and @operation!='stop']]/@id)]",
            node);
    g_autoptr(xmlDoc) cib = ra_cib_read(path, CIB_MS);
    const xmlNode *vm = io_xml_path(io_xml_root(cib), "configuration", "resources", "primitive", NULL);
    Incoming found = NOTHING;
    pid_t pid = 0;

    for (; vm && found != HERE; vm = io_xml_next(vm, "primitive")) {
        g_auto(HaMark) mark = ra_cib_mark(cib, io_xml_attr(vm, "id"));
        if (g_strcmp0(mark.to, self) == 0)
            found =
                ra_qemu_find(&(RaQemu){"/proc", NULL, io_cib_name_of(vm), NULL}, &pid) == RA_QEMU_ALIVE ? HERE : MARKED;
    }
    return found;
}

static const char *name_of_self(const IoCmap *cmap)
{
    for (guint i = 0; i < cmap->nodes->len; i++)
        if (((const IoCmapNode *)cmap->nodes->pdata[i])->node_id == cmap->self_id)
            return ((const IoCmapNode *)cmap->nodes->pdata[i])->name;
    return "";
}

static gboolean announce(const char *value, GError **error)
{
    g_autofree char *out = io_run_output(
        (const char *[]){"attrd_updater", "--name", HA_MARK_STOPPING, "--update", value, NULL}, NULL, CIB_MS, error);

    return out != NULL;
}

gboolean ra_incoming_await(GError **error)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(error);

    if (cmap == NULL || look(name_of_self(cmap)) == NOTHING)
        return cmap != NULL;
    if (!announce("1", error))
        return FALSE;
    g_printerr("waiting for the live migrations to this host to end\n");
    for (guint waited_s = 0, quiet_s = 0; quiet_s < QUIET_S && waited_s < WAIT_S && ra_peers_quorate(); waited_s++) {
        g_usleep(G_USEC_PER_SEC);
        quiet_s = look(name_of_self(cmap)) == HERE ? 0 : quiet_s + 1;
    }
    return announce("0", error); /* Pacemaker's own attribute follows; this one might outlive a restart */
}
