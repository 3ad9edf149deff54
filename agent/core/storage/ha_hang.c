/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_hang.h"

#include "agent/core/model/ha_flow.h"

const HaNeeds *ha_hang_needs(const HaView *view, const HaConfigVm *vm)
{
    const HaReportVm *report = ha_view_where(view, vm->name).report;
    const HaNeeds *running = report && report->definition ? ha_view_needs(view, report->definition) : NULL;
    if (running)
        return running;
    return vm->definition ? ha_view_needs(view, vm->definition) : NULL;
}

const HaReportStorage *ha_hang_pool(const HaView *view, const char *vm, const char *node)
{
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_HANG, vm) : NULL;
    const HaReportStorage *pool = fact && fact->text ? ha_report_find_storage(report, fact->text) : NULL;
    return pool && !pool->ok ? pool : NULL;
}

gboolean ha_hang_probe_hangs(const HaReportStorage *pool)
{
    return !pool->ok && pool->hangs;
}

const HaReportStorage *ha_hang_saturated(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    const HaNeeds *needs = report ? ha_hang_needs(view, vm) : NULL;
    for (guint i = 0; needs && i < needs->storage->len; i++) {
        const HaReportStorage *pool = ha_report_find_storage(report, needs->storage->pdata[i]);
        if (pool && !ha_needs_is_hosts(pool->key) && ha_hang_probe_hangs(pool) && pool->good_age_ms &&
            pool->good_age_ms <= HA_FLOW_WINDOW_MS)
            return pool;
    }
    return NULL;
}

gboolean ha_hang_outlives_qemu(const char *key)
{
    return g_str_has_prefix(key, "file:") || g_str_has_prefix(key, "block:");
}

gint64 ha_hang_delay_ms(const HaConfig *config, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    return (gint64)(group ? group->storage_loss_delay_s : HA_STORAGE_DELAY_DEFAULT_S) * 1000;
}

char *ha_hang_mark_format(const HaHangMark *mark)
{
    return g_strdup_printf(
        "%" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %d\n", mark->written_ms, mark->due_ms, mark->outlives_qemu ? 1 : 0);
}

gboolean ha_hang_mark_parse(const char *text, gint64 now_ms, HaHangMark *ret_mark)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    if (g_strv_length(words) < 3)
        return FALSE;
    HaHangMark mark = {g_ascii_strtoll(words[0], NULL, 10), g_ascii_strtoll(words[1], NULL, 10), words[2][0] == '1'};
    if (mark.written_ms < now_ms - HA_HANG_MARK_VALID_MS)
        return FALSE;
    *ret_mark = mark;
    return TRUE;
}
