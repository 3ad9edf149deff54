/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hk_ticket - a one-time permission to start a VM: a file named by the VM's id (ha_vm_name.h), which the permitted
 * start removes.
 *
 * It is created by ocf:hactl:vm just before it creates the domain, by libvirt's hook itself for an incoming migration,
 * and by an admin who wants to override the hook.
 */
#ifndef HK_TICKET_H
#define HK_TICKET_H

#define HK_TICKET_S 120 /* it counts for so long */

/** hk_ticket_give - @directory: normally ST_TICKETS. If that fails, the hook judges the start by itself. */
void hk_ticket_give(const char *directory, const char *vm);

#endif
