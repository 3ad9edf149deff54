/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_layout - distribute a corosync.conf to all hosts through the hactld daemons' process group, and have corosync
 * reload it.
 *
 * Nothing takes effect until all running hosts have the file. A failure halfway leaves the cluster unchanged, and
 * repeating the command continues the work.
 */
#ifndef CLI_LAYOUT_H
#define CLI_LAYOUT_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

/** cli_layout_unable - who runs and can't take a file? Pure. Returns: (transfer full) a sentence with its remedy; NULL:
 * everybody can. */
char *cli_layout_unable(const Hactl__View *view);

/** cli_layout_off - hosts that do not run: they keep their old file. Returns: (transfer full) "node3, node4"; NULL. */
char *cli_layout_off(const Hactl__View *view, const char *but);

/**
 * cli_layout_behind - who has not taken @digest, or does not run version @runs? Pure.
 * @runs: 0: it is enough that they have the file. @but: nullable; a host that is to leave.
 * Returns: (transfer full) "node2 (why not), node3"; NULL: nobody.
 */
char *cli_layout_behind(const Hactl__View *view, const char *digest, guint64 runs, const char *but);

/** cli_layout_test - would corosync start with @conf on every host that runs? @leaves: nullable; it is not asked. */
gboolean cli_layout_test(const char *title, const char *conf, const char *leaves, GError **error);

/**
 * cli_layout_spread - begins with cli_layout_test.
 * @conf: as agent/setup/su_layout.h makes it. @leaves: nullable; the host that is no longer in it,
 * and runs: it ends its part of the cluster in good order first.
 */
gboolean cli_layout_spread(const char *title, const char *conf, const char *leaves, GError **error);

#endif
