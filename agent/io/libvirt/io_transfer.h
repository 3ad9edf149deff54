/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_transfer - statistics of the migrations away from this host. They are parsed from the resource agent's last
 * progress line (io_progress.h), and included in the host's reports for some minutes. */
#ifndef IO_TRANSFER_H
#define IO_TRANSFER_H

#include "agent/core/model/ha_transfer.h"

#define IO_TRANSFER_KEEP_MS 600000 /* the leader may tell a move's end late, or be another one by then */
#define IO_TRANSFERS_MAX 128u

/** io_transfer_takes - is @key one of them? */
gboolean io_transfer_takes(const char *key);

/**
 * io_transfer_set - one KEY=VALUE of the line.
 * @transfer: made when it is NULL. @value: texts as they are escaped in the line.
 * Returns: FALSE when the value is none of that kind.
 */
gboolean io_transfer_set(HaTransfer **transfer, const char *key, const char *value);

typedef struct IoTransfers IoTransfers;

IoTransfers *io_transfers_new(void);
void io_transfers_free(IoTransfers *transfers);
/** io_transfers_keep - instead of the VM's earlier one. @transfer: (transfer full). */
void io_transfers_keep(IoTransfers *transfers, const char *vm, HaTransfer *transfer);
/** io_transfers_drop - another migration of the VM begins. */
void io_transfers_drop(IoTransfers *transfers, const char *vm);
/** io_transfers_fill - those of the last minutes. @to: HaTransfer*, appended. */
void io_transfers_fill(IoTransfers *transfers, GPtrArray *to);

#endif
