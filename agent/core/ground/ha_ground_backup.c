/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Scheduled backups that have not been made, and the timer that is to make them. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/model/ha_option.h"
#include "agent/core/storage/ha_backup_due.h"

static gboolean is_scheduled(const HaConfig *config)
{
    for (guint i = 0; i < config->groups->len; i++)
        if (((const HaGroup *)config->groups->pdata[i])->backup_every_h)
            return TRUE;
    return FALSE;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (fact->cause == HA_BACKUP_TIMER_OFF) {
        if (is_scheduled(view->config) && !report->leaving_s)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node,
                ha_remedy(
                    "run `systemctl unmask " HA_BACKUP_TIMER "; systemctl start " HA_BACKUP_TIMER "` on that host"),
                HA_BACKUP_TIMER " is not active, so the host makes no scheduled backups");
        return;
    }
    g_autofree char *directory = ha_option_backup_dir(view->config);
    g_autofree char *age = fact->value ? g_strdup_printf("the last backup is %" G_GINT64_FORMAT " hours old",
                                             (view->now_s - fact->value) / 3600)
                                       : g_strdup("no backup of the VM is known");
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, fact->subject,
        directory ? ha_remedy("run `hactl vm backup {}`")
                  : ha_remedy("name a directory that all hosts reach with `hactl config set backup-dir DIRECTORY`"),
        "%s%s%s", age, fact->text ? ", and the last attempt failed: " : "", fact->text ? fact->text : "");
}

const HaGround ha_ground_backup = {.id = HA_BACKUP_OVERDUE, .judge_fact = judge_fact};
