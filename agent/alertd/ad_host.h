/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ad_host - map a host name or address from a monitoring system to a cluster node. Uses this host's name resolver. */
#ifndef AD_HOST_H
#define AD_HOST_H

#include <glib.h>

typedef struct {
    char *name;
    char *bmc; /* nullable: its BMC's address */
} AdNode;

/** ad_nodes_new - an empty list of AdNode. */
GPtrArray *ad_nodes_new(void);
/** ad_nodes_add - @bmc: nullable. */
void ad_nodes_add(GPtrArray *nodes, const char *name, const char *bmc);

/**
 * ad_host_find - by its name, with or without a domain, by its address, or by its BMC's.
 * @host: "node3", "node3.example.com", "10.0.0.3".
 * @nodes: AdNode*.
 * Returns: borrowed from @nodes; NULL when it is none of them.
 */
const char *ad_host_find(const char *host, const GPtrArray *nodes);

#endif
