/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_incoming.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/local/io_cib_xml.h"
#include "agent/local/io_cmap.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_qemu.h"

#include <gio/gio.h>

#define CIB_MS 10000
#define QUIET_S 5U /* a mover that has not seen the attribute yet may be starting its QEMU here */
#define WAIT_S 600U

#define MARKED "/cib/configuration/resources/primitive[meta_attributes/nvpair[@name='" HA_MARK_META "']]"

typedef enum { UNKNOWN, ABSENT, HERE } Incoming;

static const xmlNode *first_vm(xmlDoc *cib)
{
    return io_xml_path(io_xml_root(cib), "configuration", "resources", "primitive", NULL);
}

/* Returns: (transfer full) the ids of the marks toward this host; NULL if there are none, or the CIB cannot be read. */
static char *list_marks(const char *self)
{
    g_autoptr(xmlDoc) cib = ra_cib_read(MARKED, CIB_MS);
    GString *ids = g_string_new(NULL);

    for (const xmlNode *vm = first_vm(cib); vm; vm = io_xml_next(vm, "primitive")) {
        g_auto(HaMark) mark = ra_cib_mark(cib, io_xml_attr(vm, "id"));
        if (g_strcmp0(mark.to, self) == 0)
            g_string_append_printf(ids, "%s%" G_GINT64_FORMAT, ids->len ? " " : "", mark.id);
    }
    return g_string_free(ids, ids->len == 0);
}

/* For a QEMU process of a VM that is marked toward this host, and not adopted. */
static Incoming look(const char *self)
{
    g_autofree char *node = io_xml_quote(self);
    g_autofree char *path =
        g_strdup_printf(MARKED "[not(@id=/cib/status/node_state[@uname=%s]/lrm/lrm_resources/lrm_resource[lrm_rsc_op"
                               "[@id=concat(../@id, '_last_0') and @rc-code='0' and @operation!='stop']]/@id)]",
            node);
    g_autoptr(xmlDoc) cib = ra_cib_read(path, CIB_MS);
    Incoming found = cib ? ABSENT : UNKNOWN;
    pid_t pid = 0;

    for (const xmlNode *vm = first_vm(cib); vm && found != HERE; vm = io_xml_next(vm, "primitive")) {
        g_auto(HaMark) mark = ra_cib_mark(cib, io_xml_attr(vm, "id"));
        if (g_strcmp0(mark.to, self) != 0)
            continue;
        RaQemuState state = ra_qemu_find(&(RaQemu){"/proc", NULL, io_cib_name_of(vm), NULL}, &pid);
        if (state != RA_QEMU_GONE)
            found = state == RA_QEMU_ALIVE ? HERE : UNKNOWN;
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

static void declare_void(const char *self, const char *ids)
{
    g_autoptr(IoRun) run = io_run(
        (const char *[]){"crm_attribute", "--node", self, "--name", RA_CIB_VOID, "--update", ids, NULL}, NULL, CIB_MS);

    if (run->error)
        g_printerr("%s\n", run->error);
}

gboolean ra_incoming_await(GError **error)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(error);
    const char *self = cmap ? name_of_self(cmap) : NULL;
    g_autofree char *ids = self ? list_marks(self) : NULL;
    Incoming found = UNKNOWN;
    guint quiet_s = 0;

    if (ids == NULL)
        return cmap != NULL;
    if (!announce("1", error))
        return FALSE;
    g_printerr("waiting for the live migrations to this host to end\n");
    for (guint waited_s = 0; quiet_s < QUIET_S && waited_s < WAIT_S && ra_peers_quorate(); waited_s++) {
        g_usleep(G_USEC_PER_SEC);
        found = look(self);
        quiet_s = found == HERE ? 0 : quiet_s + 1;
    }
    if (quiet_s == QUIET_S && found == ABSENT)
        declare_void(self, ids);
    return announce("0", error); /* Pacemaker's own attribute follows; this one might outlive a restart */
}
