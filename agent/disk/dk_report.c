/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_report.h"

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/disk/dk_state.h"

static gboolean has_ended(const char *run_dir, const DkCopy *copy)
{
    g_autofree char *text = dk_state_read(run_dir, copy->vm);
    g_auto(DkState) state = {0};
    return text && dk_state_parse(text, &state) && dk_state_is_end(state.kind) && g_strcmp0(state.id, copy->id) == 0;
}

static gboolean has_vm(const HaReport *report, const char *vm)
{
    for (guint i = 0; i < report->vms->len; i++)
        if (g_str_equal(((const HaReportVm *)report->vms->pdata[i])->name, vm))
            return TRUE;
    return FALSE;
}

void dk_report_fill(const char *copies_dir, const char *run_dir, HaReport *report)
{
    g_autoptr(GPtrArray) copies = dk_copy_list(copies_dir);
    for (guint i = 0; i < copies->len; i++) {
        const DkCopy *copy = copies->pdata[i];
        if (!g_str_equal(copy->node, report->node) || has_ended(run_dir, copy))
            continue;
        if (copy->off)
            g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_BUSY_OFF, copy->vm, copy->disk, 0));
        else if (has_vm(report, copy->vm))
            g_ptr_array_add(
                report->facts, ha_fact_new(HA_GROUND_BUSY, copy->vm, "one of its disks is being copied", 0));
    }
}
