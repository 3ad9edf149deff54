/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_images - find the backing images of a definition's disks, according to the image headers. */
#ifndef HD_IMAGES_H
#define HD_IMAGES_H

#include "agent/daemon/hd_daemon.h"

/** HdImagesDone - @names: borrowed, as of io_images_read; NULL: it could not be found out in time. */
typedef void (*HdImagesDone)(const GPtrArray *names, gpointer data);

/** hd_images_ask - of a definition that is to be taken. Returns: FALSE when its disks' headers have nothing to tell;
 * @done is not called then. */
gboolean hd_images_ask(HdDaemon *daemon, const char *hash, const char *xml, HdImagesDone done, gpointer data);

#endif
