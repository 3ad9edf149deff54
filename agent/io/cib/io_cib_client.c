/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_client.h"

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

gboolean io_cib_client_remove(const char *xpath, GError **error)
{
    cib_t *link = cib_new();
    int rc = link ? link->cmds->signon(link, io_cib_client_name(), cib_command) : -ENOTCONN;

    if (rc == pcmk_ok) {
        link->call_timeout = TIMEOUT_S;
        rc = link->cmds->remove(link, xpath, NULL, cib_sync_call | cib_xpath | cib_multiple);
        link->cmds->signoff(link);
    }
    if (link)
        cib_delete(link);
    if (rc < 0)
        g_set_error(
            error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot delete from the CIB: %s", pcmk_rc_str(pcmk_legacy2rc(rc)));
    return rc >= 0;
}
