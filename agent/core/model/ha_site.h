/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_site - the rack, room or data center that a host stands in: its permanent node attribute `hactl-site`.
 *
 * Site names are lower case, because Pacemaker compares node attributes without regard to case. A host without a site
 * has the site NULL. All such hosts count as one unnamed site, as they do in Pacemaker's colocation constraints, so a
 * cluster without sites is a cluster with one site. All functions are pure.
 */
#ifndef HA_SITE_H
#define HA_SITE_H

#include "agent/core/model/ha_config.h"
#include "agent/core/util/ha_site_name.h"

#define HA_SITE_ATTRIBUTE "hactl-site"

/** ha_site_read - the site that @text names. @text: nullable. Returns: (transfer full) lower case; NULL if empty. */
char *ha_site_read(const char *text);

/** ha_site_of - Returns: borrowed; NULL if @node has no site or is unknown, or if @config is NULL. */
const char *ha_site_of(const HaConfig *config, const char *node);

/** ha_site_same - are the two hosts in the same site? Two hosts without a site are. @config: nullable. */
gboolean ha_site_same(const HaConfig *config, const char *node_a, const char *node_b);

/** ha_sites_used - does any host have a site? @config: nullable. */
gboolean ha_sites_used(const HaConfig *config);

/** ha_sites - the named sites. Returns: (transfer container) char*, ascending, borrowed from @config. */
GPtrArray *ha_sites(const HaConfig *config);

/**
 * ha_site_nodes - the hosts of @site, whatever their state.
 * @site: NULL for the hosts without a site.
 * Returns: (transfer container) char*, ascending, borrowed from @config; empty if there is no such site.
 */
GPtrArray *ha_site_nodes(const HaConfig *config, const char *site);

/** ha_site_text - "site rack-a", or "the unnamed site" for NULL. Returns: (transfer full). */
char *ha_site_text(const char *site);

/** ha_site_too_old - @version: of hactld on @node; nullable. Returns: (transfer full) a refusal; NULL if it will do. */
char *ha_site_too_old(const char *node, const char *version);

#endif
