/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_rdma - check whether this host has an RDMA adapter. */
#ifndef IO_RDMA_H
#define IO_RDMA_H

#include <glib.h>

/** io_rdma_look - the fact of ha_ground_transport.h (IoFactsLook). */
void io_rdma_look(GPtrArray *facts);

#endif
