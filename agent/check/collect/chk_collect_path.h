/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * chk_collect_path - check the path MTU: do packets as large as the network cards allow reach the other hosts?
 *
 * Hosts with jumbo frames look healthy even if a switch between them drops such frames: small packets arrive, and
 * corosync reports its links as up while its token is lost.
 */
#ifndef CHK_COLLECT_PATH_H
#define CHK_COLLECT_PATH_H

#include "agent/check/chk_facts.h"
#include "agent/setup/su_members.h"

/** chk_collect_path - ping every address of the other hosts, also in the network for moves; 4 s at most. @written: of
 * corosync.conf. Fills facts->paths. */
void chk_collect_path(const SuMembers *written, ChkFacts *facts);

#endif
