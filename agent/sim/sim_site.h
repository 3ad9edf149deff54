/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_site - sites that lose their power or their link, hosts that lose their power together with their BMC, and which
 * fence devices respond then. Shared storage is in none of the sites, and stays available.
 */
#ifndef SIM_SITE_H
#define SIM_SITE_H

#include "agent/sim/sim_world.h"

/** sim_site_hosts - Returns: the hosts of @site as a bit mask; 0 if there is no such site. */
guint sim_site_hosts(const Sim *sim, const char *site);
/** sim_site_set - put @node into @site. @site: nullable; copied. */
void sim_site_set(Sim *sim, guint node, const char *site);

/** sim_site_cord - take the power from @node and its BMC, or restore it. The host boots when it has power again. */
void sim_site_cord(Sim *sim, guint node, gboolean plugged);
/** sim_site_power - the same for all hosts of @site, and for its outlets and its quorum server. */
void sim_site_power(Sim *sim, const char *site, gboolean on);

/** sim_site_cut - cut the link to @site, until sim_net_heal(). @cut: not SIM_CUT_NONE. */
void sim_site_cut(Sim *sim, const char *site, SimCut cut);
/** sim_site_cut_between - what is lost between the sites of two hosts. */
SimCut sim_site_cut_between(const Sim *sim, guint a, guint b);

/** sim_site_has_device - do the hosts have a BMC or an outlet? */
gboolean sim_site_has_device(const Sim *sim);
/** sim_site_device_responds - does a BMC or an outlet of @node have power, and does a host with quorum reach it? */
gboolean sim_site_device_responds(const Sim *sim, guint node);

#endif
