/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_access - the control sockets, one for each role, and who asked.
 *
 * Root's is there from the start. The two others come when their groups are known, which may be a directory's: a group
 * is looked up aside, and again every minute while there is none of that name. Who asks is written by hactld, from what
 * the kernel says of the caller; every request is logged with it.
 */
#ifndef HD_ACCESS_H
#define HD_ACCESS_H

#include "agent/daemon/hd_daemon.h"

/** hd_access_new - listen for root. Returns: NULL and @error. */
HdAccess *hd_access_new(HdDaemon *daemon, GError **error);
void hd_access_free(HdAccess *access);

/** hd_access_look - open the groups' sockets, anew when hactl.conf names other groups. */
void hd_access_look(HdDaemon *daemon);

/** hd_access_answered - log what became of a client's request. @text: nullable. */
void hd_access_answered(const IoControlClient *client, HaAnswer answer, const char *text);

#endif
