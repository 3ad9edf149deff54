/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_alone - shut down only this host, as far as it can, for `hactl shutdown --force` when the cluster as a whole
 * cannot be shut down. Runs as root.
 */
#ifndef CLI_ALONE_H
#define CLI_ALONE_H

#include <glib.h>

/**
 * cli_alone_begin - stop this host's guests and power off within @within_s.
 * @by_hactld: hactld does it, in order, and the call returns at once. Otherwise the call asks all guests together, and
 * returns when the power-off has begun.
 */
gboolean cli_alone_begin(gint64 within_s, gboolean by_hactld, GError **error);

/** cli_alone_cancel - @ret_canceled: FALSE if this host was not shutting down alone. */
gboolean cli_alone_cancel(gboolean *ret_canceled, GError **error);

#endif
