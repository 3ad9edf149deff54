/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_controller.h"

#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"

#include <crm/common/ipc.h>
#include <crm/common/ipc_controld.h>
#include <crm/common/results.h>
#include <gio/gio.h>

#define ASK_MS 15000U

/* @api: also set after a failure. */
static int connect_api(pcmk_ipc_api_t **api)
{
    int rc = pcmk_new_ipc_api(api, pcmk_ipc_controld);
    return rc == pcmk_rc_ok ? pcmk_connect_ipc(*api, pcmk_ipc_dispatch_sync) : rc;
}

static gboolean hang_up(pcmk_ipc_api_t *api, int rc, GError **error)
{
    pcmk_free_ipc_api(api);
    if (rc != pcmk_rc_ok)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "its controller does not respond (%s)", pcmk_rc_str(rc));
    return rc == pcmk_rc_ok;
}

gboolean io_controller_purge(const char *node, GError **error)
{
    pcmk_ipc_api_t *api = NULL;
    int rc = connect_api(&api);
    if (rc == pcmk_rc_ok)
        rc = pcmk_ipc_purge_node(api, node, 0);
    if (rc == pcmk_rc_ok) /* this one has a reply, which proves that the purge has been read */
        rc = pcmk_controld_api_node_info(api, 0);
    return hang_up(api, rc, error);
}

gboolean io_controller_refresh(const char *resource, const char *node, GError **error)
{
    pcmk_ipc_api_t *api = NULL;
    int rc = connect_api(&api);
    if (rc == pcmk_rc_ok)
        rc = pcmk_controld_api_refresh(api, node, NULL, resource, NULL, "ocf", "hactl", "vm", false);
    return hang_up(api, rc, error);
}

/* In the XML of crmadmin, whose texts differ between versions. Returns: (transfer full); NULL if it does not say. */
static char *ask(const char *option, const char *node, const char *tag, const char *attribute)
{
    const char *argv[] = {"crmadmin", "--output-as=xml", "--timeout=10000", option, node, NULL};
    g_autofree char *xml = io_run_output(argv, NULL, ASK_MS, NULL);
    g_autoptr(xmlDoc) doc = xml ? io_xml_parse_whole(xml) : NULL;
    return g_strdup(io_xml_attr(io_xml_child(io_xml_root(doc), tag), attribute));
}

char *io_controller_dc_state(void)
{
    g_autofree char *dc = ask("--dc_lookup", NULL, "dc", "node_name");
    return dc ? ask("--status", dc, "crmd", "state") : NULL;
}
