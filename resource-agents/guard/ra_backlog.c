/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_backlog.h"

#include "agent/io/corosync/io_cpg.h"
#include "agent/state/st_file.h"
#include "resource-agents/common/ra_pace.h"
#include "resource-agents/guard/ra_daemons.h"

#include <string.h>

#define GROUP "hactl-backlog"
#define SEARCH_EVERY 8U /* samples without a fencer */

typedef struct {
    IoCpg *cpg;
    char *stat_path; /* nullable: the fencer's, in /proc */
    RaPace pace;
    guint missing; /* samples without a fencer */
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
    g_autoptr(GHashTable) fencers = ra_daemons_read(RA_DAEMONS_FENCERS);
    guint32 pid = GPOINTER_TO_UINT(g_hash_table_lookup(fencers, GUINT_TO_POINTER(io_cpg_self_id(watch->cpg))));

    g_free(watch->stat_path);
    watch->stat_path = pid ? g_strdup_printf("/proc/%u/stat", pid) : NULL;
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
    g_autoptr(GError) error = NULL;

    if (!ra_pace_hold(ST_RUN, g_get_monotonic_time(), &error))
        g_printerr("%s\n", error->message);
}

void ra_backlog_watch(void)
{
    static Watch watch;

    watch.cpg = io_cpg_new(GROUP, &(IoCpgHandler){NULL, NULL, on_report}, NULL);
    g_timeout_add(RA_PACE_SAMPLE_MS, on_sample, &watch);
}
