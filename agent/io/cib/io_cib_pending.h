/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_pending - the in_ccm value for a corosync member that the scheduler should treat as offline (ra_pending.h).
 * Pacemaker reads this value as false, and never writes it. */
#ifndef IO_CIB_PENDING_H
#define IO_CIB_PENDING_H

#define IO_CIB_PENDING "no"

#endif
