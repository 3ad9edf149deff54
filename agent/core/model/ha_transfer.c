/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_transfer.h"

#include "agent/core/util/ha_types.h"

static const HaField transfer_fields[] = {
    {HA_AT(HaTransfer, vm), HA_FIELD_LABEL},
    {HA_AT(HaTransfer, to), HA_FIELD_NODE},
    {HA_AT(HaTransfer, pause_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL,
        .doc = "downtime, as measured by QEMU on the target host"},
    {HA_AT(HaTransfer, took_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "duration without Pacemaker's steps"},
    {HA_AT(HaTransfer, setup_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "time before the memory copy began"},
    {HA_AT(HaTransfer, passes), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "passes over the guest's memory"},
    {HA_AT(HaTransfer, sent_bytes), HA_FIELD_BYTES, HA_FIELD_OPTIONAL, .doc = "including pages that were resent"},
    {HA_AT(HaTransfer, memory_bytes), HA_FIELD_BYTES, HA_FIELD_OPTIONAL, .doc = "the guest's memory"},
    {HA_AT(HaTransfer, used_bytes), HA_FIELD_BYTES, HA_FIELD_OPTIONAL, .doc = "memory that was not empty"},
    {HA_AT(HaTransfer, bandwidth_bytes_per_s), HA_FIELD_BYTES, HA_FIELD_OPTIONAL, .doc = "transfer rate"},
    {HA_AT(HaTransfer, forecast_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL,
        .doc = "duration from request to completion, as estimated at the start"},
    {HA_AT(HaTransfer, forecast_low_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "lower bound of forecast_ms"},
    {HA_AT(HaTransfer, forecast_high_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "upper bound of forecast_ms"},
    {HA_AT(HaTransfer, path), HA_FIELD_TEXT, .doc = "the address that the memory was sent to"},
    {HA_AT(HaTransfer, transport), HA_FIELD_TEXT,
        .doc = "plain, xbzrle, parallel, zstd or rdma, followed by post-copy and encrypted if they apply"},
    {HA_AT(HaTransfer, amiss), HA_FIELD_TEXT, .doc = "problems found after the migration"},
    {HA_AT(HaTransfer, old_images), HA_FIELD_TEXT,
        .doc = "after a storage migration: the names of the old images on the source host, separated by commas"},
    {HA_AT(HaTransfer, seen), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL,
        .doc = "the VM was verified to run on the target host under its UUID, and to be gone from the source"},
    {NULL},
};
const HaRecord ha_transfer_record = {transfer_fields, sizeof(HaTransfer), (GDestroyNotify)ha_transfer_free};

HaTransfer *ha_transfer_new(const char *vm, const char *to)
{
    HaTransfer *transfer = g_new0(HaTransfer, 1);
    transfer->vm = g_strdup(vm);
    transfer->to = g_strdup(to);
    return transfer;
}

void ha_transfer_free(HaTransfer *transfer)
{
    ha_record_free(&ha_transfer_record, transfer);
}

HaTransfer *ha_transfer_copy(const HaTransfer *transfer)
{
    return ha_record_copy(&ha_transfer_record, transfer);
}

gint64 ha_transfer_left_ms(guint64 remaining_bytes, guint64 bandwidth_bytes_per_s, guint64 dirty_bytes_per_s)
{
    if (bandwidth_bytes_per_s <= dirty_bytes_per_s)
        return -1;
    return (gint64)((double)remaining_bytes * 1000.0 / (double)(bandwidth_bytes_per_s - dirty_bytes_per_s));
}
