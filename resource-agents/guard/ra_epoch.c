/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_epoch.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_client.h"
#include "agent/io/corosync/io_quorum.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_witness.h"
#include "resource-agents/guard/ra_daemons.h"

#include <unistd.h>

static void raise_epoch(const char *left)
{
    g_autoptr(GHashTable) controllers = ra_daemons_read(RA_DAEMONS_CONTROLLERS);
    g_autofree char *to_be_fenced =
        g_strdup_printf("/cib[not(" RA_CIB_MAINTENANCE ")]/status/node_state[@expected='member'][false()%s]", left);
    g_autoptr(GError) error = NULL;

    if (ra_daemons_is_first(controllers, ra_daemons_self_id()) && !io_cib_client_bump_if(to_be_fenced, &error)) {
        g_printerr("%s\n", error->message);
        _exit(1); /* the supervisor logs the output of a process when it ends */
    }
}

/* @data: a GString with an XPath term for each host that has left since the votes were last counted. */
static void on_member(guint32 node_id, gboolean member, gpointer data)
{
    if (!member)
        g_string_append_printf(data, " or @id='%u'", node_id);
}

static void on_counted(gboolean quorate, gpointer data)
{
    GString *left = data;

    if (quorate && left->len)
        raise_epoch(left->str);
    g_string_truncate(left, 0);
}

void ra_epoch_serve(void)
{
    io_quorum_new(&(IoQuorumHandler){.member = on_member, .counted = on_counted}, g_string_new(NULL));
    for (;;)
        g_main_context_iteration(NULL, TRUE);
}

gpointer ra_epoch_supervise(gpointer unused)
{
    for (;;) {
        g_autoptr(IoRun) run =
            io_run((const char *const[]){RA_WITNESS_PROGRAM, "epoch", NULL}, NULL, IO_RUN_NO_TIMEOUT);
        if (run->error)
            g_printerr("%s\n", run->error);
        g_usleep(G_USEC_PER_SEC);
    }
}
