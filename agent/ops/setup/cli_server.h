/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_server - what follows for the quorum server when hosts join, or when corosync.conf no longer names it.
 */
#ifndef CLI_SERVER_H
#define CLI_SERVER_H

#include <glib.h>

#define CLI_SERVER_TASK_S 180

/**
 * cli_server_join - make this host's corosync-qdevice agree with @conf: with another host's certificate if @conf names
 * a server, and off otherwise. The host must be a member, with hactld running. If it cannot be started, a
 * warning is printed: the host is a member all the same.
 */
gboolean cli_server_join(const char *conf, GError **error);

/** cli_server_leave - stop this host's corosync-qdevice and delete its certificate, if hactl has set it up. */
gboolean cli_server_leave(GError **error);

/** cli_server_retire - the same on every online host, after corosync has loaded a configuration without the server. */
gboolean cli_server_retire(const char *title, GError **error);

#endif
