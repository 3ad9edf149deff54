/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_rbd_addresses - this host's IP addresses, by which the others recognize its RBD locks after it has been fenced. */
#ifndef IO_RBD_ADDRESSES_H
#define IO_RBD_ADDRESSES_H

#include <glib.h>

/** io_rbd_addresses_look - a look of io_facts: adds HA_RBD_ADDRESS_FACT, if Ceph's tool rbd is installed. */
void io_rbd_addresses_look(GPtrArray *facts);

#endif
