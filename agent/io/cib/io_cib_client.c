/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_client.h"

#include "agent/base/io_xml.h"

#include <crm_config.h>
#include <crm/crm.h>
#include <crm/cib.h>

#include <errno.h>
#include <gio/gio.h>
#include <string.h>

#define TIMEOUT_S 20

const char *io_cib_client_name(void)
{
    return strverscmp(PACEMAKER_VERSION, "2.1.7") >= 0 ? "crm_resource" : "hactl";
}

/* Returns: libcib's result. */
typedef int Request(cib_t *link, const char *xpath, xmlNode *update);

static int modify(cib_t *link, const char *xpath, xmlNode *update)
{
    return link->cmds->modify(link, xpath, update, cib_sync_call | cib_xpath);
}

static int remove_all(cib_t *link, const char *xpath, xmlNode *unused)
{
    return link->cmds->remove(link, xpath, NULL, cib_sync_call | cib_xpath | cib_multiple);
}

static int bump_if(cib_t *link, const char *xpath, xmlNode *unused)
{
    int rc = link->cmds->query(link, xpath, NULL, cib_sync_call | cib_xpath | cib_no_children);

    return rc < 0 ? rc : link->cmds->bump_epoch(link, cib_sync_call);
}

static int change(Request *request, const char *xpath, xmlNode *update)
{
    cib_t *link = cib_new();
    int rc = link ? link->cmds->signon(link, io_cib_client_name(), cib_command) : -ENOTCONN;

    if (rc == pcmk_ok) {
        link->call_timeout = TIMEOUT_S;
        rc = request(link, xpath, update);
        link->cmds->signoff(link);
    }
    if (link)
        cib_delete(link);
    return rc;
}

static gboolean changed_or_no_match(int rc, GError **error)
{
    if (rc >= 0 || rc == -ENXIO)
        return TRUE;
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot change the CIB: %s", pcmk_rc_str(pcmk_legacy2rc(rc)));
    return FALSE;
}

gboolean io_cib_client_bump_if(const char *xpath, GError **error)
{
    return changed_or_no_match(change(bump_if, xpath, NULL), error);
}

gboolean io_cib_client_modify(const char *xpath, const char *xml, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    g_assert(doc);
    return changed_or_no_match(change(modify, xpath, io_xml_root(doc)), error);
}

gboolean io_cib_client_remove(const char *xpath, GError **error)
{
    int rc = change(remove_all, xpath, NULL);

    if (rc < 0)
        g_set_error(
            error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot delete from the CIB: %s", pcmk_rc_str(pcmk_legacy2rc(rc)));
    return rc >= 0;
}
