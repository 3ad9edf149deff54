/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hk_routes - the other hosts' addresses on the migration network: a small file that hactld writes and the resource
 * agent reads. It is still available when hactld hangs, but not after a reboot. One line for each host: "node2
 * 10.0.5.2". */
#ifndef HK_ROUTES_H
#define HK_ROUTES_H

#include "agent/state/st_file.h"

/** hk_routes_find - @text: nullable: the file's. Returns: (transfer full); NULL: none is known. */
char *hk_routes_find(const char *text, const char *node);

#endif
