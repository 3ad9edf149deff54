/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_definitions - the VMs' definitions on this host, in its store and in the core's view. */
#ifndef HD_DEFINITIONS_H
#define HD_DEFINITIONS_H

#include "agent/daemon/hd_daemon.h"

/** hd_definitions_learn - store a definition and tell the core. Returns: FALSE and @error. */
gboolean hd_definitions_learn(HdDaemon *daemon, const char *hash, GBytes *xml, GError **error);
/** hd_definitions_learn_all - several. @definitions: WireDefinition*, borrowed. */
gboolean hd_definitions_learn_all(HdDaemon *daemon, const GPtrArray *definitions, GError **error);
/** hd_definitions_set_images - what a definition's disks are based on. @names: (transfer full), of io_images_read. */
void hd_definitions_set_images(HdDaemon *daemon, const char *hash, GPtrArray *names);
/** hd_mark - note in a running domain what it runs by. */
void hd_mark(HdDaemon *daemon, const char *vm, const char *hash);

#endif
