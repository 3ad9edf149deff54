/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_transfer.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_types.h"

/* ---- out of the line ---- */

typedef enum { NARROW, WIDE, TEXT, FLAG } Kind;

static const struct {
    const char *key;
    Kind kind;
    gsize offset;
} fields[] = {
    {"to", TEXT, G_STRUCT_OFFSET(HaTransfer, to)},
    {"pause_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, pause_ms)},
    {"took_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, took_ms)},
    {"setup_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, setup_ms)},
    {"passes", NARROW, G_STRUCT_OFFSET(HaTransfer, passes)},
    {"sent", WIDE, G_STRUCT_OFFSET(HaTransfer, sent_bytes)},
    {"memory", WIDE, G_STRUCT_OFFSET(HaTransfer, memory_bytes)},
    {"used", WIDE, G_STRUCT_OFFSET(HaTransfer, used_bytes)},
    {"rate_bps", WIDE, G_STRUCT_OFFSET(HaTransfer, bandwidth_bytes_per_s)},
    {"forecast_low_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, forecast_low_ms)},
    {"forecast_high_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, forecast_high_ms)},
    {"seen", FLAG, G_STRUCT_OFFSET(HaTransfer, seen)},
    {"path", TEXT, G_STRUCT_OFFSET(HaTransfer, path)},
    {"transport", TEXT, G_STRUCT_OFFSET(HaTransfer, transport)},
    {"amiss", TEXT, G_STRUCT_OFFSET(HaTransfer, amiss)},
    {"old_images", TEXT, G_STRUCT_OFFSET(HaTransfer, old_images)},
};

static guint index_of(const char *key)
{
    guint i = 0;

    while (i < G_N_ELEMENTS(fields) && strcmp(fields[i].key, key) != 0)
        i++;
    return i;
}

gboolean io_transfer_takes(const char *key)
{
    return index_of(key) < G_N_ELEMENTS(fields);
}

static void set_text(char **member, const char *value)
{
    g_autofree char *text = g_strcompress(value);

    g_free(*member);
    *member = g_utf8_make_valid(text, -1);
}

gboolean io_transfer_set(HaTransfer **transfer, const char *key, const char *value)
{
    guint i = index_of(key);
    guint64 number = 0;

    g_assert(i < G_N_ELEMENTS(fields));
    gboolean narrow = fields[i].kind == NARROW;
    if (fields[i].kind != TEXT &&
        !g_ascii_string_to_unsigned(value, 10, 0, narrow ? G_MAXUINT32 : G_MAXUINT64, &number, NULL))
        return FALSE;
    if (*transfer == NULL)
        *transfer = ha_transfer_new(NULL, NULL);
    gpointer member = G_STRUCT_MEMBER_P(*transfer, fields[i].offset);
    switch (fields[i].kind) {
    case NARROW:
        *(guint32 *)member = (guint32)number;
        break;
    case WIDE:
        *(guint64 *)member = number;
        break;
    case FLAG:
        *(gboolean *)member = number != 0;
        break;
    case TEXT:
        set_text(member, value);
        break;
    }
    return !(*transfer)->to || ha_node_name_check((*transfer)->to);
}

/* ---- kept for a while ---- */

typedef struct {
    char *vm; /* first: sorted by it */
    HaTransfer *transfer;
    gint64 drop_us; /* monotonic */
} Kept;

struct IoTransfers {
    GPtrArray *kept; /* Kept*, ascending vm */
};

static void kept_free(gpointer data)
{
    Kept *kept = data;

    g_free(kept->vm);
    ha_transfer_free(kept->transfer);
    g_free(kept);
}

IoTransfers *io_transfers_new(void)
{
    IoTransfers *transfers = g_new0(IoTransfers, 1);

    transfers->kept = g_ptr_array_new_with_free_func(kept_free);
    return transfers;
}

void io_transfers_free(IoTransfers *transfers)
{
    g_ptr_array_unref(transfers->kept);
    g_free(transfers);
}

void io_transfers_drop(IoTransfers *transfers, const char *vm)
{
    guint index;

    if (ha_sorted_index(transfers->kept, vm, &index))
        g_ptr_array_remove_index(transfers->kept, index);
}

/* Where there are too many the one that would go first goes. */
static void make_room(IoTransfers *transfers)
{
    guint oldest = 0;

    for (guint i = 1; i < transfers->kept->len; i++)
        if (((Kept *)transfers->kept->pdata[i])->drop_us < ((Kept *)transfers->kept->pdata[oldest])->drop_us)
            oldest = i;
    if (transfers->kept->len >= IO_TRANSFERS_MAX)
        g_ptr_array_remove_index(transfers->kept, oldest);
}

void io_transfers_keep(IoTransfers *transfers, const char *vm, HaTransfer *transfer)
{
    Kept *kept = g_new0(Kept, 1);

    io_transfers_drop(transfers, vm);
    make_room(transfers);
    kept->vm = g_strdup(vm);
    kept->transfer = transfer;
    kept->drop_us = g_get_monotonic_time() + IO_TRANSFER_KEEP_MS * (gint64)1000;
    g_free(transfer->vm);
    transfer->vm = g_strdup(vm);
    ha_sorted_put(transfers->kept, kept);
}

void io_transfers_fill(IoTransfers *transfers, GPtrArray *to)
{
    gint64 now_us = g_get_monotonic_time();

    for (guint i = transfers->kept->len; i-- > 0;) {
        const Kept *kept = transfers->kept->pdata[i];

        if (kept->drop_us <= now_us)
            g_ptr_array_remove_index(transfers->kept, i);
        else
            g_ptr_array_add(to, ha_transfer_copy(kept->transfer));
    }
}
