/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_site - what the commands that take a site have in common. */
#ifndef CLI_SITE_H
#define CLI_SITE_H

#include "agent/cli/line/cli_verb.h"
#include "proto/hactl.pb-c.h"

/**
 * cli_site_expand - if @run has --site, make the hosts of that site its arguments.
 * Returns: FALSE with CLI_EXIT_UNKNOWN if no host has that site, or with the reason why @view cannot tell.
 */
gboolean cli_site_expand(CliRun *run, const Hactl__View *view, GError **error);

/** cli_site_title - "drain node1 node2", or "drain --site east". Returns: (transfer full). */
char *cli_site_title(const CliRun *run);

/** cli_site_supported - an older leader would ignore sites. Returns: FALSE with CLI_EXIT_REFUSED and the host. */
gboolean cli_site_supported(const Hactl__View *view, const char *title, GError **error);

#endif
