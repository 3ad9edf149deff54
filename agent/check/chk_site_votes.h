/* SPDX-License-Identifier: GPL-2.0-or-later */
/* chk_site_votes - would the other hosts keep quorum if a site failed? Counts as votequorum does. Pure. */
#ifndef CHK_SITE_VOTES_H
#define CHK_SITE_VOTES_H

#include "agent/check/chk_facts.h"

typedef enum {
    CHK_VOTES_UNKNOWN, /* corosync could not be asked */
    CHK_VOTES_ENOUGH,
    CHK_VOTES_HOSTS_DOWN,    /* they would, if all hosts outside the site were online */
    CHK_VOTES_DEVICE_SILENT, /* they would, if the quorum device voted */
    CHK_VOTES_DEVICE_INSIDE, /* they would, but the quorum server runs on a host of the site */
    CHK_VOTES_HALF,          /* they have exactly half of the votes, and nothing breaks the tie */
    CHK_VOTES_MINORITY,
} ChkVotesVerdict;

typedef struct {
    ChkVotesVerdict verdict;
    guint left, needed, total;
    gboolean by_device; /* ENOUGH only with the quorum device's vote */
    const char *server; /* nullable, borrowed: the quorum server's address; NULL also for a quorum disk */
} ChkSiteVotes;

/** chk_site_votes - @facts: with a config. */
ChkSiteVotes chk_site_votes(const ChkFacts *facts, const char *site);

#endif
