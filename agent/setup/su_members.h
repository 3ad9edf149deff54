/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_members - a cluster's node list, as written in corosync.conf and as loaded by a running corosync. Pure.
 *
 * The two differ if corosync kept running when its file was replaced. Debian's package starts corosync with a one-host
 * cluster, and a host that keeps running that cluster is quorate by itself.
 */
#ifndef SU_MEMBERS_H
#define SU_MEMBERS_H

#include <glib.h>

typedef struct {
    char *name;      /* as the node list has it; the first address where it has none */
    char *addresses; /* "10.0.0.1,10.1.0.1": one a link */
} SuMember;

typedef struct {
    char *cluster;    /* nullable: cluster_name */
    GPtrArray *nodes; /* SuMember*, ascending name */
    guint votes;      /* a running corosync's expected votes; 0: not known */
} SuMembers;

void su_members_free(SuMembers *members);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuMembers, su_members_free)

/** su_members_of_conf - @conf: corosync.conf's text. Returns: (transfer full). */
SuMembers *su_members_of_conf(const char *conf);

/**
 * su_members_of_tools - what runs.
 * @cmap: what `corosync-cmapctl` prints.
 * @quorum: nullable; what `corosync-quorumtool -s` prints.
 * Returns: (transfer full).
 */
SuMembers *su_members_of_tools(const char *cmap, const char *quorum);

/** su_members_find - Returns: borrowed, NULL when there is none of that name. */
const SuMember *su_members_find(const SuMembers *members, const char *name);

/** su_members_alone - is it a cluster that no other host can join: every address is loopback's, or there is none? */
gboolean su_members_alone(const SuMembers *members);

/**
 * su_members_differ - compare the cluster's name, its nodes with their addresses, and the votes.
 * Returns: (transfer full) what runs otherwise than it is written, as one clause; NULL when nothing does.
 */
char *su_members_differ(const SuMembers *written, const SuMembers *runs);

/** su_members_text - "'prod' with node1, node2". Returns: (transfer full). */
char *su_members_text(const SuMembers *members);

#endif
