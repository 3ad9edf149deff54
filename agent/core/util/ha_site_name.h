/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_site_name - the form of a site's name (ha_site.h). Pure. */
#ifndef HA_SITE_NAME_H
#define HA_SITE_NAME_H

#include <glib.h>

#define HA_SITE_NAME_MAX 63u
#define HA_SITE_NAME_FORM "up to 63 letters, digits, \"-\", \"_\" and \".\", beginning with a letter or a digit"

/** ha_site_name_valid - has @site (nullable) HA_SITE_NAME_FORM, in lower case? */
gboolean ha_site_name_valid(const char *site);

#endif
