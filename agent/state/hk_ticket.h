/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hk_ticket - a start that is wanted: a file that bears the VM's id (ha_vm_name.h), taken away by the start that it
 * permits.
 *
 * Made by ocf:hactl:vm just before it creates the domain, by the hook itself for a migration that arrives, and by an
 * admin who knows better.
 */
#ifndef HK_TICKET_H
#define HK_TICKET_H

#define HK_TICKET_S 120 /* it counts for so long */

/** hk_ticket_give - @directory: normally ST_TICKETS. If that fails, the hook judges the start by itself. */
void hk_ticket_give(const char *directory, const char *vm);

#endif
