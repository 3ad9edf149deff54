/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_peers - the other hosts of the cluster, and which of them are members now. */
#pragma once

#include "resource-agents/common/ra_env.h"
#include "resource-agents/common/ra_guard_rule.h"

/**
 * ra_peers_read - ask corosync, or take env->peers where it is set.
 * Returns: (transfer full) RaGuardPeer*, possibly none, silent as yet; NULL and @error when corosync does not answer.
 */
GPtrArray *ra_peers_read(const RaEnv *env, GError **error);

/** ra_peers_refresh - read again which of @peers are members or fenced. If corosync does not answer, they stay as they are. */
void ra_peers_refresh(const RaEnv *env, GPtrArray *peers);

/** ra_peers_await_fenced - is @node lost, and off for certain? Waits a little for the record of its fencing, and up to half
 * of the action's time for its watchdog. */
gboolean ra_peers_await_fenced(const RaEnv *env, const char *node);

/** ra_peers_read_lost - those that are lost; none when nobody can say. Returns: (transfer full) RaGuardPeer*, silent as
 * yet; whether they are fenced is not looked at. */
GPtrArray *ra_peers_read_lost(const RaEnv *env);

/** ra_peers_lost - how many hosts of the cluster are lost; 0 when nobody can say. Cheap: it reads no configuration. */
guint ra_peers_lost(const RaEnv *env);

/** ra_peers_quorate - has this host quorum? */
gboolean ra_peers_quorate(void);

/** ra_peers_find - @peers: nullable. Returns: borrowed; NULL if @node is not among them. */
const RaGuardPeer *ra_peers_find(const GPtrArray *peers, const char *node);
