/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_backlog - detect a backlog of this host's Pacemaker fencer, and exchange such reports with the other hosts:
 * hactl-guard's part of ra_pace.h. A fencer whose process never sleeps has a backlog. */
#ifndef RA_BACKLOG_H
#define RA_BACKLOG_H

/** ra_backlog_watch - from now on, on the default main context: report this host's fencer, and obey the reports. */
void ra_backlog_watch(void);

#endif
