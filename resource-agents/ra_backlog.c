/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_backlog.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_disarm.h"
#include "agent/io/corosync/io_cmap.h"
#include "agent/io/corosync/io_cpg.h"
#include "agent/state/st_file.h"
#include "resource-agents/ra_pace.h"
#include "resource-agents/ra_pending.h"

#include <string.h>

#define GROUP "hactl-backlog"
#define SEARCH_EVERY 8U                   /* samples without a fencer */
#define BRAKE_US (2 * G_TIME_SPAN_SECOND) /* well within the transition-delay of a disarmed cluster */

typedef struct {
    IoCpg *cpg;
    char *stat_path; /* nullable: the fencer's, in /proc */
    RaPace pace;
    guint missing; /* samples without a fencer */
    gint64 braked_us;
    gint braking; /* atomic */
} Watch;

/* Returns: 'R', 'S', ...; 0 if the process is not the fencer. */
static char state_of(const char *stat_path)
{
    static const char name[] = " (pacemaker-fence) ";
    g_autofree char *stat = stat_path ? st_file_read(stat_path) : NULL;
    const char *at = stat ? strstr(stat, name) : NULL;

    return at ? at[strlen(name)] : '\0';
}

static void find_fencer(Watch *watch)
{
    guint32 pid = ra_pending_pid("stonith-ng", io_cpg_self_id(watch->cpg));

    g_free(watch->stat_path);
    watch->stat_path = pid ? g_strdup_printf("/proc/%u/stat", pid) : NULL;
}

/* Only the DC is ever in this state. An abort while the scheduler computes would queue another computation, until the
 * scheduler is killed as unresponsive. */
static gboolean runs_transition(void)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    g_autofree char *state =
        cmap ? io_run_output(
                   (const char *const[]){"crmadmin", "--status", io_cmap_self(cmap), NULL}, NULL, IO_RUN_QUICK_MS, NULL)
             : NULL;

    return state && strstr(state, "S_TRANSITION_ENGINE");
}

/* Maintenance mode cancels all monitors, and no resource agent runs for that. An aborted transition begins no further
 * action, and with a transition-delay each further abort puts off the next one. */
static gpointer brake(gpointer data)
{
    if (ra_pending_matches("/cib/configuration/crm_config/*/nvpair[@id='" IO_CIB_DISARM_DELAY "']") &&
        runs_transition())
        ra_pending_new_transition();
    g_atomic_int_set(&((Watch *)data)->braking, FALSE);
    return NULL;
}

static gboolean on_sample(gpointer data)
{
    Watch *watch = data;
    char state = state_of(watch->stat_path);
    g_autoptr(GError) error = NULL;

    if (!state && ++watch->missing % SEARCH_EVERY == 0)
        find_fencer(watch);
    if (ra_pace_sample(&watch->pace, state == 'R') &&
        !io_cpg_send(watch->cpg, (const guint8 *)"busy", strlen("busy"), &error))
        g_printerr("%s\n", error->message);
    return G_SOURCE_CONTINUE;
}

static void on_report(guint32 from_node_id, const guint8 *bytes, gsize len, gpointer data)
{
    Watch *watch = data;
    gint64 now_us = g_get_monotonic_time();
    g_autoptr(GError) error = NULL;

    if (!ra_pace_hold(ST_RUN, now_us, &error))
        g_printerr("%s\n", error->message);
    if (now_us < watch->braked_us + BRAKE_US || !g_atomic_int_compare_and_exchange(&watch->braking, FALSE, TRUE))
        return;
    watch->braked_us = now_us;
    g_thread_unref(g_thread_new("brake", brake, watch));
}

void ra_backlog_watch(void)
{
    static Watch watch;

    watch.cpg = io_cpg_new(GROUP, &(IoCpgHandler){NULL, NULL, on_report}, &watch);
    g_timeout_add(RA_PACE_SAMPLE_MS, on_sample, &watch);
}
