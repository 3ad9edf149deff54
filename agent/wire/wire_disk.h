/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_disk - the protobuf form of an order about a disk copy, which hactl sends to a host's hactld (agent/disk). */
#ifndef WIRE_DISK_H
#define WIRE_DISK_H

#include "agent/wire/wire_error.h"
#include "proto/hactl.pb-c.h"

#define WIRE_DISK_WORDS_MAX 32u

typedef struct {
    guint64 request_id; /* 0: nobody waits for an answer */
    char *node;         /* NULL: every host */
    char **words;       /* the act, then what belongs to it; at least one */
    char *by;           /* nullable: who asks; an older hactld does not say */
} WireDiskOrder;

/** wire_disk_order_new - @node: nullable. @words: NULL-terminated; copied. */
WireDiskOrder *wire_disk_order_new(guint64 request_id, const char *node, const char *const *words);
void wire_disk_order_free(WireDiskOrder *order);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(WireDiskOrder, wire_disk_order_free)

/** wire_disk_order_put - @ret_message: points into @order. */
void wire_disk_order_put(const WireDiskOrder *order, Hactl__DiskOrder *ret_message);

/** wire_disk_order_take - Returns: (transfer full); NULL with WIRE_ERROR. */
WireDiskOrder *wire_disk_order_take(const Hactl__DiskOrder *message, GError **error);

#endif
