/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_transfer.h"

#include "agent/core/model/ha_types.h"

HaTransfer *ha_transfer_new(const char *vm, const char *to)
{
    HaTransfer *transfer = g_new0(HaTransfer, 1);
    transfer->vm = g_strdup(vm);
    transfer->to = g_strdup(to);
    return transfer;
}

void ha_transfer_free(HaTransfer *transfer)
{
    if (!transfer)
        return;
    g_free(transfer->vm);
    g_free(transfer->to);
    g_free(transfer->path);
    g_free(transfer->transport);
    g_free(transfer->amiss);
    g_free(transfer->old_images);
    g_free(transfer);
}

HaTransfer *ha_transfer_copy(const HaTransfer *transfer)
{
    if (!transfer)
        return NULL;
    HaTransfer *copy = g_memdup2(transfer, sizeof *transfer);
    copy->vm = g_strdup(transfer->vm);
    copy->to = g_strdup(transfer->to);
    copy->path = g_strdup(transfer->path);
    copy->transport = g_strdup(transfer->transport);
    copy->amiss = g_strdup(transfer->amiss);
    copy->old_images = g_strdup(transfer->old_images);
    return copy;
}

gint64 ha_transfer_left_ms(guint64 remaining_bytes, guint64 bandwidth_bytes_per_s, guint64 dirty_bytes_per_s)
{
    if (bandwidth_bytes_per_s <= dirty_bytes_per_s)
        return -1;
    return (gint64)((double)remaining_bytes * 1000.0 / (double)(bandwidth_bytes_per_s - dirty_bytes_per_s));
}
