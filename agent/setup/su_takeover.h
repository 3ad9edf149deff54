/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_takeover - decide what happens to a host's existing cluster when the host gets a new configuration. Pure.
 *
 * The one-host cluster that a package has set up is replaced without asking. A cluster with resources is never
 * replaced.
 */
#ifndef SU_TAKEOVER_H
#define SU_TAKEOVER_H

#include "agent/setup/su_members.h"

/** What Pacemaker's configuration on this host's disk says. */
typedef struct {
    guint resources; /* primitives */
    char *first;     /* nullable: the first one's name */
    char *cluster;   /* nullable: the cluster's name, as Pacemaker noted it */
} SuCib;

/** su_cib_read - @xml: nullable, cib.xml. What can't be read counts as empty. Returns: release with su_cib_clear. */
SuCib su_cib_read(const char *xml);
void su_cib_clear(SuCib *cib);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(SuCib, su_cib_clear)

typedef enum {
    SU_TAKEOVER_NONE,    /* what is there belongs to the wanted cluster: start what does not run */
    SU_TAKEOVER_REPLACE, /* another cluster, and empty: stop it, put its configuration aside, start anew */
    SU_TAKEOVER_REFUSE,  /* another cluster, with resources */
} SuTakeover;

/**
 * su_takeover_judge - @wanted: the cluster to be.
 * @written: nullable, what corosync.conf on this host says; NULL: there is none.
 * @runs: nullable, what corosync runs; NULL: it does not run.
 */
SuTakeover su_takeover_judge(
    const SuMembers *wanted, const SuMembers *written, const SuMembers *runs, const SuCib *cib);

#endif
