/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_layout - edit the corosync.conf of a running cluster: add, remove or replace a host, or change an address or the
 * token timeout. Pure.
 *
 * Everything else is preserved, including comments. Settings that depend on the number of hosts are adjusted: two_node,
 * the expected votes, and the votes of a quorum device. A quorum disk or server is removed if it would no longer decide
 * anything. config_version is raised each time, so that corosync refuses a host that returns with an older file.
 */
#ifndef SU_LAYOUT_H
#define SU_LAYOUT_H

#include "agent/setup/su_cluster.h"

/** su_layout_add - @id: its nodeid; 0: a new one. Returns: (transfer full) text; NULL with SU_ERROR_CONTENT. */
char *su_layout_add(const char *conf, const SuNode *node, guint32 id, GError **error);

/** su_layout_remove - a cluster of one host is none: refused. Returns: as above. */
char *su_layout_remove(const char *conf, const char *node, GError **error);

/**
 * su_layout_replace - put @node in the place of the host @name, which may have the same name or addresses. The number
 * of votes does not change.
 * @ret_between: (transfer full) text without that host, which has to be in force first, because corosync takes no new
 * address for a node ID that is in its list; NULL if one step is enough. Returns: as above.
 */
char *su_layout_replace(const char *conf, const char *name, const SuNode *node, char **ret_between, GError **error);

/** su_layout_keeps_id - does @node inherit the node ID of @name? It does if it has the same name, and where there is a
 * quorum disk: a running hactl-qdiskd watches only the IDs that it has started with. */
gboolean su_layout_keeps_id(const char *conf, const char *name, const SuNode *node);

/** su_layout_set_token - set the token timeout, the same for any number of hosts, and let corosync derive consensus
 * from it. Returns: as above; the same text if there is nothing to change. */
char *su_layout_set_token(const char *conf, guint token_ms, GError **error);

typedef struct {
    guint present, needed, expected; /* quorate if present >= needed */
} SuVotes;

/**
 * su_layout_votes - the votes of a quorate partition once @wanted has replaced @conf or, if it would lack quorum on the
 * way there, at that moment.
 * @present: NULL-terminated: its hosts. @device_votes: the quorum device votes for it now.
 */
SuVotes su_layout_votes(const char *conf, const char *wanted, const char *const *present, gboolean device_votes);

/** su_layout_token - totem.token in milliseconds; 0: not set. */
guint su_layout_token(const char *conf);

/** su_layout_links - the cluster's link numbers, a bit for each. */
guint su_layout_links(const char *conf);

/** su_layout_id - the node ID of the host @name; 0: it is not listed. */
guint32 su_layout_id(const char *conf, const char *name);

/** su_layout_remove_device - without its quorum device; two hosts get two_node back. Returns: as above. */
char *su_layout_remove_device(const char *conf, GError **error);

/** su_layout_next_version - only config_version is raised. Returns: as above. */
char *su_layout_next_version(const char *conf, GError **error);

/** su_layout_server - the address of its quorum server. Returns: (transfer full); NULL: it has none. */
char *su_layout_server(const char *conf);

/** su_layout_version - config_version; 0: the file has none, and a host that comes back with it is not refused. */
guint64 su_layout_version(const char *conf);

/** su_layout_digest - the same on hosts whose files agree in what has to agree: hosts, addresses, votes and version.
 * Returns: (transfer full) a short text. */
char *su_layout_digest(const char *conf);

/** su_layout_device - the model of its quorum device. Returns: (transfer full); NULL: it has none. */
char *su_layout_device(const char *conf);

#endif
