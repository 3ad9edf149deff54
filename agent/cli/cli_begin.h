/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_begin - the next setup step for a new user. Before there is a cluster, and until enough hosts have joined it,
 * only that step is reported, because all other findings would be noise.
 */
#ifndef CLI_BEGIN_H
#define CLI_BEGIN_H

#include "agent/core/problem/ha_finding.h"
#include "proto/hactl.pb-c.h"

/** cli_begin_of_conf - @conf: nullable, this host's corosync.conf. Returns: (transfer full); NULL: it names a cluster.
 */
HaFinding *cli_begin_of_conf(const char *conf);
/** cli_begin_here - the same of this host. NULL too where the file can't be read, and where HACTL_SOCKET
 * names the hactld of another one. */
HaFinding *cli_begin_here(void);

/** cli_begin_of_view - Returns: (transfer full); NULL: the cluster has had a quorum before. */
HaFinding *cli_begin_of_view(const Hactl__View *view);

#endif
