/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_takeover - make this host's corosync and Pacemaker run the newly written cluster configuration, in place of
 * whatever they ran before.
 */
#ifndef CLI_TAKEOVER_H
#define CLI_TAKEOVER_H

#include <glib.h>

#include "agent/setup/su_takeover.h"

/**
 * cli_takeover_judge - before anything is written: what stands in the way of @conf on this host?
 * @ret_takeover: SU_TAKEOVER_NONE or SU_TAKEOVER_REPLACE.
 *
 * Returns: FALSE with SU_ERROR_TAKEN when this host has a cluster of its own with resources, and with what is to do.
 */
gboolean cli_takeover_judge(const char *conf, SuTakeover *ret_takeover, GError **error);

/**
 * cli_takeover_clear - with SU_TAKEOVER_REPLACE: stop the host's own cluster, and put its configuration aside. Before
 * the new one is written, so that a run that was cut short is gone through again.
 */
gboolean cli_takeover_clear(SuTakeover takeover, GError **error);

/**
 * cli_takeover_start - start corosync, Pacemaker and hactld, and see that they run @conf.
 * @ret_started: FALSE when there is no systemd here: it is said what is to be started.
 */
gboolean cli_takeover_start(const char *conf, gboolean *ret_started, GError **error);

#endif
