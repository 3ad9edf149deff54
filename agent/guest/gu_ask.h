/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gu_ask - run health checks on several guests at once. hactld runs this program, and kills it after a timeout.
 *
 * Each line of standard input: VM, tab, probe (ha_probe.h); a VM's lines are consecutive.
 * Each line of standard output: VM, tab, probe, tab, "yes", "no", "closed" or "skip", tab, the domain's id, a space, a
 * count, tab, the reason for a failure. "closed": the guest agent's channel is not open in the guest. "skip": the VM is
 * not running now. The count is the number of write requests to the VM's disks if the agent does not answer, and
 * otherwise 0.
 */
#ifndef GU_ASK_H
#define GU_ASK_H

#include <libvirt/libvirt.h>

#define GU_PATIENCE_S 3 /* for one answer */

/** gu_ask - Returns: the program's exit status. */
int gu_ask(virConnectPtr conn);

#endif
