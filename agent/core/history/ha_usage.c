/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/history/ha_usage.h"

#include "agent/core/util/ha_sorted.h"

#define WORDS (HA_USAGE_FIGURES + 2) /* of a line */

typedef struct {
    guint32 step; /* time / HA_USAGE_STEP_S; 0: unused */
    guint32 n;
    float mean[HA_USAGE_FIGURES];
} Slot;

typedef struct {
    char *node; /* first: sorted by it */
    Slot slots[HA_USAGE_STEPS];
} Host;

struct HaUsage {
    GPtrArray *hosts;
};

static void host_free(gpointer data)
{
    g_free(((Host *)data)->node);
    g_free(data);
}

static void add(HaUsage *usage, const char *node, gint64 time_s, const double *figures)
{
    Host *host = ha_sorted_find(usage->hosts, node);
    if (time_s < HA_USAGE_STEP_S || time_s / HA_USAGE_STEP_S > G_MAXUINT32 ||
        (!host && usage->hosts->len >= HA_USAGE_HOSTS_MAX))
        return;
    if (!host) {
        host = g_new0(Host, 1);
        host->node = g_strdup(node);
        ha_sorted_put(usage->hosts, host);
    }
    guint32 step = (guint32)(time_s / HA_USAGE_STEP_S);
    Slot *slot = &host->slots[step % HA_USAGE_STEPS];
    if (slot->step != step)
        *slot = (Slot){.step = step};
    slot->n++;
    for (guint i = 0; i < HA_USAGE_FIGURES; i++)
        slot->mean[i] += (float)((figures[i] - (double)slot->mean[i]) / slot->n);
}

static void read_line(HaUsage *usage, const char *line)
{
    g_auto(GStrv) words = g_strsplit(line, " ", WORDS);
    guint64 numbers[WORDS - 1];
    double figures[HA_USAGE_FIGURES];
    if (g_strv_length(words) != WORDS || !ha_name_check(words[WORDS - 1]))
        return;
    for (guint i = 0; i < WORDS - 1; i++)
        if (!g_ascii_string_to_unsigned(words[i], 10, 0, i ? G_MAXINT32 : G_MAXINT64, &numbers[i], NULL))
            return;
    for (guint i = 0; i < HA_USAGE_FIGURES; i++)
        figures[i] = (double)numbers[i + 1];
    add(usage, words[WORDS - 1], (gint64)numbers[0], figures);
}

HaUsage *ha_usage_new(const char *text)
{
    HaUsage *usage = g_new0(HaUsage, 1);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);
    usage->hosts = g_ptr_array_new_with_free_func(host_free);
    for (char **line = lines; *line; line++)
        read_line(usage, *line);
    return usage;
}

void ha_usage_free(HaUsage *usage)
{
    if (!usage)
        return;
    g_ptr_array_unref(usage->hosts);
    g_free(usage);
}

void ha_usage_put(HaUsage *usage, const HaReport *report, gint64 now_s)
{
    double figures[HA_USAGE_FIGURES] = {[HA_USAGE_CPU] = report->cpu_permille};
    if (report->libvirt != HA_LIBVIRT_OK || !report->mem_total_bytes)
        return;
    figures[HA_USAGE_MEMORY] = 1000 * MAX(1 - (double)report->mem_available_bytes / (double)report->mem_total_bytes, 0);
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        figures[HA_USAGE_DISK] += (double)vm->disk_bytes_per_s / 1024;
        figures[HA_USAGE_NET_IN] += (double)vm->net_in_bytes_per_s / 1024;
        figures[HA_USAGE_NET_OUT] += (double)vm->net_out_bytes_per_s / 1024;
    }
    add(usage, report->node, now_s, figures);
}

GArray *ha_usage_get(const HaUsage *usage, const char *node, gint64 now_s)
{
    const Host *host = ha_sorted_find(usage->hosts, node);
    GArray *samples = g_array_new(FALSE, FALSE, sizeof(HaUsageSample));
    gint64 last = now_s / HA_USAGE_STEP_S;
    for (gint64 step = MAX(last - HA_USAGE_STEPS + 1, 1); host && step <= last; step++) {
        const Slot *slot = &host->slots[step % HA_USAGE_STEPS];
        HaUsageSample sample = {.time_s = step * HA_USAGE_STEP_S};
        for (guint i = 0; i < HA_USAGE_FIGURES; i++)
            sample.of[i] = (guint32)MIN((double)slot->mean[i] + 0.5, G_MAXINT32);
        if (slot->step == step)
            g_array_append_val(samples, sample);
    }
    return samples;
}

void ha_usage_trim(HaUsage *usage, gint64 now_s)
{
    for (guint i = usage->hosts->len; i-- > 0;) {
        g_autoptr(GArray) samples = ha_usage_get(usage, ((const Host *)usage->hosts->pdata[i])->node, now_s);
        if (!samples->len)
            g_ptr_array_remove_index(usage->hosts, i);
    }
}

char *ha_usage_format(const HaUsage *usage, gint64 now_s)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < usage->hosts->len; i++) {
        const char *node = ((const Host *)usage->hosts->pdata[i])->node;
        g_autoptr(GArray) samples = ha_usage_get(usage, node, now_s);
        for (guint k = 0; k < samples->len; k++) {
            const HaUsageSample *sample = &g_array_index(samples, HaUsageSample, k);
            g_string_append_printf(text, "%" G_GINT64_FORMAT, sample->time_s);
            for (guint figure = 0; figure < HA_USAGE_FIGURES; figure++)
                g_string_append_printf(text, " %u", sample->of[figure]);
            g_string_append_printf(text, " %s\n", node);
        }
    }
    return g_string_free(text, FALSE);
}
