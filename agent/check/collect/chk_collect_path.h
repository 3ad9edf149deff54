/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * chk_collect_path - do packets as large as the cards allow get through to the other hosts?
 *
 * Hosts that were given jumbo frames, and a switch between them that passes none, look sound: short packets arrive, and
 * corosync's links count as up while its token is lost.
 */
#ifndef CHK_COLLECT_PATH_H
#define CHK_COLLECT_PATH_H

#include "agent/check/chk_facts.h"
#include "agent/setup/su_members.h"

/** chk_collect_path - ping every address of the other hosts, also in the network for moves; 4 s at most. @written: of
 * corosync.conf. Fills facts->paths. */
void chk_collect_path(const SuMembers *written, ChkFacts *facts);

#endif
