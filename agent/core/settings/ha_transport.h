/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_transport - the transports by which a live migration sends a guest's memory. For when to use each, see
 * docs/migration-tuning.md, "Transports".
 */
#ifndef HA_TRANSPORT_H
#define HA_TRANSPORT_H

#include <glib.h>

typedef enum {
    HA_TRANSPORT_AUTO,     /* by the link, the guest and the hosts' versions */
    HA_TRANSPORT_PLAIN,    /* one TCP stream */
    HA_TRANSPORT_XBZRLE,   /* the same; of a page that is sent again, what has changed */
    HA_TRANSPORT_PARALLEL, /* several TCP streams: for links that one can't fill */
    HA_TRANSPORT_ZSTD,     /* the same, compressed */
    HA_TRANSPORT_RDMA,
    HA_TRANSPORTS
} HaTransport;

/** ha_transport_word - "parallel"; static. */
const char *ha_transport_word(HaTransport transport);

/** ha_transport_parse - Returns: FALSE, @ret_transport untouched, when @word names none. */
gboolean ha_transport_parse(const char *word, HaTransport *ret_transport);

#endif
