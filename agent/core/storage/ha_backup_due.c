/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_backup_due.h"

#include "agent/core/model/ha_fact.h"
#include "agent/core/storage/ha_firmware.h"
#include "agent/core/util/ha_sorted.h"

#define HOUR_S 3600
#define GRACE_MIN_S (2 * HOUR_S)
#define FACTS_MAX 200U /* a report has room for 1024 in all */
#define FAILURE_CHARS 200

static void standing_free(gpointer data)
{
    HaBackupStanding *standing = data;
    g_free(standing->uuid);
    g_free(standing->failure);
    g_free(standing);
}

HaBackupStanding *ha_backup_standing(GPtrArray *standings, const char *uuid)
{
    HaBackupStanding *standing = ha_sorted_find(standings, uuid);

    if (standing)
        return standing;
    standing = g_new0(HaBackupStanding, 1);
    standing->uuid = g_strdup(uuid);
    ha_sorted_put(standings, standing);
    return standing;
}

GPtrArray *ha_backup_standings_parse(const char *text)
{
    GPtrArray *standings = g_ptr_array_new_with_free_func(standing_free);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 4);
        if (g_strv_length(words) < 4 || !ha_firmware_uuid_check(words[0]) || ha_sorted_find(standings, words[0]))
            continue;
        HaBackupStanding *standing = ha_backup_standing(standings, words[0]);
        standing->good_s = g_ascii_strtoll(words[1], NULL, 10);
        standing->failed_s = g_ascii_strtoll(words[2], NULL, 10);
        standing->failure = *words[3] ? g_utf8_make_valid(words[3], -1) : NULL;
    }
    return standings;
}

char *ha_backup_standings_format(const GPtrArray *standings)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; i < standings->len; i++) {
        const HaBackupStanding *one = standings->pdata[i];
        g_autofree char *failure = g_strdelimit(g_strndup(one->failure ? one->failure : "", FAILURE_CHARS), "\n", ' ');
        if (one->good_s || one->failed_s)
            g_string_append_printf(text, "%s %" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %s\n", one->uuid, one->good_s,
                one->failed_s, failure);
    }
    return g_string_free(text, FALSE);
}

void ha_backup_standings_learn(GPtrArray *standings, const HaBackups *catalog)
{
    for (guint i = 0; i < standings->len; i++)
        ((HaBackupStanding *)standings->pdata[i])->good_s = 0;
    for (guint i = 0; i < catalog->backups->len; i++) {
        const HaBackup *backup = catalog->backups->pdata[i];
        HaBackupStanding *standing = backup->uuid ? ha_backup_standing(standings, backup->uuid) : NULL;
        if (!standing)
            continue;
        standing->good_s = MAX(standing->good_s, backup->time_s);
        if (standing->good_s >= standing->failed_s) {
            standing->failed_s = 0;
            g_clear_pointer(&standing->failure, g_free);
        }
    }
}

/* A time that a wrong clock has put into the future must not postpone anything. */
static gint64 age_s(gint64 time_s, gint64 now_s)
{
    return time_s && time_s < now_s + HOUR_S ? now_s - time_s : G_MAXINT64;
}

/* In a window it is due earlier. Otherwise each backup would begin later than the last, until one misses the window. */
gboolean ha_backup_is_due(const HaBackupStanding *standing, guint32 every_h, gboolean in_window, gint64 now_s)
{
    gint64 every_s = (gint64)every_h * HOUR_S;

    return every_h && age_s(standing->failed_s, now_s) >= HA_BACKUP_RETRY_S &&
           age_s(standing->good_s, now_s) >= (in_window ? every_s - MIN(every_s / 2, 12 * HOUR_S) : every_s);
}

void ha_backup_facts(
    const HaView *view, const char *self, gboolean leads, const GPtrArray *standings, gint64 now_s, GPtrArray *facts)
{
    static const HaBackupStanding never = {0};
    guint n = 0;

    for (guint i = 0; view->config && i < view->config->vms->len && n < FACTS_MAX; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaGroup *group = ha_config_group_of(view->config, vm);
        const HaNeeds *needs =
            group && group->backup_every_h && vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (!needs)
            continue;
        const char *node = ha_view_where(view, vm->name).node;
        const HaBackupStanding *found = ha_sorted_find(standings, needs->uuid), *standing = found ? found : &never;
        gint64 every_s = (gint64)group->backup_every_h * HOUR_S;
        if (!(node ? g_str_equal(node, self) : leads) ||
            age_s(standing->good_s, now_s) <= every_s + MAX(every_s / 4, GRACE_MIN_S))
            continue;
        g_ptr_array_add(facts, ha_fact_new(HA_BACKUP_OVERDUE, vm->name, standing->failure, standing->good_s));
        n++;
    }
}
