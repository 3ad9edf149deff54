/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_node_guard - may a host be added, removed, replaced or given another address now? Pure. */
#ifndef CLI_NODE_GUARD_H
#define CLI_NODE_GUARD_H

#include "agent/setup/su_layout.h"
#include "proto/hactl.pb-c.h"

#include <glib.h>

/**
 * cli_node_remove_check - @node: of the view. @device: the cluster has a quorum device.
 * Returns: FALSE with CLI_EXIT_REFUSED: what stands in the way, and the command that removes it.
 */
gboolean cli_node_remove_check(const Hactl__View *view, const Hactl__ViewNode *node, gboolean device, GError **error);

/** cli_node_address_check - corosync takes no new address for a host that runs. */
gboolean cli_node_address_check(const Hactl__View *view, const Hactl__ViewNode *node, GError **error);

/** cli_node_replace_check - only a host that is known to be off may be replaced. */
gboolean cli_node_replace_check(const Hactl__View *view, const Hactl__ViewNode *node, GError **error);

/**
 * cli_node_fenced_check - is Pacemaker waiting to fence @node? That includes a host that it has not seen since the
 * whole cluster started, which hactld's view has as offline. @status: the output of `crm_mon --output-as=xml`.
 */
gboolean cli_node_fenced_check(const char *status, const char *node, GError **error);

/** cli_node_votes_check - refuse a change that leaves these @votes without quorum. @absent: "node3, node4". */
gboolean cli_node_votes_check(SuVotes votes, const char *absent, const char *remedy, GError **error);

/** cli_node_only_group - a group whose VMs may run on @node alone. Returns: borrowed name; NULL: none. */
const char *cli_node_only_group(const Hactl__View *view, const char *node);

#endif
