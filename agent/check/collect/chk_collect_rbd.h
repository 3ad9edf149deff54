/* SPDX-License-Identifier: GPL-2.0-or-later */
/* chk_collect_rbd - may the Ceph clients of a VM's RBD disks blocklist a failed host? */
#ifndef CHK_COLLECT_RBD_H
#define CHK_COLLECT_RBD_H

#include "agent/check/chk_facts.h"

/** chk_collect_rbd - ask Ceph once for each client and set of monitors. @xml: a VM's definition. */
void chk_collect_rbd(const char *xml, ChkFacts *facts);

/** chk_collect_rbd_pools - the same for the clients of the RBD pools in facts->config. */
void chk_collect_rbd_pools(ChkFacts *facts);

#endif
