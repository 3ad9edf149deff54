/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_node_end - the follow-up steps after a change of the cluster's hosts: update what Pacemaker and hactl know of a
 * removed or new host, and tell the admin about the new quorum votes. */
#ifndef CLI_NODE_END_H
#define CLI_NODE_END_H

#include "agent/ops/setup/cli_change.h"
#include "agent/setup/su_layout.h"
#include "proto/hactl.pb-c.h"

#include <glib.h>

/**
 * cli_node_forget - remove @name's fence devices, its place in groups, and all that Pacemaker has of it. What is gone
 * already is passed over. Prints a line a step.
 */
gboolean cli_node_forget(const Hactl__View *view, const char *name, const char *title, GError **error);

/** cli_node_await - wait until hactld lists a new host: groups and fence devices may name only hosts that it knows. */
gboolean cli_node_await(const char *name, const char *title, GError **error);

/**
 * cli_node_introduce - enter a new host in Pacemaker as offline. Otherwise Pacemaker finds it in corosync's list at its
 * next election, and recovers no VM until it has fenced a host that it has never seen.
 * Only for a host that the CIB does not have, which therefore runs none of the cluster's VMs.
 */
gboolean cli_node_introduce(const char *name, guint32 id, const char *title, GError **error);

/** cli_node_announce - before @wanted becomes corosync.conf, record its new host @name as offline, which Pacemaker
 * ignores until it has the host. Then an interruption before cli_node_introduce blocks no recovery. */
gboolean cli_node_announce(const CliChange *change, const char *wanted, const char *name, GError **error);

/** cli_node_succeed - cli_node_forget @old, but hand its site and its place in groups to the host @name, whose node ID
 * is @id. */
gboolean cli_node_succeed(
    const Hactl__View *view, const char *old, const char *name, guint32 id, const char *title, GError **error);

/** cli_node_is_in_groups - does a group's rule name it? */
gboolean cli_node_is_in_groups(const Hactl__View *view, const char *name);

/** cli_node_is_remembered - does Pacemaker still list it? It may when corosync and the configuration no longer do. */
gboolean cli_node_is_remembered(const char *name);

/** cli_node_end_disk - the quorum disk went with the change from @before to @after: Pacemaker's delay, which a disk
 * makes needless, is set again. */
void cli_node_end_disk(const char *before, const char *after);

/** cli_node_say_removal - what cli_node_forget would do, or with a @successor cli_node_succeed. */
void cli_node_say_removal(const Hactl__View *view, const char *name, const char *successor);

/** cli_node_say_off - name the hosts that did not get the new file. @but: nullable; one that does not need it. @host:
 * this one. */
void cli_node_say_off(const Hactl__View *view, const char *but, const char *host);

/** cli_node_say_pending - what @node costs the cluster while it is in the list and not there. */
void cli_node_say_pending(SuVotes votes, const char *node);

/** cli_node_say_votes - what the new number of hosts asks for. @conf: as it is now. */
void cli_node_say_votes(const char *conf);

#endif
