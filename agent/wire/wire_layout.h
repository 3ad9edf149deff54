/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_layout - the protobuf form of a corosync.conf that every host is to install (agent/setup/su_layout.h). */
#ifndef WIRE_LAYOUT_H
#define WIRE_LAYOUT_H

#include <glib.h>

#include "proto/hactl.pb-c.h"

typedef struct {
    char *conf;   /* 1..HA_DEFINITION_BYTES_MAX bytes of UTF-8 */
    char *leaves; /* nullable: the host that is no longer in it, and is to stop its part of the cluster */
} WireLayout;

void wire_layout_free(WireLayout *layout);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(WireLayout, wire_layout_free)

/** wire_layout_put - @ret_message: borrows from @layout. */
void wire_layout_put(const WireLayout *layout, Hactl__Layout *ret_message);
/** wire_layout_take - Returns: (transfer full); NULL with WIRE_ERROR. */
WireLayout *wire_layout_take(const Hactl__Layout *message, GError **error);

#endif
