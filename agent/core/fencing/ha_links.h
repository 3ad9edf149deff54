/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_links - which of corosync's redundant links are down, as seen from one host and reported in facts with the id
 * HA_LINKS. Hosts with an older version, or in a cluster with one link, do not report them. Pure.
 *
 *   subject    value
 *   ""         the cluster's links, a bit for each link number
 *   a host     the links to that host that are down, likewise; no fact if there is none
 */
#ifndef HA_LINKS_H
#define HA_LINKS_H

#include <glib.h>

#define HA_LINKS "corosync-link-down"
#define HA_LINKS_MAX 8u
#define HA_LINKS_EVERY_S 5u

/* What the last looks have found about the links to one other host. Begins as all zeros. */
typedef struct {
    guint8 looks[HA_LINKS_MAX]; /* a bit for each look that found the link down; the latest is bit 0 */
    guint8 down;                /* the links that count as down */
} HaLinks;

/**
 * ha_links_look - take one more look into account.
 * @all, @connected: a bit for each link number.
 *
 * A link counts as down once three of the last six looks have found it so, and until six in a row have not: a link that
 * flaps is one lasting problem. Without any connected link the host is off or lost, which is another problem.
 */
void ha_links_look(HaLinks *links, guint all, guint connected);

#endif
