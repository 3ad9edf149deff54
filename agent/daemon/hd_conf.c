/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl.conf, at the start and whenever it changes: hactld obeys it without a restart. */
#include "agent/daemon/hd_daemon.h"

#include "agent/local/io_conf.h"

struct HdConf {
    char *stamp; /* io_conf_stamp() */
};

static void say_problems(const HdDaemon *daemon)
{
    const GPtrArray *problems = ha_conf_problems(daemon->conf);
    for (guint i = 0; i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_autofree char *where = ha_conf_where(daemon->conf_path, problem);
        g_warning("%s: %s; %s", where, problem->text, problem->fix);
    }
}

/* Returns: FALSE when the file is as it was. */
static gboolean read_anew(HdDaemon *daemon)
{
    g_autofree char *stamp = io_conf_stamp(daemon->conf_path);
    if (g_strcmp0(stamp, daemon->own.conf->stamp) == 0)
        return FALSE;
    g_free(daemon->own.conf->stamp);
    ha_conf_free(daemon->conf);
    daemon->own.conf->stamp = g_steal_pointer(&stamp);
    daemon->conf = io_conf_read(daemon->conf_path);
    daemon->settings = hd_settings_of(daemon->conf);
    say_problems(daemon);
    return TRUE;
}

static void tick(HdDaemon *daemon)
{
    if (!read_anew(daemon))
        return;
    g_message("%s has changed and was reloaded", daemon->conf_path);
    ha_core_set(daemon->core, &daemon->settings.core);
}

/* Its errors, and the settings that should be the same on every host. */
static void fill_report(HdDaemon *daemon, HaReport *report)
{
    g_autofree char *common = ha_conf_common(daemon->conf);
    ha_conf_facts(daemon->conf, daemon->conf_path, report->facts);
    g_ptr_array_add(report->facts, ha_fact_new("hactl-conf-differs", NULL, common, 0));
}

static void start(HdDaemon *daemon)
{
    read_anew(daemon);
}

static void stop(HdDaemon *daemon)
{
    g_free(daemon->own.conf->stamp);
    ha_conf_free(daemon->conf);
}

const HdPart hd_part_conf = {
    .size = sizeof(struct HdConf), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
