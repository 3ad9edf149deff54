/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_picture.h"

#include "agent/wire/wire_report.h"

/* What is left out is known to be a figure: a field that is new shows until somebody says that it is one. */
static void drop_figures(Hactl__Report *report)
{
    report->seq = 0;
    report->has_time_s = report->has_newest_note = FALSE;
    report->has_mem_available_bytes = report->has_cpu_permille = report->has_load1_permille = FALSE;
    report->has_psi_cpu_permille = report->has_psi_memory_permille = report->has_psi_io_permille = FALSE;
    report->has_swapped_bytes = FALSE;
    report->n_cards = 0;
    report->n_beats = 0; /* ages; a host that is lost shows in who is a member */
    for (gsize i = 0; i < report->n_storage; i++) {
        Hactl__ReportStorage *storage = report->storage[i];
        storage->has_free_bytes = storage->has_full_in_s = storage->has_good_age_ms = FALSE;
        storage->has_latency_us = storage->has_latency_high_us = storage->has_queued_us = FALSE;
    }
    for (gsize i = 0; i < report->n_vms; i++) {
        Hactl__ReportVm *vm = report->vms[i];
        vm->has_disk_bytes_per_s = vm->has_net_in_bytes_per_s = vm->has_net_out_bytes_per_s = FALSE;
        vm->has_rss_bytes = vm->has_cpu_permille = vm->has_written_bytes_per_s = vm->has_disk_latency_us = FALSE;
    }
}

GBytes *wire_picture_of(const HaReport *report)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Report *message = wire_record_put(arena, &wire_report, report);
    drop_figures(message);
    gsize len = hactl__report__get_packed_size(message);
    guint8 *bytes = g_malloc(len);
    hactl__report__pack(message, bytes);
    return g_bytes_new_take(bytes, len);
}
