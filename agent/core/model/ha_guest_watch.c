/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_guest_watch.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

const HaGroup *ha_guest_watch_group(const HaConfig *config, const char *vm)
{
    const HaConfigVm *known = config ? ha_config_find_vm(config, vm) : NULL;
    const HaGroup *group = known ? ha_config_group_of(config, known) : NULL;
    return group && group->health->len ? group : NULL;
}

gboolean ha_guest_watch_may_ask(const HaConfig *config, const HaReportVm *vm)
{
    const HaConfigVm *known = ha_config_find_vm(config, vm->name);
    return known && (vm->state == HA_VM_RUNNING || vm->state == HA_VM_CRASHED) && !known->pin && !known->off.since_s &&
           !known->parked;
}

gboolean ha_guest_watch_dumps(const HaGroup *group)
{
    return group->health_dump == HA_DUMP_YES && group->on_unhealthy == HA_UNHEALTHY_RESTART;
}

char *ha_guest_watch_wards(const HaConfig *config, const HaReport *report, gint64 now_ms)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "at %" G_GINT64_FORMAT "\n", now_ms);
    for (guint i = 0; i < report->vms->len; i++) {
        const char *vm = ((const HaReportVm *)report->vms->pdata[i])->name;
        const HaGroup *group = ha_guest_watch_group(config, vm);
        if (group && ha_strings_find(group->health, "panic"))
            g_string_append_printf(text, "%s\n", vm);
    }
    return g_string_free(text, FALSE);
}

gboolean ha_guest_watch_is_ward(const char *text, gint64 now_ms, const char *vm)
{
    if (!text || !g_str_has_prefix(text, "at ") || now_ms - g_ascii_strtoll(text + 3, NULL, 10) > HA_WARDS_OLD_MS)
        return FALSE;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    return g_strv_contains((const char *const *)lines + 1, vm);
}
