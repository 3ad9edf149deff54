/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_link - the network card through which this host reaches another. Nothing is sent. */
#pragma once

#include <glib.h>

/** mig_link_to - @host: an address or a name. Returns: (transfer full) "eth1"; NULL: it can't be told. */
char *mig_link_to(const char *host);

/** mig_link_own - the address of ours that @host sees. Returns: (transfer full); NULL: it can't be told. */
char *mig_link_own(const char *host);

#define MIG_LINK_NET_DIR "/sys/class/net"

/**
 * mig_link_mbps - the speed that one connection through @card can reach; the network behind it may be slower. For a
 * bridge, VLAN or bond that is the speed of the slowest physical card in use under it. Their own figures are of no use:
 * a bridge reports its fastest port, taps included, and a bond the sum of its members.
 * @net: MIG_LINK_NET_DIR.
 *
 * Returns: 0: not known.
 */
guint mig_link_mbps(const char *net, const char *card);

/** mig_link_has_rdma - has this host a card that sends memory by itself? */
gboolean mig_link_has_rdma(void);
