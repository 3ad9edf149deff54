/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl.conf, at the start and whenever it changes: hactld obeys it without a restart. */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/io/io_conf.h"

static void say_problems(const HdConf *conf)
{
    const GPtrArray *problems = ha_conf_problems(conf->read);
    for (guint i = 0; i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_autofree char *where = ha_conf_where(conf->path, problem);
        g_warning("%s: %s; %s", where, problem->text, problem->fix);
    }
}

/* Returns: FALSE when the file is as it was. */
static gboolean read_anew(HdConf *conf)
{
    g_autofree char *stamp = io_conf_stamp(conf->path);
    if (g_strcmp0(stamp, conf->stamp) == 0)
        return FALSE;
    g_free(conf->stamp);
    ha_conf_free(conf->read);
    conf->stamp = g_steal_pointer(&stamp);
    conf->read = io_conf_read(conf->path);
    say_problems(conf);
    return TRUE;
}

HdSettings hd_conf_open(HdConf *conf, const char *path)
{
    *conf = (HdConf){.path = g_strdup(path)};
    read_anew(conf);
    return hd_settings_of(conf->read);
}

void hd_conf_clear(HdConf *conf)
{
    g_free(conf->path);
    g_free(conf->stamp);
    ha_conf_free(conf->read);
}

void hd_conf_look(HdDaemon *daemon)
{
    if (!read_anew(&daemon->conf))
        return;
    HdSettings before = daemon->settings;
    daemon->settings = hd_settings_of(daemon->conf.read);
    g_message("%s has changed and was reloaded", daemon->conf.path);
    ha_core_set(daemon->core, &daemon->settings.core);
    io_host_set_reserve(daemon->host, daemon->settings.reserve_bytes);
    if (memcmp(before.sensors_off, daemon->settings.sensors_off, sizeof before.sensors_off) != 0)
        hd_sensors_renew(daemon);
}

void hd_conf_fill(const HdConf *conf, HaReport *report)
{
    g_autofree char *common = ha_conf_common(conf->read);
    ha_conf_facts(conf->read, conf->path, report->facts);
    g_ptr_array_add(report->facts, ha_fact_new("hactl-conf-differs", NULL, common, 0));
}
