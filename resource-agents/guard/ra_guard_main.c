/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl-guard - what the start of a VM needs from the other hosts, also without hactld. */
#include "agent/io/corosync/io_quorum.h"
#include "agent/io/cib/io_controller.h"
#include "agent/state/st_file.h"
#include "resource-agents/guard/ra_backlog.h"
#include "resource-agents/common/ra_departure.h"
#include "resource-agents/guard/ra_epoch.h"
#include "resource-agents/guard/ra_incoming.h"
#include "resource-agents/guard/ra_pause.h"
#include "resource-agents/guard/ra_pending.h"
#include "resource-agents/guard/ra_return.h"
#include "resource-agents/guard/ra_stale.h"
#include "resource-agents/common/ra_witness.h"

#include <signal.h>
#include <stdio.h>

static int ask(const char *node, const char *vm, const char *uuid)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *word = ra_witness_ask(node, vm, uuid, &error);

    if (word)
        return puts(word) < 0;
    g_printerr("%s\n", error->message);
    return 1;
}

static int offline(const char *number)
{
    g_autoptr(GError) error = NULL;
    guint64 node_id = 0;

    if (g_ascii_string_to_unsigned(number, 10, 1, G_MAXUINT32, &node_id, &error) &&
        ra_pending_record((guint32)node_id, &error))
        return 0;
    g_printerr("%s\n", error->message);
    return 1;
}

static int exit_code(gboolean ok, GError *const *error)
{
    if (!ok)
        g_printerr("%s\n", (*error)->message);
    return !ok;
}

static void on_member(guint32 node_id, gboolean member, gpointer data)
{
    g_autoptr(GError) error = NULL;

    if (!ra_departure_note(ST_DEPARTURES, node_id, member, g_get_monotonic_time(), &error))
        g_printerr("%s\n", error->message);
}

int main(int argc, char **argv)
{
    g_autoptr(GError) error = NULL;

    (void)signal(SIGPIPE, SIG_IGN);
    if (argc == 4 && g_str_equal(argv[1], "refresh"))
        return exit_code(io_controller_refresh(argv[2], argv[3], &error), &error);
    if (argc == 2 && g_str_equal(argv[1], "incoming"))
        return exit_code(ra_incoming_await(&error), &error);
    if (argc == 2 && g_str_equal(argv[1], "starting"))
        return exit_code(ra_stale_announce(&error), &error);
    if (argc == 5 && g_str_equal(argv[1], "ask"))
        return ask(argv[2], argv[3], argv[4]);
    if (argc == 3 && g_str_equal(argv[1], "offline"))
        return offline(argv[2]);
    if (argc == 2 && g_str_equal(argv[1], "epoch"))
        ra_epoch_serve();
    if (argc == 2 && g_str_equal(argv[1], "continue")) {
        ra_pause_end();
        return 0;
    }
    if (argc != 2 || !g_str_equal(argv[1], "serve")) {
        g_printerr("usage: hactl-guard serve | epoch | ask NODE VM UUID | offline NODE_ID | refresh RESOURCE NODE | "
                   "starting | incoming | continue\n");
        return 2;
    }
    g_thread_unref(g_thread_new("pending", ra_pending_watch, NULL));
    g_thread_unref(g_thread_new("epoch", ra_epoch_supervise, NULL));
    g_thread_unref(g_thread_new("return", ra_return_watch, NULL));
    io_quorum_new(&(IoQuorumHandler){.member = on_member}, NULL);
    ra_pause_watch();
    ra_backlog_watch();
    ra_stale_watch();
    ra_witness_serve();
}
