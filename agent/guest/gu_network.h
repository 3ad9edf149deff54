/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gu_network - health check of a guest's TCP or HTTP port. */
#ifndef GU_NETWORK_H
#define GU_NETWORK_H

#include <libvirt/libvirt.h>

#include "agent/core/util/ha_probe.h"

/**
 * gu_network_answers - @probe: TCP or HTTP. Without an address in it those are tried that libvirt's leases, this host's
 * neighbour table and the guest agent know, in this order. Never this host itself, nor a link-local address: the guest
 * may claim what it likes.
 */
gboolean gu_network_answers(virDomainPtr domain, const HaProbe *probe, char **ret_why);

#endif
