/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_pending - the in_ccm of a corosync member that the scheduler is to take for offline (ra_pending.h). Pacemaker
 * reads this word as false, and never writes it. */
#ifndef IO_CIB_PENDING_H
#define IO_CIB_PENDING_H

#define IO_CIB_PENDING "no"

#endif
