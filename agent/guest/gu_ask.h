/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gu_ask - look at guests, several at once. For hactld, which calls this program and kills it when it takes too long.
 *
 * Each line of standard input: VM, tab, probe (ha_probe.h); a VM's lines follow each other. Each line of standard
 * output: VM, tab, probe, tab, "yes", "no", "closed" or "skip", tab, the domain's id, a blank, a count, tab, why not.
 * "closed": the agent's channel is not open in the guest. "skip": it does not run now. The count is that of the write
 * requests to its disks when the agent does not answer, and otherwise 0.
 */
#ifndef GU_ASK_H
#define GU_ASK_H

#include <libvirt/libvirt.h>

#define GU_PATIENCE_S 3 /* for one answer */

/** gu_ask - Returns: the program's exit status. */
int gu_ask(virConnectPtr conn);

#endif
