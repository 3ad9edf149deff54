/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_pause.h"

#include "agent/io/corosync/io_quorum.h"
#include "agent/setup/su_sbd.h"
#include "agent/state/st_file.h"
#include "resource-agents/guard/ra_daemons.h"
#include "resource-agents/guard/ra_grace.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <signal.h>

#define LOOKUP_AGAIN_MS 1000

typedef struct {
    RaGrace grace;
    guint controller; /* found while quorum is lost, so that no time is spent later; 0: unknown */
    guint lookup;     /* the timer that looks for it again */
    guint timer;      /* during a pause */
} Watch;

static gboolean signal_controller(guint pid, int number)
{
    g_autofree char *path = g_strdup_printf("/proc/%u/comm", pid), *name = st_file_read(path);

    if (!name || !g_str_has_prefix(name, "pacemaker-contr"))
        return FALSE;
    if (kill((pid_t)pid, number) == 0)
        return TRUE;
    g_printerr("cannot signal pacemaker-controld: %s\n", g_strerror(errno));
    return FALSE;
}

void ra_pause_end(void)
{
    g_autofree char *pid = st_file_read(ST_CONTROLLER_PAUSED);

    if (pid && signal_controller((guint)g_ascii_strtoull(pid, NULL, 10), SIGCONT))
        g_printerr("pacemaker-controld continues\n");
    (void)g_unlink(ST_CONTROLLER_PAUSED);
}

static gboolean on_over(gpointer data)
{
    ((Watch *)data)->timer = 0;
    ra_pause_end();
    return G_SOURCE_REMOVE;
}

static void begin(Watch *watch, guint pause_ms)
{
    g_autofree char *pid = g_strdup_printf("%u", watch->controller);
    g_autoptr(GError) error = NULL;

    watch->timer = g_timeout_add(pause_ms, on_over, watch);
    if (!g_file_set_contents(ST_CONTROLLER_PAUSED, pid, -1, &error))
        g_printerr("%s\n", error->message);
    else if (signal_controller(watch->controller, SIGSTOP))
        g_printerr("quorum is back, but not every host; pausing pacemaker-controld for up to %u ms\n", pause_ms);
}

/* corosync does not answer while it forms a membership. */
static gboolean find_controller(gpointer data)
{
    Watch *watch = data;

    watch->lookup = 0;
    if (watch->grace.quorate || watch->timer)
        return G_SOURCE_REMOVE;
    g_autoptr(GArray) sbd = su_sbd_processes("");
    g_autoptr(GHashTable) controllers = ra_daemons_read(RA_DAEMONS_CONTROLLERS);
    guint pid = GPOINTER_TO_UINT(g_hash_table_lookup(controllers, GUINT_TO_POINTER(ra_daemons_self_id())));

    watch->grace.sbd = sbd->len > 0;
    if (pid)
        watch->controller = pid;
    else
        watch->lookup = g_timeout_add(LOOKUP_AGAIN_MS, find_controller, watch);
    return G_SOURCE_REMOVE;
}

static void on_member(guint32 node_id, gboolean member, gpointer data)
{
    ra_grace_member(&((Watch *)data)->grace, node_id, member);
}

static void on_counted(gboolean quorate, gpointer data)
{
    Watch *watch = data;
    guint pause_ms = ra_grace_counted(&watch->grace, quorate, g_get_monotonic_time() / 1000);

    if (pause_ms && !watch->timer) {
        begin(watch, pause_ms);
    } else if (!pause_ms && watch->timer) {
        g_source_remove(watch->timer);
        on_over(watch);
    } else if (!watch->lookup) {
        find_controller(watch);
    }
}

void ra_pause_watch(void)
{
    static Watch watch;

    io_quorum_new(&(IoQuorumHandler){.member = on_member, .counted = on_counted}, &watch);
}
